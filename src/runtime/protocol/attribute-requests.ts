import { flag, integer, nullable, optional, text, type Verbs } from './fields.ts'

const node = optional(text('a node name or id'))
const name = text('1 to 255 printable characters', /^[^\p{Cc}\p{Cs}]{1,255}$/u)
const value = text('up to 4096 printable characters', /^(?:[\t\n]|[^\p{Cc}\p{Cs}]){0,4096}$/u)
const day = 86_400_000

/** Transient node attributes. `null` deletes one; `dampen` is in milliseconds. */
export const attributeVerbs = {
  attributes: { node, name: optional(name) },
  'attribute-set': {
    node,
    name,
    value: optional(nullable(value)),
    /** Also keeps a value for an offline node, which only Pacemaker's tools then show. */
    offline: optional(flag),
    private: optional(flag),
    dampen: optional(integer(0, day)),
  },
} satisfies Verbs
