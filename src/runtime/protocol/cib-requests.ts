import { flag, integer, nullable, optional, text, type Verbs } from './fields.ts'

export const epoch = integer(0, 2 ** 40)
/**
 * `epoch`: the change is made only if the CIB still has it. `summary` goes into the history, the log and traces. `checkAgents`: it
 * is refused if it newly names an agent that the node lacks.
 */
const change = {
  epoch: optional(epoch),
  summary: optional(text()),
  dryRun: optional(flag),
  checkAgents: optional(flag),
}
export const printableName = text('a name of up to 255 printable characters', /^[^\p{C}]{1,255}$/u)
export const value = text(
  'a text that XML can hold, up to 65,536 characters',
  /^(?:[\t\n\r]|[^\p{Cc}\p{Cs}\ufffe\uffff]){0,65536}$/u,
)

/** Reading and changing the configuration of a cluster. */
export const cibVerbs = {
  /** With `epoch`, a version from the history. */
  cib: { status: optional(flag), epoch: optional(epoch) },
  /** With `besideAgents`, the values that agents have written since `epoch` stay, and do not make the change stale. */
  'cib-replace': { cib: text('the text of a CIB'), besideAgents: optional(flag), ...change },
  /** Without `epoch`, the patch's own source version counts, unless `force` is set. */
  'cib-patch': { patch: text('the text of a patchset'), force: optional(flag), ...change },
  'cib-attribute': {
    section: text('nodes, crm_config, rsc_defaults or op_defaults', /^(?:nodes|crm_config|(?:rsc|op)_defaults)$/),
    node: optional(text('a node name or id')),
    set: optional(printableName),
    id: optional(printableName),
    name: printableName,
    value: nullable(value),
    /** Who has called `crm_attribute`. Applying a text then keeps the value. */
    author: optional(text('agent or tool', /^(?:agent|tool)$/)),
  },
  /** Refused if the CIB's ACLs apply to this user. */
  'cib-access': { user: text() },
  'cib-history': {},
  'cib-rollback': { to: epoch, ...change },
} satisfies Verbs
