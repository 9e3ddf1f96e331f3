/* What a member of haclient gets from a node, and the target on which its tools then run. */
import { mask, withMasks } from '../../formats/cib/crm/masks.ts'
import { printVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import type { TransientAttribute } from '../resources/attributes.ts'
import { exit, ToolError } from './exit.ts'
import { fileTarget } from './run-tool.ts'
import type { LiveCluster, Target } from './tool.ts'

export interface ToolState extends Pick<LiveCluster, 'self' | 'nodes' | 'quorate'> {
  readonly cib: string
  readonly settled: boolean
  readonly attributes: readonly TransientAttribute[]
  readonly fencings: ReturnType<Target['fencings']>
  readonly failedPlan: readonly string[]
  readonly ownProperties: Readonly<Record<string, string>>
}

/** `cib` has its status. */
export function toolStateOf(target: Target, cib: Element): ToolState {
  const { self, nodes, quorate, settled, attributes } = target.cluster()
  return {
    cib: printVerbatim(withMasks(withoutParameters(cib))),
    self,
    nodes,
    quorate,
    settled: settled(),
    attributes: attributes(),
    fencings: target.fencings(),
    failedPlan: target.failedPlan?.() ?? [],
    ownProperties: target.ownProperties?.() ?? {},
  }
}

/** No name tells for certain that a parameter is no secret, so all are masked, and so are the recipients of alerts. */
function withoutParameters(one: Element, parent = ''): Element {
  if (one.name === 'nodes' || one.name === 'status') return one
  const isHidden = one.name === 'recipient' || (one.name === 'nvpair' && parent === 'instance_attributes')
  const attributes = isHidden && 'value' in one.attributes ? { ...one.attributes, value: mask } : one.attributes
  return { ...one, attributes, children: one.children.map(child => withoutParameters(child, one.name)) }
}

export function readerTarget(state: ToolState, now: number): Target {
  const denied = (): never => {
    throw new ToolError(exit.noPermission, 'Permission denied: only root and the user of the node may do this')
  }
  const { self, nodes, quorate } = state
  const cluster: LiveCluster = {
    self,
    nodes,
    quorate,
    author: 'tool',
    settled: () => state.settled,
    attributes: () => state.attributes,
    within: (_, work) => work,
    roundTrip: denied,
    lastRingsOf: denied,
    setTransient: denied,
    setFailCount: denied,
    setPermanent: denied,
    edit: denied,
    ask: denied,
    get byHand() {
      return denied()
    },
  }
  const file = fileTarget(state.cib, now)
  return {
    ...file,
    fencings: () => state.fencings,
    failedPlan: () => state.failedPlan,
    ownProperties: () => state.ownProperties,
    cluster: () => cluster,
  }
}
