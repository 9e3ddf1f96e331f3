import { afterAll, beforeAll, expect, test } from 'vitest'
import { libraryFiles } from '../emit/library.ts'
import { emitModule } from '../emit/module.ts'
import { closure, modelsOf } from '../spec-loader/load.ts'
import { parseAliases, shippedAliases } from './aliases.ts'
import { check, type SpecFile } from './check.ts'
import type { TModule, TProgram } from './typed.ts'

const table = 'old -> new/main\nold -> inner: Point, origin = zero, twice = double\nold -> new/main: Small = Tiny\n'
const shipped = { ...shippedAliases() }
beforeAll(() => void Object.assign(shippedAliases(), parseAliases(table)))
afterAll(() => void Object.assign(shippedAliases(), shipped))

const texts = {
  inner: 'type Spot as "Point" = { x: int }  const zero: int = 0  fn double(n: int): int = 2 * n',
  'new/main': 'machine A {}  stack S = A  model Tiny { nodes 1 of S }',
}
const filesOf = (modules: string, folder: string): SpecFile[] =>
  Object.entries(texts).map(([name, text]) => ({ module: modules + name, file: `${folder}spec/${name}.mu`, text }))

test.each(['old', 'muster/old'])('`use %s` finds names that have moved or were renamed', path => {
  const text = `use ${path}: Point, origin, twice, Small
fn double(p: Point): int = twice(p.x) + origin  model Mine of Small {}`
  const user = { module: 'mine', file: 'spec/mine.mu', text }
  const { program, diagnostics } = check(closure([...filesOf('muster/', 'muster-ha/'), user], [user]))
  expect(diagnostics).toEqual([])
  const project = { ending: '.js', unchecked: false } as const
  const code = emitModule(program?.modules.get('mine') as TModule, program as TProgram, { types: true, project })
  expect(code).toContain(`from 'muster-ha/generated/inner'`)
})

test('released paths forward to the generated code, and internal modules have no path', () => {
  const program = check(filesOf('', '')).program as TProgram
  const files = libraryFiles(program)
  expect([...files.keys()]).toEqual(['library/index.ts', 'library/old.ts', 'library/new/main.ts'])
  expect(files.get('library/old.ts')?.split('\n').slice(2, -1)).toEqual([
    `export * from '../new/main.ts'`,
    `export { type Spot, type Point, SpotShape, PointShape } from '../inner.ts'`,
    `export { zero as origin } from '../inner.ts'`,
    `export { double as twice } from '../inner.ts'`,
  ])
  expect(modelsOf(program).get('Small')?.name).toBe('Tiny')
})
