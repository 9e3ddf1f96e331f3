import { isWebhook, masked, secretStart } from '../secrets.ts'
import { descendants } from '../text/elements.ts'
import { type Element, within } from '../xml.ts'

/** Stands for a secret of any length, as in crmsh. */
export const mask = '******'

/** The `value` of an element, as it is shown. */
export function maskedValueOf({ name, attributes }: Element): string | undefined {
  const { value } = attributes
  if (!value || (name !== 'nvpair' && name !== 'recipient')) return value
  if (name === 'recipient' && isWebhook(value)) return mask
  const start = name === 'nvpair' ? secretStart(attributes.name ?? '', value) : undefined
  return start === undefined ? maskedText(value) : value.slice(0, start) + mask
}

/** A free text, as it is shown. */
export function maskedText(text: string): string {
  return masked(text) === text ? text : masked(text).replace(/\*+/g, mask)
}

export function withMasks(one: Element): Element {
  const value = maskedValueOf(one)
  const { description } = one.attributes
  const attributes = {
    ...one.attributes,
    ...(value !== undefined && { value }),
    ...(description && { description: maskedText(description) }),
  }
  return { ...one, attributes, children: one.children.map(withMasks) }
}

/** Whether a value was copied from an output that hides it, or hides a secret within it. A status or a report may show fewer asterisks. */
export function isMask(name: string, value: string): boolean {
  if (!value.includes('***')) return false
  if (value === mask || /^\*+$/.test(value.slice(secretStart(name, value) ?? value.length))) return true
  // The asterisks stand for a secret if any other text in their place would be hidden.
  const filled = value.replace(/\*{3,}/g, run => '\0'.repeat(run.length))
  return masked(filled).split('\0').length < filled.split('\0').length
}

export function maskError(name: string): string {
  return `the value of ${name} is masked, as in the output of another command: write it out`
}

/** An error for each mask that `after` has as a value, unless `before` has that too. */
export function newMaskErrors(before: Element, after: Element): string[] {
  const masksIn = (root: Element): Element[] =>
    descendants(root).filter(({ attributes: { name = '', value } }) => value !== undefined && isMask(name, value))
  const keyOf = ({ attributes: { id, name, value } }: Element): string => JSON.stringify([id, name, value])
  const found = masksIn(within(after, 'configuration') ?? after)
  const known = new Set(found.length > 0 ? masksIn(before).map(keyOf) : [])
  return found
    .filter(one => !known.has(keyOf(one)))
    .slice(0, 10)
    .map(({ attributes }) => maskError(attributes.name ?? attributes.id ?? 'an element'))
}
