import type { NodeId } from '../core/machine.ts'
import type { ConfSection } from './conf-tree.ts'
import { type Context, type Options, options } from './options.ts'
import type { Report } from './report.ts'
import { shown } from './value-kinds.ts'
import { deviceWords, quorumWords } from './vocabulary.ts'

/**
 * The section `quorum`, as given. Interactions between options (two_node implies wait_for_all, a tie-breaker disables two_node …) are
 * left to the votequorum spec.
 */
export interface QuorumConf {
  /** Without a provider, no votes are counted. */
  readonly provider?: 'corosync_votequorum'
  readonly expectedVotes?: number
  /** The votes of a node that is not in a nodelist. Listed nodes use `quorum_votes`. */
  readonly votes: number
  readonly twoNode: boolean
  /** Absent if the file does not set it, in which case two_node turns it on. */
  readonly waitForAll?: boolean
  /** Also false if `auto_tie_breaker_node` is invalid. */
  readonly autoTieBreaker: boolean
  readonly autoTieBreakerNode: 'lowest' | 'highest' | readonly NodeId[]
  readonly lastManStanding: boolean
  /** Milliseconds. */
  readonly lastManStandingWindow: number
  readonly allowDownscale: boolean
  readonly expectedVotesTracking: boolean
  readonly device?: DeviceConf
}

export interface DeviceConf {
  readonly model: string
  /** `net.algorithm`, as given. It decides which partition gets the device's votes. */
  readonly algorithm?: string
  /** If absent, the device's votes are derived from those of the nodes. */
  readonly votes?: number
  /** Milliseconds. */
  readonly timeout: number
  readonly syncTimeout: number
}

export function readQuorum(sections: readonly ConfSection[], context: Context): QuorumConf {
  const { report } = context
  const o = options('quorum', sections, quorumWords, context)
  const provider = readProvider(o, report)
  const expectedVotes = readExpectedVotes(o, report)
  const waitForAll = o.flag('wait_for_all')
  const tieBreaker = readTieBreaker(o, report)
  const lastManStanding = o.flag('last_man_standing') ?? false
  const device = readDevice(sections, context)
  const conf: QuorumConf = {
    ...(provider !== undefined && { provider }),
    ...(expectedVotes !== undefined && { expectedVotes }),
    votes: o.number('votes') ?? 1,
    twoNode: o.flag('two_node') ?? false,
    ...(waitForAll !== undefined && { waitForAll }),
    autoTieBreaker: tieBreaker !== 'off',
    autoTieBreakerNode: tieBreaker === 'off' ? 'lowest' : tieBreaker,
    lastManStanding,
    lastManStandingWindow: o.number('last_man_standing_window') ?? 10_000,
    allowDownscale: o.flag('allow_downscale') ?? false,
    expectedVotesTracking: o.flag('expected_votes_tracking') ?? false,
    ...(device && { device }),
  }
  const window = o.span('last_man_standing_window')
  if (!lastManStanding && window)
    report.warn('CF020', window, 'last_man_standing_window has no effect without last_man_standing: 1')
  // corosync-cmapctl sets this key at runtime. From a file it is stored as a string, which nothing reads.
  const cancels = o.span('cancel_wait_for_all')
  if (cancels && o.text('cancel_wait_for_all') !== '0')
    report.warn('CF020', cancels, 'cancel_wait_for_all has no effect in a file; it is set at runtime')
  return conf
}

const votequorum = 'corosync_votequorum'

function readProvider(o: Options, report: Report): QuorumConf['provider'] {
  const [span, text] = [o.span('provider'), o.text('provider')]
  if (span === undefined || text === undefined) return undefined
  if (text === votequorum) return votequorum
  if (text === 'corosync_ykd') {
    const hint = `use provider: ${votequorum}`
    report.error('CF011', span, 'the provider corosync_ykd counts no votes, and cannot be checked here', hint)
  } else {
    const message = `provider must be ${votequorum}, not ${shown(text)}; corosync exits at startup`
    report.error('CF011', span, message, `write provider: ${votequorum}`)
  }
  return undefined
}

