import { expect, test } from 'vitest'
import { generatedFiles } from '../emit/files.ts'
import { check } from './check.ts'

const checked = (type: string, made: string) =>
  check([
    { module: 'a', file: 'a.mu', text: `type P = { x: int, ${type} }` },
    { module: 'b', file: 'b.mu', text: `use a: P\nconst p: P = ${made}` },
  ])
const errors = (type: string, made: string) =>
  checked(type, made).diagnostics.flatMap(one => (one.severity === 'error' ? `${one.file} ${one.message}` : []))

test.each(['y: int = -1', 'y: text = ""', 'y: bool = true', 'y: Node? = None'])(
  'a record can gain the field `%s` without breaking its users',
  field => expect(errors(field, 'P(x: 1)')).toEqual([]),
)

test.each(['message', 'signal'])('so can a %s', kind => {
  const { diagnostics } = check([
    { module: 'a', file: 'a.mu', text: `${kind} P(x: int, y: bool = false)\nconst p: P = P(x: 1)` },
  ])
  expect(diagnostics.filter(one => one.severity === 'error')).toEqual([])
})

test('the other fields are still required', () => {
  expect(errors('y: int = 0', 'P(y: 1)')).toEqual(['b.mu `P` lacks `x`'])
})

test.each(['y: int = "one"', 'y: int = x', 'y: int? = Some(1)'])('`%s` is refused where it is declared', field => {
  expect(errors(field, 'P(x: 1, y: 2)')[0]).toMatch(/^a\.mu /)
})

test.each(['y: set<Node> = {}', 'y: map<Node, int> = {}', 'y: list<text> = []'])('`%s` is an empty collection', field =>
  expect(errors(field, 'P(x: 1)')).toEqual([]),
)

test('a function can gain a parameter without breaking its callers, also in TypeScript', () => {
  const text = 'fn f(n: int, y: int = 2, z: set<int> = {}): int = n + y + size(z)\n\nfn three(): int = f(1)\n'
  const { program } = check([{ module: 'a', file: 'a.mu', text }])
  expect(generatedFiles(program).get('a.ts')).toMatch(/function f\(n: number, y: number = 2, z: .* = .*f\(1, 2, /s)
})

test('positional arguments skip a field with a default only if there is none to spare', () => {
  for (const made of ['P(1, "z")', 'P(1, z: "z")', 'P(1, true, "z")'])
    expect(errors('y: bool = false, z: text', made)).toEqual([])
  expect(errors('y: bool = false, z: text', 'P(1, y: true)')).toEqual(['b.mu `P` lacks `z`'])
})
