import { mask, withMasks } from '../../formats/cib/crm/masks.ts'
import { printXml, type Tag } from '../../formats/cib/print-xml.ts'
import { isWebhook, masked, secretsAmong } from '../../formats/cib/secrets.ts'
import { descendants } from '../../formats/cib/text/elements.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { withoutKeys } from '../../trace/keys.ts'
import { isOwnWord } from './own-words.ts'

export type Conceal = (text: string) => string

/** The attributes of a CIB that have free text. */
const freeText: readonly string[] = ['value', 'description', 'exit-reason']

/** Where a text is given a value, or an agent speaks. */
const valuePlace = String.raw`(?:=["']?|\b(?:passw\w*|secret|key|token|login)\W{1,3}| (?:start|stop|monitor|promote|demote|reboot|off|on): [^\n]{0,500})`
const times = String.raw`\d{4}-\d\d-\d\d[T ][\d:.]+(?:Z|[+-]\d\d:?\d\d)?|\d\d:\d\d:\d\d(?:\.\d+)?`

/**
 * Masks whatever looks like a secret, and the secrets of these CIBs wherever they appear. A secret that is also a small number, a name in
 * the cluster or one of Muster's words is masked only as a value, since times, counts and messages would be lost.
 */
export function concealerOf(cibs: readonly Element[]): Conceal {
  const secrets = [...new Set(secretsAmong(cibs.flatMap(one => parametersIn(one))))]
  const names = new Set(cibs.flatMap(descendants).flatMap(({ attributes }) => [attributes.id, attributes.uname]))
  const isCommon = (secret: string): boolean =>
    secret.length < 4 || /^[\d.]{1,6}$/.test(secret) || names.has(secret) || isOwnWord(secret)
  const patterns = secrets.map(secret => {
    const literal = secret.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
    return isCommon(secret) ? `(?<!\\w)(?=${literal}(?!\\w))(?<=${valuePlace})${literal}` : literal
  })
  const pattern = new RegExp([...patterns, `(${times})`].join('|'), 'g')
  return text => withoutKeys(masked(text.replace(pattern, (_, time) => time ?? '***')))
}

/** An alert posts to any URL among its attributes. */
function parametersIn({ name, attributes, children }: Element, isInAlert = false): (readonly [string, string])[] {
  const { value = '' } = attributes
  const own = isInAlert && isWebhook(value) ? 'webhook' : (attributes.name ?? '')
  const below = children.flatMap(one => parametersIn(one, isInAlert || name === 'alert'))
  return [...(value === '' ? [] : [[own, value] as const]), ...below]
}

export function maskedCib(cib: Element, conceal: Conceal): string {
  const tagOf = ({ name, attributes, children }: Element): Tag => ({
    name,
    attributes: Object.fromEntries(
      Object.entries(attributes).map(([key, value]) => [key, value && freeText.includes(key) ? conceal(value) : value]),
    ),
    children: children.map(tagOf),
  })
  return printXml(tagOf(withMasks(cib)))
}

/** A corosync.conf may have the ring's key as `totem.key`, and an earlier one in a comment. */
export function maskedConfig(text: string): string {
  return masked(text).replace(/\b(key[^\w\n:]*:)[^\n]*/g, `$1 ${mask}`)
}
