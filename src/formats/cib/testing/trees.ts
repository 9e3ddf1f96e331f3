import * as fc from 'fast-check'
import { element } from '../verbatim.ts'
import type { Element } from '../xml.ts'

const value = fc.constantFrom('1', '2', '', 'a b', '<&">', "it's", 'é')
const attributes = fc.dictionary(fc.constantFrom('name', 'value', 'score'), value, {
  maxKeys: 2,
  noNullPrototype: true,
})
const comment = fc.constantFrom(' one ', ' two ').map(text => element('#comment', { text }))

/** Siblings draw from few ids, so that two trees share many elements, in different orders. */
function children(prefix: string, depth: number, extra: fc.Arbitrary<Element> | undefined): fc.Arbitrary<Element[]> {
  if (depth === 0) return fc.constant([])
  const named = ['a', 'b', 'c', 'd'].map(letter =>
    fc
      .tuple(attributes, children(`${prefix}${letter}`, depth - 1, extra))
      .map(([own, inner]) =>
        element(letter < 'c' ? 'group' : 'primitive', { id: `${prefix}${letter}`, ...own }, inner),
      ),
  )
  const once = (one: Element) => one.attributes.id ?? one
  return fc.uniqueArray(fc.oneof(...named, ...(extra ? [extra] : [])), { maxLength: 5, selector: once })
}

function cibs(extra?: fc.Arbitrary<Element>): fc.Arbitrary<Element> {
  const version = { crm_feature_set: '3.16.2', admin_epoch: '0', epoch: '7', num_updates: '0' }
  return children('', 3, extra).map(inner =>
    element('cib', version, [element('configuration', {}, [element('resources', {}, inner)]), element('status')]),
  )
}

/** Trees in the shape of a CIB, in which every element has its own id. */
export const plainTrees: fc.Arbitrary<Element> = cibs()
export const commentedTrees: fc.Arbitrary<Element> = cibs(comment)
/** Also with elements that no path can tell apart, and with line ends in values, which crm_diff does not escape. */
export const ambiguousTrees: fc.Arbitrary<Element> = cibs(
  fc.oneof(
    comment,
    attributes.map(own => element('primitive', { ...own, text: 'a\nb' })),
  ),
)
