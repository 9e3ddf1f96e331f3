import { listed } from '../../report/check-text.ts'
import { nodeList } from '../facts/describe.ts'
import { type Fact, type FactKind, minute, namesNodes } from '../facts/fact.ts'
import { timeSince } from '../facts/records.ts'
import { isRefusalOfDrbd } from '../facts/storage.ts'
import { groupedBy } from '../grouped.ts'
import type { Claim, Passage } from '../state/claims.ts'
import type { Outage } from '../state/outages.ts'
import type { State } from '../state/state.ts'
import { firstAndRest, hasKind, outcomes, type Problem, quotedEnd } from '../status/trouble.ts'
import type { Narrator } from './account.ts'
import { claim, clockOf, namesIn, open, quoting, say, timed } from './sentences.ts'

function dated(fact: Fact): Claim {
  return fact.told.time ? say`At ${clockOf(fact.told.time)} ${fact}.` : say`${fact}.`
}

/** Reports the last known membership, quorum and start of a resource, and what is still switched off. */
export function lastState(state: State): Passage {
  const latest = (...kinds: readonly FactKind[]) => state.all(kinds).at(-1)
  const online = state.all('node-joined', { program: 'status' })
  const running = state.all('running', { program: 'status' })
  const logged = [
    state.all('ring').findLast(namesNodes) ?? latest('node-joined', 'node-lost'),
    state.all(['quorum-gained', 'quorum-lost', 'inquorate']).findLast(({ program }) => program !== 'status'),
    latest('operation-done', 'ticket-granted', 'unfenced') ?? latest('running'),
  ].flatMap(one => (one && one.program !== 'status' ? one : []))
  // At the level notice, only this line shows maintenance-mode. A cluster without resources has it too.
  const result = latest('operation-done')
  const unmanaged = result && state.all('unmanaged').findLast(({ order }) => order > result.order)
  const switchedOff = state.periods('switched-off').slice(-3)
  return [
    claim(`The status shows ${nodeList(online.map(({ node }) => node))} online.`, ...online),
    claim(`${online.length > 0 ? 'It' : 'The status'} shows ${namesIn(running, 'resource', 4)} running.`, ...running),
    ...logged.sort((a, b) => a.order - b.order).map(dated),
    ...switchedOff.map(period => ({ ...dated(period.first), lasting: period })),
    switchedOff.length === 0 &&
      claim(
        `No resource was managed${timed('at', unmanaged)}, as in maintenance-mode. No recognised line shows until when.`,
        unmanaged,
      ),
  ]
}

/** Names the resources that are left without a node or a promoted instance, except one of which an answer says so already. */
export function lastingOutages(all: readonly Outage[], told: string | undefined): Claim[] {
  const outages = all.filter(({ resource }) => resource !== told)
  return [...groupedBy(outages, ({ role }) => role)].map(([role, some]) => {
    const ends = some.map(({ since }) => since).sort((a, b) => b.order - a.order)
    const names = listed(
      some.map(({ resource }) => resource),
      4,
    )
    return claim(`At the end, no recognised line shows ${names} ${role} on any node.`, ...ends)
  })
}

/** Gives the reason of Muster's scheduler for the first resource that it has stopped for lack of a node, and has not placed since. */
export function lastingObstacle(state: State): Claim | undefined {
  const changes = state.all(['unplaced', 'planned', 'operation-begun', 'operation-done', 'running'])
  const histories = groupedBy(changes, ({ resource }) => resource)
  const last = [...histories.values()].map(own => own.findLast(({ action }) => action !== 'stop'))
  const obstacles = last.filter(one => one?.kind === 'unplaced' && one.program === 'muster')
  const obstacle = obstacles.find(one => one?.cause !== 'dependency-unplaced') ?? obstacles[0]
  return obstacle && dated(obstacle)
}

/** The next step of a status may begin with a command, whose case must stay. */
const command = /^(?:\w+[_.-]|\w+ -|muster|journalctl|systemctl|pvecm|drbd|cibadmin|booth|pcs |timedatectl)/

/** Presents a problem of a status or a configuration. Its first sentence says what is wrong, and the others explain it. */
export const statusAccount: Narrator = ({ first }, state) => {
  const { reason = '', value, why, program, outdated, resource, topic, problem } = first
  const proviso = /^the (?:status|conf)/.test(state.facts[0]?.host ?? '') ? '' : ', unless the logs are newer'
  // A failure on record is what an operator asks about, even if the resource runs.
  const isRecord = value === 'note' && (resource !== undefined || topic === 'past')
  const outcome = [
    topic && outcomes[topic],
    outdated && 'The status cannot tell: it is older than the last changes in the logs.',
    (value === 'error' || program === 'configuration') && `No${proviso}: the ${program} shows it.`,
    isRecord && /barred|threshold/.test(topic ?? '') && 'In part: it may not run on that node until a cleanup.',
    isRecord && problem?.kind !== 'unmonitored'
      ? 'The resource runs, and the record stays until a cleanup.'
      : 'The status cannot tell.',
  ]
  const { what, rest, quotation } = partsOf(reason, problem)
  // A status has the time at which the operation began.
  const errors = state.all('error').filter(({ told }) => Math.abs(timeSince(first.when, told) - minute) <= 2 * minute)
  const refusal = problem?.kind === 'drbd-standalone' && state.all('error').findLast(isRefusalOfDrbd)
  const cause =
    hasKind(problem, 'pacemaker-down', 'votes-missing') && !state.first(['contact-lost', 'fenced'])
      ? state.periods('shutdown').find(({ end, facts }) => !end && facts.some(one => one.host === one.node))
      : undefined
  return {
    cause,
    event: claim(what.replace(/\.$/, ''), first),
    severity: value === 'note' && !isRecord ? 'note' : value === 'error' && !outdated ? 'fault' : 'possible',
    reasons: [
      !cause && [
        refusal && say`Most likely because ${refusal}.`,
        rest && { ...claim(rest, first), ...(quotation && { quotation }) },
        open('The logs may show what led to it.', first),
      ],
      quoting('At that time the logs have', errors),
    ],
    outcome: [outcome],
    ...(topic === 'past' && { end: first }),
    advice: [why?.replace(/^./, letter => (command.test(why) ? letter : letter.toUpperCase()))],
  }
}

/** Splits the text of a problem into the event and its explanation. A reason that ends the first sentence gets a sentence of its own. */
function partsOf(text: string, { headline, quoted }: Problem = {}): { what: string; rest: string; quotation?: string } {
  const at = quoted === undefined ? -1 : text.indexOf(quotedEnd(quoted))
  if (quoted === undefined || at < 0) {
    const [what, rest] = firstAndRest(text, headline)
    return { what, rest }
  }
  const quotation = `The reason given is "${quoted}".`
  return { what: text.slice(0, at), rest: quotation + text.slice(at + quotedEnd(quoted).length), quotation }
}
