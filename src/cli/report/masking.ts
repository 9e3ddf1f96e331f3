import { mask, withMasks } from '../../formats/cib/crm/masks.ts'
import { printXml, type Tag } from '../../formats/cib/print-xml.ts'
import { concealing, isWebhook, masked } from '../../formats/cib/secrets.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { withoutKeys } from '../../trace/keys.ts'

export type Conceal = (text: string) => string

/** The attributes of a CIB that have free text. */
const freeText: readonly string[] = ['value', 'description', 'exit-reason']

/** Masks whatever looks like a secret, and the secrets of these CIBs wherever they appear. */
export function concealerOf(cibs: readonly Element[]): Conceal {
  const secrets = cibs.flatMap(parametersIn).filter(pair => concealing([pair])(pair[1]) !== pair[1])
  const conceal = concealing([...new Map(secrets.map(pair => [pair.join('='), pair])).values()])
  return text => withoutKeys(conceal(text))
}

function parametersIn({ name, attributes, children }: Element): (readonly [string, string])[] {
  const { value = '' } = attributes
  const own = name === 'recipient' && isWebhook(value) ? 'webhook' : (attributes.name ?? '')
  return [...(value === '' ? [] : [[own, value] as const]), ...children.flatMap(parametersIn)]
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
