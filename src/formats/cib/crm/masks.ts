import { isSecretName, isWebhook, masked } from '../secrets.ts'
import type { Element } from '../xml.ts'

/** Stands for a secret of any length, as in crmsh. */
export const mask = '******'

/** The `value` of an element, as it is shown. */
export function maskedValueOf({ name, attributes }: Element): string | undefined {
  const { value } = attributes
  if (!value || (name !== 'nvpair' && name !== 'recipient')) return value
  if (name === 'nvpair' ? isSecretName(attributes.name ?? '') : isWebhook(value)) return mask
  return masked(value) === value ? value : masked(value).replace(/\*+/g, mask)
}

export function withMasks(one: Element): Element {
  const value = maskedValueOf(one)
  const attributes = value === undefined ? one.attributes : { ...one.attributes, value }
  return { ...one, attributes, children: one.children.map(withMasks) }
}
