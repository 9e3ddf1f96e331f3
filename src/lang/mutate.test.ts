import { describe, expect, test } from 'vitest'
import { cutsFor, type FailedChange, withCuts } from './mutate.ts'

function applyChanges(
  text: string,
  machine: { readonly start: number; readonly end: number },
  changes: readonly { readonly from: string; readonly to: string }[],
): { readonly text: string } | { readonly misfits: readonly FailedChange[] } {
  const made = cutsFor([{ file: '', text, span: machine }], changes)
  return 'misfits' in made ? made : { text: withCuts(text, made.cuts) }
}

import { parse } from './parse.ts'
import { bare } from './testing/bare.ts'

const text = `signal S
machine M {
  on S { // a comment
    if a-b > 0 {
      x := x + 1
    }
    become B
  }
}
machine N { on S { become B  y := 2 } }
`
const machine = { start: text.indexOf('machine M'), end: text.indexOf('machine N') }
const change = (...changes: [string, string][]) =>
  applyChanges(
    text,
    machine,
    changes.map(([from, to]) => ({ from, to })),
  )

describe('a change', () => {
  test('matches tokens regardless of layout and comments, and only in its machine', () => {
    const made = change(['on S{if a - b', 'on S { if a + b'], ['become   B', ''])
    const wanted = text.replace('a-b', 'a+b').replace('    become B\n', '')
    expect('text' in made && bare(parse(made.text, 'x').tree)).toEqual(bare(parse(wanted, 'x').tree))
  })

  test('does not merge adjacent tokens', () => {
    const made = change(['-', 'mod'])
    expect('text' in made && parse(made.text, 'x').diagnostics).toEqual([])
  })

  test('that occurs never, several times or not at all is refused', () => {
    expect(change(['become C', ''])).toEqual({ misfits: [{ index: 0, count: 0 }] })
    expect(change(['x', 'y'])).toEqual({ misfits: [{ index: 0, count: 2 }] })
    expect(change([' // nothing ', 'y'])).toEqual({ misfits: [{ index: 0, count: 0 }] })
    expect(change(['y := 2', ''])).toEqual({ misfits: [{ index: 0, count: 0 }] })
    expect(change(['come B', ''])).toEqual({ misfits: [{ index: 0, count: 0 }] })
  })

  test('that overlaps another is refused', () => {
    expect(change(['x := x', 'y := x'], ['x + 1', '2'])).toEqual({ misfits: [{ index: 1, count: 1 }] })
  })
})