/** 0 means that the value is computed from the nodelist. */
function readExpectedVotes(o: Options, report: Report): number | undefined {
  const votes = o.number('expected_votes')
  const span = o.span('expected_votes')
  if (votes === 0 && span) report.warn('CF020', span, 'expected_votes: 0 means unset: it is computed from the nodelist')
  return votes || undefined
}

function readDevice(sections: readonly ConfSection[], context: Context): DeviceConf | undefined {
  const devices = sections.flatMap(section => section.sections.filter(one => one.name === 'device'))
  if (devices.length === 0) return undefined
  const o = options('quorum.device', devices, deviceWords, context)
  const model = o.text('model')
  const votes = o.number('votes')
  const device = {
    ...(votes !== undefined && { votes }),
    timeout: o.number('timeout') ?? 10_000,
    syncTimeout: o.number('sync_timeout') ?? 30_000,
  }
  const nets = devices.flatMap(one => one.sections.filter(({ name }) => name === 'net'))
  const algorithm = nets.flatMap(one => one.keys.filter(({ name }) => name === 'algorithm')).at(-1)?.value
  // votequorum ignores a device section without a model.
  return model ? { model, ...(algorithm !== undefined && { algorithm }), ...device } : undefined
}

/** `lowest`, `highest`, or the ids that corosync finds, the preferred one first. */
type TieBreakerNode = 'lowest' | 'highest' | readonly NodeId[]

/**
 * Combines `auto_tie_breaker` and `auto_tie_breaker_node`. If the latter is not `lowest`, `highest` or a list of ids, corosync logs a
 * warning, turns the tie-breaker off, and starts.
 */
function readTieBreaker(o: Options, report: Report): 'off' | TieBreakerNode {
  const isOn = o.flag('auto_tie_breaker') ?? false
  const text = o.text('auto_tie_breaker_node')
  const span = o.span('auto_tie_breaker_node')
  if (text === undefined || span === undefined) return isOn ? 'lowest' : 'off'
  if (!isOn) {
    report.warn('CF020', span, 'auto_tie_breaker_node has no effect without auto_tie_breaker: 1')
    return 'off'
  }
  if (text === 'lowest' || text === 'highest') return text
  const { ids, rest } = tieBreakerIds(text)
  if (ids.length === 0) {
    const message = `auto_tie_breaker_node must be lowest, highest, or node ids, not ${shown(text)}: corosync turns auto_tie_breaker off`
    report.warn('CF011', span, message)
    return 'off'
  }
  if (rest !== '') {
    const message = `corosync reads auto_tie_breaker_node as ${ids.join(' ')} and stops at ${shown(rest)}`
    report.warn('CF011', span, message, 'separate the ids with spaces only')
  }
  return ids
}

/** Reads numbers as repeated calls of strtol do, until one is 0 or missing. Each is truncated to 32 bits. */
export function tieBreakerIds(text: string): { readonly ids: readonly NodeId[]; readonly rest: string } {
  const ids: NodeId[] = []
  let rest = text
  for (;;) {
    const [read, digits] = /^[ \t\v\f\r]*([+-]?[0-9]+)/.exec(rest) ?? []
    const number = digits === undefined ? 0n : within64(BigInt(digits))
    const id = Number(BigInt.asUintN(32, number))
    // corosync decides whether there is a list from the first number, truncated to 32 bits.
    if (read === undefined || number === 0n || (ids.length === 0 && id === 0)) return { ids, rest: rest.trim() }
    // No node has the id 0.
    if (id !== 0) ids.push(id)
    rest = rest.slice(read.length)
  }
}

function within64(number: bigint): bigint {
  const [least, most] = [-(2n ** 63n), 2n ** 63n - 1n]
  return number < least ? least : number > most ? most : number
}
