import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { generatedFiles } from '../emit/files.ts'
import { aliased, parseAliases, shippedAliases } from '../lang/aliases.ts'
import { elaborated } from '../lang/check-parsed.ts'
import type { TProgram } from '../lang/typed.ts'
import {
  closure,
  loadSources,
  loadSpecs,
  modelsOf,
  packageRoot,
  parsedSource,
  readSources,
  type Source,
  shippedFolder,
  withLibrary,
} from './load.ts'
import { breaksBetween, readablesOf, signaturesOf } from './testing/signatures.ts'

const archive = path.join(shippedFolder(), 'earlier')
const last = path.join(archive, readdirSync(archive).sort().at(-1) as string)
const sourcesIn = (file: string): Source[] => JSON.parse(gunzipSync(readFileSync(file)).toString()).sources
const released = sourcesIn(last)
const minutes = 180_000
/** Parts of version 3 of the controllers' protocol that have no counterpart in version 4 (src/docs/reference/mixed-releases.md). */
const withdrawn: Readonly<Record<string, readonly string[]>> = {
  'cluster/attributes': ['WithdrawUpdate', 'WithdrawUpdateShape'],
  // This module is internal, and the fencer now always reads the metadata.
  'cluster/fence-devices': ['needsMetadata'],
  // This module is internal, and the model with this CIB has a generated successor.
  'cluster/models/settling': ['promotedByLocation'],
  'cluster/outcomes': [
    'replaces',
    'inheriting',
    'restarting',
    'reloaded',
    'withRoute',
    'cleaned',
    'spared',
    'erased',
    'stopAgain',
  ],
  'cluster/reload': ['instanceOf', 'isOutdated', 'outdatedOn', 'withReloads', 'reloading'],
}

test('every name of the last release can still be used from its module', { timeout: minutes }, async () => {
  const users = await Promise.all(
    released.map(async (source, i): Promise<Source> => {
      const { items = [], uses = [] } = (await parsedSource(source)).tree ?? {}
      const names = [
        ...items.flatMap(item =>
          'name' in item && item.kind !== 'mutant' ? (item.name.serialised ?? item.name.text) : [],
        ),
        ...uses.flatMap(use => (use.exported ? use.names.map(name => name.text) : [])),
      ].filter(name => !withdrawn[source.module]?.includes(name))
      return {
        module: `user${i}`,
        file: `user${i}.mu`,
        text: `use muster/${source.module}${names.length > 0 ? ': ' : ''}${names.join(', ')}`,
      }
    }),
  )
  const { diagnostics } = await loadSources(withLibrary(users, archive))
  expect(released.length).toBeGreaterThan(100)
  expect(diagnostics.filter(one => one.severity === 'error').map(one => one.message)).toEqual([])
})

/** The names that a generated file exports, including those that it forwards. */
function exportsOf(file: string, read: (file: string) => string): string[] {
  const text = read(file)
  const whole = [...text.matchAll(/^export \* from '(.*)'/gm)].map(one => path.posix.join(file, '..', one[1] as string))
  const lists = [...text.matchAll(/^export \{([^}]*)\}/gm)].flatMap(one => one[1]?.match(/\w+(?=\s*(,|$))/g) ?? [])
  const own = [...text.matchAll(/^export (?:const|function|type|interface) (\w+)/gm)].map(one => one[1] as string)
  return [...own, ...lists, ...whole.flatMap(one => exportsOf(one, read))]
}

test('every export and model of the last release still exists', { timeout: minutes }, async () => {
  const program = (await loadSources(released)).program as TProgram
  const before = generatedFiles(program)
  const now = (file: string): string => readFileSync(path.join(packageRoot(), 'gen', file), 'utf8')
  const { modules, names } = shippedAliases()
  const library = new Set([...modules.keys(), ...modules.values()])
  const lost = released.flatMap(({ module }) => {
    const isInternal =
      !library.has(module) && (names.has(module) || existsSync(path.join(shippedFolder(), `${module}.mu`)))
    if (isInternal || !before.has(`${module}.ts`)) return []
    const kept = new Set(exportsOf(`library/${module}.ts`, now))
    return exportsOf(`${module}.ts`, file => before.get(file) ?? '').flatMap(name =>
      kept.has(name) || withdrawn[module]?.includes(name) ? [] : `${module}: ${name}`,
    )
  })
  expect(lost).toEqual([])
  const models = modelsOf((await loadSpecs(shippedFolder())).program as TProgram)
  expect([...modelsOf(program).keys()].filter(name => !models.has(name))).toEqual([])
})

