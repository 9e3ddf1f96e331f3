import { describe, expect, test } from 'vitest'
import { check } from '../check.ts'
import { format } from '../format.ts'
import { parse } from '../parse.ts'

const checked = (text: string) => check([{ module: 'a', file: 'a.mu', text }])
const errorsOf = (text: string) => checked(text).diagnostics.map(one => `${one.code} ${one.message}`)

/** The checked body of the last function or handler, without positions and the numbers of sites. */
function meaningOf(text: string): string {
  const { program, diagnostics } = checked(text)
  expect(diagnostics.filter(one => one.severity === 'error')).toEqual([])
  const { fns, machines } = program.modules.get('a')
  const body = machines.length > 0 ? machines[0].handlers[0].body : fns.at(-1).body
  return JSON.stringify(body, (key, value) => (['span', 'site', 'fn', 'name'].includes(key) ? undefined : value))
}

const inHandler = (body: string) => `signal Go(k: int?)  machine M { state { n: int = 0 }  on Go(k) { ${body} } }`

test.each([
  [
    'fn f(k: int?): int = if k is Some(v) and v > 1 and v < 9 then v else 0',
    'fn f(k: int?): int = match k { Some(v) where v > 1 and v < 9 => v  _ => 0 }',
  ],
  [inHandler('if k is Some(v) { n := v }'), inHandler('match k { Some(v) => n := v  _ => {} }')],
  [
    inHandler('if k is Some(v) and v > n { n := v } else if n > 0 { n := 0 }'),
    inHandler('match k { Some(v) where v > n => n := v  _ => if n > 0 { n := 0 } }'),
  ],
  [
    inHandler('when k is Some(v) and v > 0 else "none"  n := v'),
    inHandler('when k is Some(_) else "none"  match k { Some(v) => { when v > 0 else "none"  n := v }  _ => {} }'),
  ],
  [
    'fn f(inout x: int, y: int) { if y < 0 { return }  x := x + y }',
    'fn f(given: int, y: int): int { var x = given  if y < 0 { return x }  x := x + y  return x }',
  ],
  [
    'fn g(inout x: int) { x := 1 }  fn f(inout m: map<int, int>) { g(m[0])  g(x: m[1]) }',
    'fn g(inout x: int) { x := 1 }  fn f(inout m: map<int, int>) { m[0] := g(m[0])  m[1] := g(m[1]) }',
  ],
])('%s means the same as its long form', (short, long) => {
  expect(meaningOf(short)).toBe(meaningOf(long).replace('given', 'x_in'))
})

test.each([
  ['fn f(k: int?): bool = k is Some(v)', /MU038 `is` binds names only at the beginning/],
  ['fn f(k: int?, b: bool): int = if b and k is Some(v) then 1 else 0', /MU038/],
  ['fn f(k: int?): int = if k is Some(v) then 0 else v', /MU020 .*`v`/],
  ['fn f(inout x: int) { return 1 }', /MU043 unexpected return value/],
  ['fn g(inout x: int) { x := 1 }  fn f(inout x: int) { g(x + 1) }', /MU046 `g` changes its first argument/],
  [
    'fn g(inout x: int) { x := 1 }  fn f(y: int): int { g(y)  return y }',
    /MU046 `y` was bound by `let`, or is a parameter/,
  ],
])('%s is refused', (text, error) => {
  expect(errorsOf(text)).toContainEqual(expect.stringMatching(error))
})

test('a derived model changes single settings, and keeps the count and the other settings', () => {
  const { program } = checked(`machine M { config { a: int  b: int } }  stack S = M
    model Base { nodes left: 2 of S { a: 1, b: 1 }  nodes right: 3 of S { a: 1, b: 1 } }
    model Short of Base { nodes right { b: 2 } }
    model Long of Base { nodes right: 3 { b: 2 } }`)
  const plain = (key, value) =>
    ['span', 'stack'].includes(key) ? undefined : value instanceof Map ? [...value] : value
  const [base, short, long] = program.modules.get('a').models.map(({ groups }) => JSON.stringify(groups, plain))
  expect(short).toBe(long)
  expect(short).not.toBe(base)
})

describe('the formatter', () => {
  const long = (count: number) => Array.from({ length: count }, (_, i) => `argument${i}`)
  const formatted = (text: string) => format(parse(text, 'a.mu').tree).split('\n')

  test('keeps a short signature on one line before a long body', () => {
    expect(formatted(`fn f(x: int): int = max(${long(20).join(', ')})`)[0]).toBe('fn f(x: int): int =')
    expect(formatted(`fn f(inout x: int) { x := max(${long(20).join(', ')}) }`)[0]).toBe('fn f(inout x: int) {')
  })

  test('fills the lines of an import', () => {
    expect(formatted(`use a: ${long(25).join(', ')}`).map(line => line.split(',').length - 1)).toEqual([10, 9, 5, 0])
  })
})
