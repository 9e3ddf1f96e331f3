import type { Reload, Settings_ as Settings } from '../../../../gen/votequorum/messages.ts'
import type { VotequorumConfig } from '../../../../gen/votequorum/votequorum.ts'
import type { Header } from '../../../../src/trace/format.ts'
import { numberIn, type Section, sectionsAt } from './conf-text.ts'
import type { Fault, RuleChecker } from './rules.ts'

/** By option, its value as the file or the machine has it. An option whose text is not a plain number is left out. */
type Options = Readonly<Record<string, number | string | null | undefined>>

/** `asConfigured`, for the start of a node and for each reload. */
export function settingRules({ file }: Header, config: VotequorumConfig): RuleChecker {
  let first = file === undefined ? undefined : differenceOf(file, { ...ofSettings(config), ...ofConfig(config) })
  let reread: string | undefined
  return {
    saw: one => {
      if (one.kind === 'file') reread = one.text
      return undefined
    },
    took: ({ outside: { input } }) => {
      const [fault, text] = [first, reread]
      first = reread = undefined
      const reload = input.kind === 'signal' && input.signal.kind === 'Reload' ? (input.signal as Reload) : undefined
      return fault ?? (text && reload?.succeeded ? differenceOf(text, ofSettings(reload.settings)) : undefined)
    },
  }
}

function differenceOf(text: string, actual: Options): Fault | undefined {
  const wanted = ofFile(text)
  const name = Object.keys(actual).find(one => wanted[one] !== undefined && wanted[one] !== actual[one])
  if (name === undefined) return undefined
  const why = `the node runs with ${name} ${actual[name] ?? 'unset'}, but its corosync.conf has it ${wanted[name] === null ? 'unset' : `as ${wanted[name]}`}`
  return { rule: 'asConfigured', why }
}

function ofSettings({
  votes,
  expectedVotes,
  twoNode,
  device,
}: Pick<Settings, 'votes' | 'expectedVotes' | 'twoNode' | 'device'>): Options {
  return {
    quorum_votes: votesText([...votes]),
    expected_votes: expectedVotes,
    two_node: Number(twoNode),
    device: Number(device !== null),
    ...(device && {
      'device.votes': device.votes,
      'device.timeout': device.timeout,
      'device.sync_timeout': device.syncTimeout,
    }),
  }
}

function ofConfig(config: VotequorumConfig): Options {
  const { waitForAll, tieBreaker } = config
  return {
    wait_for_all: waitForAll === null ? null : Number(waitForAll),
    auto_tie_breaker: tieBreaker.kind === 'Listed' ? tieBreaker._1.items.join(' ') : tieBreaker.kind.toLowerCase(),
    last_man_standing: Number(config.lastManStanding),
    last_man_standing_window: config.window,
    allow_downscale: Number(config.allowDownscale),
    expected_votes_tracking: Number(config.expectedVotesTracking),
  }
}

function ofFile(text: string): Options {
  const merged = (path: string): Section => new Map(sectionsAt(text, path).flatMap(one => [...one]))
  const [quorum, device] = [merged('quorum'), merged('quorum.device')]
  const flag = (name: string, otherwise: number | null = 0): number | null | undefined =>
    /^[01]$/.test(quorum.get(name) ?? '0') ? numberIn(quorum, name, otherwise) : undefined
  const votes = sectionsAt(text, 'nodelist.node').map(one => [
    numberIn(one, 'nodeid'),
    numberIn(one, 'quorum_votes', 1),
  ])
  const chosen = quorum.get('auto_tie_breaker_node') ?? 'lowest'
  const isPlainChoice = /^(?:lowest|highest|[1-9]\d{0,8}(?: [1-9]\d{0,8})*)$/.test(chosen)
  const expected = numberIn(quorum, 'expected_votes', null)
  return {
    quorum_votes: votes.flat().every(one => typeof one === 'number') ? votesText(votes as number[][]) : undefined,
    expected_votes: expected === 0 ? null : expected,
    two_node: flag('two_node'),
    wait_for_all: flag('wait_for_all', null),
    auto_tie_breaker:
      flag('auto_tie_breaker') === 0 ? 'off' : flag('auto_tie_breaker') && isPlainChoice ? chosen : undefined,
    last_man_standing: flag('last_man_standing'),
    last_man_standing_window: numberIn(quorum, 'last_man_standing_window', 10_000),
    allow_downscale: flag('allow_downscale'),
    expected_votes_tracking: flag('expected_votes_tracking'),
    device: Number(Boolean(device.get('model'))),
    'device.votes': numberIn(device, 'votes', null),
    'device.timeout': numberIn(device, 'timeout', 10_000),
    'device.sync_timeout': numberIn(device, 'sync_timeout', 30_000),
  }
}

function votesText(votes: readonly (readonly number[])[]): string {
  return votes
    .toSorted(([a = 0], [b = 0]) => a - b)
    .map(([node, its]) => `${its} for node ${node}`)
    .join(', ')
}
