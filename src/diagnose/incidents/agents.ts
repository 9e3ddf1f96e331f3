import { leadOfMessage as lead } from '../facts/describe.ts'
import { type Fact, isOfFenceDevice, minute, resultOf, second } from '../facts/fact.ts'
import type { Claim } from '../state/claims.ts'
import type { Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'
import type { Narrator } from './account.ts'
import { claim, essential, isKnownFault, quoting, say } from './sentences.ts'

const results = ['operation-done', 'operation-failed', 'running'] as const
/** Pacemaker puts this in the place of the agent's reason. */
const ofTimeout = /^Resource agent did not complete/

/** Explains the errors of a resource agent or a fence agent. An agent also logs errors during operations that succeed. */
export const agentAccount: Narrator = (period, state) => {
  const { facts, end } = period
  const main = facts.find(isKnownFault) ?? period.main
  const { kind, resource, host, at, action } = main
  const agent = resource ? `the ${main.unit ? 'unit' : 'agent'} of ${resource}` : (main.device ?? main.program)
  const did = kind === 'agent-output' ? 'printed a message' : 'reported an error'
  const errors = state.all('error', { host }, at, at + 2 * second).filter(({ order }) => order > main.order)
  const next = !facts.some(one => one.explanation) && quoting('Then the host logged', errors.slice(0, 1))
  const isDoubtful = (kind === 'agent-output' && !isKnownFault(main)) || (end && end.at - at < minute)
  return {
    event: claim(
      `${agent} on ${main.node} ${did}${action ? ` during ${resource ? 'its' : 'the action'} ${action}` : ''}`,
      main,
    ),
    ...(isDoubtful && { severity: 'possible' }),
    // A stop succeeds also where the error persists.
    ...(end?.action === 'stop' && action !== 'stop' && { end: undefined, outcome: [say`After that, ${end}.`] }),
    reasons: [agentQuotation(main, facts), next],
  }
}

/** Whether an agent's line concerns the resource of a period. Proxmox names a guest by its number, and a fence agent no resource. */
export function isAbout({ first: { kind, resource, name, host }, last }: Period, { first, facts }: Period): boolean {
  if (!facts.some(one => one.host === host || one.node === host) && host !== 'this node') return false
  if (kind === 'fence-agent-error') return isOfFenceDevice(first) || last.device === first.resource
  return resource === first.resource || (name !== undefined && first.resource?.endsWith(`:${name}`) === true)
}

/** Quotes what the agent logged during the failed operations, and the reasons in their results. */
export function agentMessages(agents: readonly Period[], failures: readonly Fact[], state: State): Claim {
  // The name of a host may differ from that of its node.
  const isThere = ({ node }: Period) => failures.some(one => one.node === node) || !state.first(results, { node })
  const isOf = ({ at, action }: Fact) =>
    failures.some(one => at >= one.at - 2 * minute && at <= one.at + 2 * second && (!action || action === one.action))
  const logged = agents.flatMap(one => (isThere(one) ? one.facts : [])).filter(isOf)
  const given = failures.filter(({ kind }) => kind !== 'operation-timeout')
  const isTimeout = logged.length === 0 && given.every(one => ofTimeout.test(resultOf(one).why ?? ''))
  const messageOf = (one: Fact) => (given.includes(one) ? resultOf(one).why : one.reason)
  return isTimeout
    ? quoting('Pacemaker recorded', given, messageOf)
    : agentQuotation(logged[0], [...logged, ...given], messageOf)
}

/** Quotes the agent, or the unit that has written `source` in its place. */
export function agentQuotation(
  source: Fact | undefined,
  facts: readonly Fact[],
  messageOf?: (fact: Fact) => string | undefined,
): Claim {
  const quotation = quoting(lead(source), facts, messageOf)
  return source?.unit ? quotation : essential(quotation)
}

/** Quotes the first message of the agent on another node that differs from what it has `said` on the first. */
export function otherMessage(agents: readonly Period[], failures: readonly Fact[], said: Claim, state: State): Claim {
  const messageOf = (one: Fact) => (failures.includes(one) ? resultOf(one).why : one.reason) ?? ''
  // A later attempt often fails only because of the first, so its result is quoted only if that has no message.
  const isWanted = (one: Fact) => !failures.includes(one) || said.from.length === 0
  const other = agentMessages(agents, failures, state)
    .from.filter(isWanted)
    .find(one => !said.text.includes(messageOf(one).slice(0, -1)) && !ofTimeout.test(messageOf(one)))
  return quoting(`Besides, on ${other?.node} ${lead(other).replace('The', 'the')}`, other ? [other] : [], messageOf)
}
