import { type Configuration, cibOf, type Pairs, power } from '../services/cib.ts'

/** A CIB and the steps that are played on it. Primitives have ids such as `p1`, groups `g1`, and clones `c1`. */
export interface Scenario {
  readonly seed: number
  /** The XML of each top-level resource. */
  readonly resources: readonly string[]
  readonly constraints: readonly string[]
  readonly defaults: Pairs
  readonly options: Pairs
  /** Permanent node attributes, by node id. */
  readonly attributes: NonNullable<Configuration['attributes']>
  readonly steps: readonly Step[]
}

/** `kind` names the step without its operands, as in `cleanup of a resource`. */
export type Step = { readonly kind: string } & Action

export type Action =
  | { readonly do: 'command'; readonly words: readonly string[] }
  /** Changes a resource behind the cluster's back, on the first of `hosts` where the change applies. */
  | { readonly do: 'tamper'; readonly resource: string; readonly hosts: readonly string[]; readonly change: Change }
  /** From now on this action exits with `code` on these hosts. Code 0 repairs it. */
  | {
      readonly do: 'fault'
      readonly resource: string
      readonly hosts: readonly string[]
      readonly action: string
      readonly code: number
    }
  /** Cuts the power of a host, unless another one is off. */
  | { readonly do: 'lose'; readonly host: string }
  /** Starts every host that is off. */
  | { readonly do: 'return' }

/** A number is the new value of the attribute that the agent writes. */
export type Change = 'stop' | 'start' | 'fail' | 'recover' | number

export const hostNames: readonly string[] = ['op1', 'op2', 'op3']

/** Matches the ids of resources, also inside the names of attributes and constraints. */
export const resourceIds = /\b[pgc]\d\b/g

/** Pacemaker must not throttle on a busy machine, since that changes which actions an aborted transition has begun. */
export const labOptions: Pairs = {
  'dc-deadtime': '5s',
  'load-threshold': '0%',
  'node-action-limit': 50,
  'pe-input-series-max': 0,
  'pe-warn-series-max': 0,
  'pe-error-series-max': 0,
}

/** The fence device is always the same, and has a node of its own choice. */
export function cibText(parts: Partial<Scenario>): string {
  const { resources = [], constraints = [], defaults = {}, attributes = {} } = parts
  const options = { ...labOptions, ...parts.options }
  const devices = [power(hostNames.length)]
  return cibOf(hostNames.length, {
    resources,
    constraints,
    defaults,
    attributes,
    options,
    devices,
    prefers: { power: 1 },
  })
}

/** The step that replaces the whole configuration. */
export function loading(parts: Partial<Scenario>): Step {
  const [configuration = ''] = /<configuration>.*<\/configuration>/s.exec(cibText(parts)) ?? []
  return { kind: 'new CIB', do: 'command', words: ['cibadmin', '-R', '-o', 'configuration', '-X', configuration] }
}

/** The primitive whose parameter a step changes. */
export function parameterChangedBy(step: Step): string | undefined {
  return step.do === 'command' && step.kind.includes('parameter') ? step.words[2] : undefined
}

/** The XML of the outermost resource that has this id or contains it. */
function treeOf(id: string | undefined, { resources }: Scenario): string | undefined {
  return resources.find(xml => xml.includes(` id="${id}"`))
}

export function isCloned(id: string | undefined, scenario: Scenario): boolean {
  return treeOf(id, scenario)?.startsWith('<clone') === true
}

export function stepText(step: Step): string {
  switch (step.do) {
    case 'command':
      return step.kind === 'new CIB' ? 'the CIB is loaded' : step.words.join(' ').replaceAll('\n', '')
    case 'tamper': {
      const change = typeof step.change === 'number' ? `attribute value ${step.change}` : step.change
      return `outside the cluster: ${change} of ${step.resource}, on the first possible of ${step.hosts.join(', ')}`
    }
    case 'fault':
      return `from now on ${step.action} of ${step.resource} exits with ${step.code} on ${step.hosts.join(', ')}`
    case 'lose':
      return `${step.host} loses power`
    case 'return':
      return 'the nodes that are off return'
  }
}
