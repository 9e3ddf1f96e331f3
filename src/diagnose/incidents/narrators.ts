import { nodeList } from '../facts/describe.ts'
import { type FactKind, isDuringStart, lastTime, minute, second } from '../facts/fact.ts'
import { distinctBy } from '../grouped.ts'
import { servantCauses } from '../meanings/reasons.ts'
import type { Aspect } from '../state/aspects.ts'
import { longest } from '../state/periods.ts'
import type { Narrator } from './account.ts'
import { agentAccount } from './agents.ts'
import { absenceAccount, corosyncAccount, daemonAccount, pmxcfsAccount } from './daemons.ts'
import { blockedAccount, jointShutdowns, planAccount } from './decisions.ts'
import { fencingAccount, mayBeFenced, uncleanAccount } from './fencing.ts'
import { membershipAccount } from './membership.ts'
import { messageAccount } from './messages.ts'
import { linkAccount, packetsAccount, tokenAccount } from './network.ts'
import { quorumAccount } from './quorum.ts'
import { rebootAccount, resetAccount, watchdogAccount } from './resets.ts'
import { banAccount, operationAccount, twiceAccount } from './resources.ts'
import { claim, say, timed } from './sentences.ts'
import { statusAccount } from './summary.ts'

/** The aspects that need more than their general account. */
export const narrators: Partial<Record<Aspect, Narrator>> = {
  fencing: fencingAccount,
  unclean: uncleanAccount,
  reset: resetAccount,
  reboot: rebootAccount,
  watchdog: watchdogAccount,
  corosync: corosyncAccount,
  'corosync-absent': absenceAccount,
  daemon: daemonAccount,
  pmxcfs: pmxcfsAccount,
  quorum: quorumAccount,
  membership: membershipAccount,
  token: tokenAccount,
  link: linkAccount,
  packets: packetsAccount,
  operation: operationAccount,
  ban: banAccount,
  agent: agentAccount,
  'fence-device': agentAccount,
  plan: planAccount,
  blocked: blockedAccount,
  error: messageAccount,
  warning: messageAccount,
  remark: messageAccount,
  status: statusAccount,
  // The network of a node that is online now has recovered.
  'no-ring': ({ end }) => (end?.program === 'status' ? { severity: 'possible' } : {}),
  // Every new cluster logs this until it is configured.
  'no-fencing': ({ end, last }, state) => {
    const later = end ? undefined : state.first('input-saved', { host: last.host }, last.at + 3 * second)
    const outcome = [claim('Yes, unless lines are missing: a later decision did not log that error.', later)]
    return end || later ? { severity: 'possible', ...(later && { outcome }) } : {}
  },
  'active-twice': twiceAccount,
  stall: ({ last }, state, { outcome, cause }) => ({
    outcome: [...outcome, mayBeFenced(last, state)],
    ...(cause && { reasons: [], advice: [] }),
  }),
  'slow-disk': period => ({ event: say`${longest(period)}` }),
  foreign: ({ node, first, last }, state, { outcome }) => {
    const join = state.all('node-joined', { host: node }, lastTime(last) + second).find(one => one.node !== node)
    const cured = say`Possibly: ${join}${timed('at', join)}, and no such packet is logged after that.`
    const without = ['foreign-packets', { host: node }, lastTime(last) + second] as const
    const covers = state.near('foreign', first.at, minute).filter(one => one.first.reason === first.reason)
    return { outcome: [[{ ...cured, without }, ...outcome]], covers }
  },
  // The kernel logs links as down while it sets them up.
  card: ({ node, first }, state) =>
    state.all(['boot', 'started'], { node }).some(start => isDuringStart(first, start)) ? { severity: 'note' } : {},
  ticket: ({ facts, first, end }, _, { cause }) => {
    const isOnly = (kind: FactKind) => facts.every(one => one.kind === kind)
    if (isOnly('ticket-withdrawn') && !cause) return { severity: 'change' }
    // An election without a winner is repeated at once.
    return end && end.at - first.at < 10 * second && isOnly('ticket-undecided') ? { severity: 'note' } : {}
  },
  // One period has the lost connections of all resources.
  replica: ({ first }, _, { cause }) => {
    if (!cause) return {}
    const own = cause.facts.filter(one => one.name === first.name?.replace(/\/\d+$/, '') && one.order < first.order)
    const losses = distinctBy(own.toReversed(), ({ value }) => value).reverse()
    if (losses.length < 2 && (own[0] === cause.main || !first.name?.includes('/'))) return {}
    const reasons = losses.slice(-3).map(loss => say`${loss}.`)
    return { cause: undefined, reasons, covers: own.length > 0 ? [cause] : [] }
  },
  servant: ({ facts, first }) => ({
    reasons: [facts.map(one => one.why && claim(`${one.why}.`, one))],
    usually: `Usually ${servantCauses[first.name ?? ''] ?? 'that disk is slow, or its paths are down'}.`,
  }),
  shutdown: (period, state, { reasons }) => {
    const { first, end, facts } = period
    const covers = jointShutdowns(period, state)
    const event = claim(
      `${nodeList(covers.map(({ node }) => node))} were asked to shut down`,
      first,
      ...covers.map(one => one.first),
    )
    const signalled =
      'corosync got a signal, as from systemd or `kill`. That is an orderly stop, unless Pacemaker was still running, which then fails.'
    return {
      ...(covers.length > 1 && { event, covers }),
      severity: end && covers.length < 2 ? 'note' : 'change',
      meaning: [facts.map(one => one.why && claim(`${one.why}.`, one))],
      reasons: first.value === 'signal' ? [claim(signalled, first)] : reasons,
    }
  },
}
