import { stopped, unpromoted } from '../../../gen/policy/state.ts'
import { tags } from '../../../gen/tags.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { causeText } from '../../policy/causes.ts'
import type { Decision } from '../../policy/decide.ts'
import { actionsFor, hostAt, lineage, resourceAt } from '../../policy/lookup.ts'
import { failureText } from '../../policy/why/reasons.ts'
import type { Disruption } from './disruptions.ts'
import { type Inquiry, type Reason, settingMeta } from './reason.ts'

/** Why a node is fenced. */
export function fencingReason(decision: Decision, host: number): Reason {
  const { work } = decision
  const { name } = hostAt(work, host)
  const cause = work.actions.items.find(one => one.task === 'Fence' && one.host === host && one.reason)?.reason
  if (cause?.kind === 'FailedThere') {
    const resource = resourceAt(work, cause.resource).name
    return {
      kind: 'on-fail',
      ids: [resource, name],
      text: `${resource} failed on ${name}${failureText(work, cause.resource, host)}, and on-fail of that operation is fence, which is the default for a stop`,
      guard: `fencing ensures that ${resource} does not run twice. Repair the operation, or raise its timeout if it was only slow; a replay cannot test either`,
    }
  }
  if (cause?.kind === 'Inquorate') return withoutQuorum(decision)
  return {
    kind: 'node-lost',
    ids: [name],
    text: `${name} is unclean${cause ? `: ${causeText(cause, decision)}` : ''}`,
    guard: 'fencing protects the data, and no constraint or score keeps a resource on such a node',
  }
}

/** Finds a reason that overrides all scores: the node's state, quorum, or the resource's own settings and failures. */
export function evidentReason(inquiry: Inquiry, disruption: Disruption): Reason | undefined {
  const { decision } = inquiry
  const { work } = decision
  const { id, name, from, what } = disruption
  const { place, failed, target, removed, number } = resourceAt(work, id)
  const causes = actionsFor(work, id).flatMap(({ reason }) => reason?.kind ?? [])
  const configured = (text: string): Reason => ({ kind: 'configuration', ids: [name], text, guard: requested })
  const ofNode = nodeReason(decision, from)
  if (ofNode) return ofNode
  if (causes.includes('NoQuorum') || (!work.options.quorate && what === 'Demote')) return withoutQuorum(decision)
  if (work.options.stopAll) return { ...configured('stop-all-resources is set'), ids: [] }
  if (removed && number === null) return configured(`${name} was removed from the configuration`)
  if (target === stopped) return disabled(inquiry, id)
  if (target === unpromoted && what === 'Demote')
    return { ...configured(`the target-role of ${name} is Unpromoted`), kind: 'target-role' }
  if (place !== from) return undefined
  if (causes.includes(tags.DefinitionChanged))
    return configured(`a parameter of ${name} changed, and the agent cannot reload it`)
  if (!failed || causes.includes('MultiplyActive') || failureText(work, id, from) === '') return undefined
  return {
    kind: 'failure',
    ids: [name],
    text: `${name} failed on ${hostAt(work, from).name}${failureText(work, id, from)}, and is recovered there as on-fail says`,
    guard: 'ignoring the failure would leave it broken. Repair the resource; a replay cannot test that',
  }
}

const requested = 'the configuration asks for it'

function nodeReason(decision: Decision, host: number): Reason | undefined {
  const { name, unclean, shutdown, standby, failStandby } = hostAt(decision.work, host)
  const ids = [name]
  if (unclean) return fencingReason(decision, host)
  if (shutdown)
    return {
      kind: 'shutdown',
      ids,
      text: `${name} is shutting down`,
      guard: 'a node stops its resources before it leaves',
    }
  if (failStandby)
    return { kind: 'on-fail', ids, text: `an operation with on-fail=standby failed on ${name}`, guard: requested }
  if (!standby) return undefined
  const strip = (element: Element, inside: boolean): Element => {
    const within = inside || (/^node(?:_state)?$/.test(element.name) && element.attributes.uname === name)
    const children = element.children.filter(one => !(within && one.attributes.name === 'standby'))
    return { ...element, children: children.map(one => strip(one, within)) }
  }
  const text = `keep ${name} out of standby; to work on a node while its resources run, put it in maintenance`
  return { kind: 'standby', ids, text: `${name} is in standby`, remedies: [{ text, edit: root => strip(root, false) }] }
}

function withoutQuorum({ input }: Decision): Reason {
  const policy = input.document.configuration?.children
    .find(one => one.name === 'crm_config')
    ?.children.flatMap(set => set.children)
    .find(one => one.attributes.name === 'no-quorum-policy')?.attributes.value
  return {
    kind: 'no-quorum-policy',
    ids: [],
    text: `the partition has no quorum, and no-quorum-policy is ${policy ?? 'stop, the default'}`,
    guard:
      'no-quorum-policy keeps two partitions from running the same resource. `muster check corosync.conf` shows which losses keep quorum',
  }
}

function disabled({ decision: { work }, subject }: Inquiry, id: number): Reason {
  const names = lineage(work, id).map(one => resourceAt(work, one).name)
  const holder = names.find(one => /^stopped$/i.test(subject.resources.get(one)?.meta.get('target-role')?.value ?? ''))
  if (holder === undefined)
    return {
      kind: 'target-role',
      ids: names.slice(0, 1),
      text: `the target-role of ${names[0]} is Stopped`,
      guard: requested,
    }
  return {
    kind: 'target-role',
    ids: [holder],
    text: `${holder} was disabled: its target-role is Stopped`,
    remedies: [settingMeta(holder, 'target-role', 'Started')],
  }
}
