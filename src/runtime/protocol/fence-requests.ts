import { optional, text, type Verbs } from './fields.ts'

export const fenceVerbs = {
  fence: { node: text('a node name or id', /^.{1,255}$/), action: optional(text('reboot or off', /^(?:reboot|off)$/)) },
  'fence-history': {},
} satisfies Verbs