/** The builds of 0.1.0 are older. Their signatures had changed by the next release, as src/docs/reference/mixed-releases.md says. */
const sinceLibrary = readdirSync(archive).filter(file => file >= '2026-12-27')

test.each(sinceLibrary)('the library keeps the signatures of %s', { timeout: minutes }, async file => {
  const { modules } = shippedAliases()
  const library = new Set([...modules.keys(), ...modules.values()])
  const sources = sourcesIn(path.join(archive, file))
  const roots = sources.filter(one => library.has(one.module))
  const before = (await loadSources(closure(sources, roots))).program as TProgram
  const shipped = (await loadSpecs(shippedFolder())).program as TProgram
  const now = new Map([...shipped.modules].map(([name, module]) => [name, signaturesOf(module)]))
  const declared = (module: string, name: string) => {
    const forwarded = shipped.modules.get(module)?.uses.find(use => use.exported && use.names.includes(name))
    return now.get(module)?.get(name) ?? (forwarded && declared(forwarded.module, name))
  }
  const compared = roots.flatMap(({ module }) =>
    [...signaturesOf(before.modules.get(module))].map(([name, signature]) => {
      const alias = aliased({ module, name })
      const successor = declared(module, name) ?? declared(alias.module, alias.name)
      return (successor ? breaksBetween(signature, successor) : ['is gone']).map(text => `${module}: ${name} ${text}`)
    }),
  )
  expect(compared.length).toBeGreaterThan(1000)
  expect(compared.flat()).toEqual([])
  const machines = new Map([...shipped.modules.values()].flatMap(one => one.machines.map(it => [it.name, it])))
  const lost = roots
    .flatMap(({ module }) => before.modules.get(module).machines)
    .flatMap(old => {
      const [was, is] = [readablesOf(old), readablesOf(machines.get(old.name))]
      return old.state.flatMap(({ name }) => (is.get(name) === was.get(name) ? [] : `${old.name}.${name}`))
    })
  // 0.6.0 has changed the type of this variable, and it cannot have both.
  expect(lost.filter(name => name !== 'Views.held')).toEqual([])
})

test('the shipped specs use no alias and no serialised name, and hide no alias', { timeout: minutes }, async () => {
  const parsed = await Promise.all(readSources(shippedFolder()).map(parsedSource))
  const offered = new Map(
    parsed.map(({ module, tree }) => [
      module,
      [
        ...(tree?.items ?? []).flatMap(item => ('name' in item ? item.name.text : [])),
        ...(tree?.uses ?? []).flatMap(use => (use.exported ? use.names.map(name => name.text) : [])),
      ],
    ]),
  )
  const usingAlias = parsed.flatMap(({ file, tree }) =>
    (tree?.uses ?? [])
      .filter(use => !use.names.every(name => offered.get(use.module.text)?.includes(name.text)))
      .map(use => `${file}:${use.span.line}`),
  )
  expect(usingAlias).toEqual([])
  expect(elaborated(parsed).references.map(one => `${one.file}:${one.span.line}: write ${one.source}`)).toEqual([])
  const hidden = [...shippedAliases().names].flatMap(([module, names]) =>
    [...names.keys()].filter(name => offered.get(module)?.includes(name)),
  )
  expect(hidden).toEqual([])
})

test.each([
  ['a\na -> b', '2: a is given twice'],
  ['a -> b: x\na -> c: x = y', '2: x of a is given twice'],
  ['a => b', '1: expected'],
])('the table of aliases refuses %j', (text, message) => {
  expect(() => parseAliases(text)).toThrow(`spec/aliases.txt:${message}`)
})
