import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { applyPatchset, diffOf } from './patchset.ts'
import { ambiguousTrees, plainTrees } from './testing/trees.ts'
import { printVerbatim, readVerbatim } from './verbatim.ts'
import type { Element } from './xml.ts'

const read = (text: string) => readVerbatim(text, 'patch').root as Element
const canonical = (root: Element): unknown => [root.name, { ...root.attributes }, root.children.map(canonical)]

test('the patchset between two trees, printed and read, turns the first into the second and leaves it as it was', async () => {
  await fc.assert(
    fc.property(ambiguousTrees, ambiguousTrees, (before, after) => {
      const text = printVerbatim(before)
      const result = applyPatchset(before, read(printVerbatim(diffOf(before, after))))
      expect('root' in result ? canonical(result.root) : result).toEqual(canonical(after))
      expect(printVerbatim(before)).toBe(text)
      expect(diffOf(after, read(printVerbatim(after))).children).toEqual([])
    }),
  )
})

test('a damaged patchset, or one for another tree, gives a tree or an error with its position', async () => {
  const damage = fc.tuple(fc.nat(), fc.nat(12), fc.constantFrom('', '9', '-', '/', "'", ']', 'move', 'delete', 'cib'))
  await fc.assert(
    fc.property(plainTrees, plainTrees, plainTrees, damage, (before, after, other, [at, length, put]) => {
      const text = printVerbatim(diffOf(before, after))
      const starts = [...text.matchAll(/(?<=(?:operation|path|position|format)=")|(?<=@id=')/g)].map(one => one.index)
      const from = starts[at % starts.length] as number
      const to = Math.min(from + length, text.indexOf('"', from))
      const patch = read(text.slice(0, from) + put + text.slice(to))
      for (const root of [before, other]) {
        const kept = printVerbatim(root)
        const result = applyPatchset(root, patch)
        if ('error' in result) expect(result.error).toMatch(/^\d+:\d+: \w/)
        else expect(readVerbatim(printVerbatim(result.root), '').diagnostics).toEqual([])
        expect(printVerbatim(root)).toBe(kept)
      }
    }),
  )
})

describe('a malformed patchset is refused with position and cause', () => {
  const root = read('<cib><resources><primitive id="web"/></resources></cib>')
  const diff = (change: string) => `<diff format="2">\n  ${change}\n</diff>`
  const web = `path="/cib/resources/primitive[@id='web']"`
  test.each([
    ['<cib/>', '1:1: expected a patchset (<diff>), found <cib>'],
    ['<diff><diff-added/></diff>', '1:1: expected format="2"'],
    [diff('<chnage/>'), '2:3: expected <change>, found <chnage>'],
    [diff(`<change operation="rename" ${web}/>`), '2:3: the operation must be'],
    [diff(`<change operation="move" ${web}/>`), '2:3: the position must be a whole number'],
    [diff('<change operation="delete" path="resources"/>'), '2:3: expected a path such as'],
    [diff('<change operation="delete" path="/cib"/>'), '2:3: cannot delete the root'],
    [diff('<change operation="modify" path="/cib/nodes"/>'), '2:3: cannot modify: there is no /cib/nodes'],
    [diff(`<change operation="modify" ${web}/>`), '2:3: modify takes a <change-result> with a <primitive>'],
    [diff('<change operation="create" path="/cib/resources"/>'), '2:3: create takes exactly one element'],
    [diff('<change operation="create" path="/cib/resources"><primitive id="web"/></change>'), 'web exists already'],
    [
      diff(`<change operation="move" ${web} position="0"/><change operation="delete" ${web}/>`),
      'what the patch deletes',
    ],
  ])('%s', (patch, error) => {
    expect(applyPatchset(root, read(patch))).toEqual({ error: expect.stringContaining(error) })
  })
})
