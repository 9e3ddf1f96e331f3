import { epoch, printableName, value } from './cib-requests.ts'
import { type Field, flag, integer, optional, text, type Verbs } from './fields.ts'

const editActions = [
  ...['move', 'ban', 'clear', 'clear-expired', 'enable', 'disable', 'set', 'meta', 'utilization'],
  ...['attribute', 'property', 'standby', 'online', 'maintenance-on', 'maintenance-off'],
] as const
type EditAction = (typeof editActions)[number]

const action: Field<EditAction> = {
  expected: `one of ${editActions.join(', ')}`,
  accepts: (given): given is EditAction => editActions.includes(given as EditAction),
}

const role: Field<'stopped' | 'unpromoted'> = {
  expected: 'stopped or unpromoted',
  accepts: (given): given is 'stopped' | 'unpromoted' => given === 'stopped' || given === 'unpromoted',
}

const maxValues = 100
const values: Field<Readonly<Record<string, string | null>>> = {
  expected: `an object of 1 to ${maxValues} names, each with ${value.expected}, or null`,
  accepts: (given): given is Record<string, string | null> => {
    const pairs = typeof given === 'object' && given !== null && !Array.isArray(given) ? Object.entries(given) : []
    const isPair = ([name, one]: [string, unknown]) =>
      printableName.accepts(name) && (one === null || value.accepts(one))
    return pairs.length > 0 && pairs.length <= maxValues && pairs.every(isPair)
  },
}

const node = optional(text('a node name or id', /^[^\p{C}]{1,255}$/u))
/** In milliseconds. */
const timeout = optional(integer(1, 86_400_000))

/** The operator's everyday commands. */
export const operatorVerbs = {
  /** One change of the CIB. `null` deletes a value. */
  'resources-edit': {
    action,
    resource: optional(printableName),
    node,
    promoted: optional(flag),
    /** For a move or ban. It counts from the request's arrival, by the node's clock. */
    lifetime: optional(text('a duration of ISO 8601, such as PT30M', /^P[\dYMWDTHS]{2,80}$/)),
    /** A move, ban or clear changes only the constraints that `crm_resource` would. */
    alone: optional(flag),
    values: optional(values),
    epoch: optional(epoch),
    dryRun: optional(flag),
  },
  /**
   * Clears failures, and probes the resources again where they had failed. With `refresh`, which is the default if a resource is named,
   * they are probed everywhere. Unless `alone` is set, a resource stands for its whole group or clone.
   */
  'resources-cleanup': {
    resource: optional(printableName),
    node,
    refresh: optional(flag),
    alone: optional(flag),
    operation: optional(printableName),
    interval: optional(integer(0, 2 ** 32)),
  },
  /** Records a failure of a primitive on a node, as if a monitor had found it. */
  'resources-fail': { resource: printableName, node: text('a node name or id', /^[^\p{C}]{1,255}$/u) },
  /** Declares that a resource has at most this role on a node, so that the gate no longer counts it in a higher one. */
  'resources-confirm-role': { resource: printableName, node: printableName, role, dryRun: optional(flag) },
  /** Answers when the cluster has reacted to all earlier requests, and is idle. */
  'resources-wait': { timeout },
  /** Answers when the resource is active again. The restart continues if the client disconnects. */
  'resources-restart': { resource: printableName, node, timeout, dryRun: optional(flag) },
  /** Shuts down the daemons of all members. It is refused while a resource is active. A dry run checks only the other conditions. */
  'resources-stop-all': { dryRun: optional(flag) },
  /** Calls an alert's agent on this node for each recipient, and answers when all calls have ended. */
  'alert-test': { alert: printableName },
  agents: {},
  'agent-metadata': {
    standard: printableName,
    provider: text('a provider, or an empty text', /^[^\p{C}]{0,255}$/u),
    type: printableName,
  },
} satisfies Verbs

export const defaultWaitMs = 600_000

export const maxFenceDelay = 86_400

export const fenceVerbs = {
  fence: {
    node: text('a node name or id', /^.{1,255}$/),
    action: optional(text('reboot, off or on', /^(?:reboot|off|on)$/)),
    /** In seconds. -1 also turns off the delays of the devices. */
    delay: optional(integer(-1, maxFenceDelay)),
  },
  'fence-history': {},
  'resources-actions': {},
} satisfies Verbs

/** Follows the refusal of a change in a partition without quorum, whose members have these votes. */
export function quorumAdvice(votes: number): string {
  return `If you have made sure that the other nodes are off: muster quorum expected ${votes}`
}
