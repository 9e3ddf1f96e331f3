import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { readSources, type Source, shippedFolder } from './load.ts'

/** A top-level declaration with its comment. `needs` has the declarations that it names, as `module:name`. */
interface Declaration {
  readonly id: string
  readonly module: string
  readonly isMachine: boolean
  readonly lines: number
  readonly needs: readonly string[]
}

const sources = readSources(shippedFolder())
const page = readFileSync(path.join(shippedFolder(), 'README.md'), 'utf8')
const section = page.split('\n## ').find(one => one.startsWith('What the gate trusts')) ?? ''
const [trustedText = '', untrustedText = ''] = section.split('\n### ')
const [alwaysText = ''] = trustedText.split('| If the cluster |')

/** The modules that a text links to, directly or by their folder. */
function linkedIn(text: string): Source[] {
  const links = new Set(Array.from(text.matchAll(/\]\(([\w/.-]+)\)/g), ([, link]) => link))
  return sources.filter(({ module }) => links.has(`${module}.mu`) || links.has(path.posix.dirname(module)))
}

const wordsIn = (text: string): string[] => text.replace(/"(?:[^"\\\n]|\\.)*"|\/\/.*/g, '').match(/\w+/g) ?? []
const linesIn = (text: string): number => text.split('\n').length - 1
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)
const importsOf = ({ text }: Source): string[] => text.match(/(?<=^(?:export )?use )[\w/-]+/gm) ?? []
const moduleOf = (id: string): string => id.replace(/:.*/, '')

function declarationsIn({ module, text }: Source): Declaration[] {
  const imported = text
    .matchAll(/^(?:export )?use ([\w/-]+):(.*(?:\n {2}.*)*)/gm)
    .flatMap(([, from, names = '']) => wordsIn(names).map(name => [name, `${from}:${name}`] as const))
  const found = [
    ...text.matchAll(/^(?:\/\/\/.*\n)*(?:extern |ordered )?([a-z]+) (?:of )?(\w+).*\n(?:[ })\]].*\n|\n)*/gm),
  ].filter(([whole]) => !/^(?:export )?use /m.test(whole))
  const scope = new Map([...imported, ...found.map(([, , name = '']) => [name, `${module}:${name}`] as const)])
  const own = found.map(([whole, kind = '', name]) => ({
    id: `${module}:${name}`,
    module,
    isMachine: ['machine', 'part', 'stack'].includes(kind),
    lines: linesIn(whole),
    needs: wordsIn(whole).flatMap(word => scope.get(word) ?? []),
  }))
  const exported = wordsIn(text.match(/^export use .*(?:\n {2}.*)*/gm)?.join(' ') ?? '').flatMap(name => {
    const origin = scope.get(name)
    return origin ? { id: `${module}:${name}`, module, isMachine: false, lines: 0, needs: [origin] } : []
  })
  return [...own, ...exported]
}

/**
 * The declarations that the stacks, machines and parts of these files need, directly or through others in these files. A file that
 * none of them imports is called by the runtime, and counts as a whole.
 */
function neededIn(files: readonly Source[]): Set<Declaration> {
  const all = files.flatMap(declarationsIn)
  const imported = new Set(files.flatMap(importsOf))
  const needed = new Set(all.filter(one => one.isMachine || !imported.has(one.module)))
  for (const { needs } of needed) for (const one of all) if (needs.includes(one.id)) needed.add(one)
  return needed
}

/** The files that these use or include. Through `cluster/stacks`, that covers all machines of a node. */
function neighboursOf(trusted: readonly Source[]): Set<string> {
  return new Set([
    ...[...neededIn(trusted)].flatMap(one => one.needs.map(moduleOf)),
    ...trusted.flatMap(({ text }) => text.match(/(?<=^ {2}include )[\w/-]+/gm) ?? []),
  ])
}

const trusted = linkedIn(trustedText)
const untrusted = linkedIn(untrustedText).filter(one => !trusted.includes(one))
const unlisted = (modules: Iterable<string>, listed: readonly Source[]): string[] =>
  [...new Set(modules)].filter(module => !listed.some(one => one.module === module)).sort()

test('the list of what the gate trusts has every module that the gate uses', () => {
  const used = sources.filter(({ module }) => /^cluster\/gate(?:\/|$)/.test(module)).flatMap(importsOf)
  expect(used.length).toBeGreaterThan(20)
  expect(unlisted(used, trusted)).toEqual([])
})

test('each file that a trusted one needs is trusted too, or the page says why it is not', () => {
  expect(unlisted(neighboursOf(trusted), [...trusted, ...untrusted])).toEqual([])
})

test.each(['totem/evs/gather', 'cluster/authority', 'policy/values'])('%s would be missed', module => {
  expect(neighboursOf(trusted.filter(one => one.module !== module))).toContain(module)
})

test('the size of the list', () => {
  const needed = new Set(Array.from(neededIn(trusted), one => one.id))
  const sizeOf = (files: readonly Source[]): string => {
    const lines = sum(files.map(one => linesIn(one.text)))
    const unused = files.flatMap(declarationsIn).filter(one => !needed.has(one.id))
    return `${files.length} files with ${lines} lines, of which no trusted machine needs ${sum(unused.map(one => one.lines))}`
  }
  process.stdout.write(`The gate trusts ${sizeOf(trusted)}.\nEvery cluster uses ${sizeOf(linkedIn(alwaysText))}.\n`)
  expect(trusted.length).toBeGreaterThan(50)
})
