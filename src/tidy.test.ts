import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'

/** These tests check rules that the linter cannot: the direction of imports, the purity of folders, and the length of files. */
const root = path.resolve(import.meta.dirname, '..')

const language = ['core', 'lang']
const ring = ['os', 'core', 'trace', 'formats', 'gen', 'runtime/host']
const groups = [...ring, 'spec-loader', 'runtime/ring', 'runtime/earlier']
const running = [...groups, 'runtime/protocol', 'runtime/groups', 'runtime/control', 'runtime/daemon']
/** The services, each in its own folder. */
const services = [
  'runtime/tickets',
  'runtime/satellites',
  'runtime/resources',
  'runtime/node',
  'runtime/ipc',
  'runtime/pacemaker-tools',
]
const anything = [
  ...[
    ...language,
    'emit',
    'explore',
    'trace',
    'formats',
    'report',
    'client',
    'gen',
    'spec-loader',
    'explore-runner',
    'evidence',
    'advise',
    'policy',
    'diagnose',
    'history',
    'editor',
    'project',
  ],
  ...['launch', 'api', ...running, ...services, 'simulate', 'runtime/model'],
]

/** The folders that each folder may import, besides itself. Each subfolder of `runtime` counts separately. */
const mayImport: Record<string, readonly string[]> = {
  core: [],
  gen: ['core'],
  lang: ['core'],
  explore: language,
  emit: [...language, 'explore'],
  trace: ['core'],
  formats: ['core', 'gen', 'trace'],
  os: [],
  client: ['formats', 'os'],
  policy: ['core', 'formats', 'gen'],
  diagnose: ['core', 'explore', 'formats', 'gen', 'policy', 'advise', 'runtime/ring', 'report', 'history'],
  history: ['core', 'gen', 'trace', 'runtime/ring', 'runtime/resources'],
  report: [...language, 'explore', 'trace', 'history', ...running, ...services, 'simulate'],
  'runtime/host': ['core', 'trace', 'os'],
  'runtime/ring': ring,
  'runtime/earlier': ring,
  'runtime/protocol': groups,
  'runtime/groups': [...groups, 'runtime/protocol'],
  'runtime/control': [...groups, 'runtime/protocol', 'runtime/groups'],
  simulate: [...language, ...running, ...services, 'emit', 'policy', 'explore', 'runtime/model'],
  'runtime/pacemaker-tools': [...running, 'policy', 'runtime/resources'],
  'runtime/node': [...running, ...services],
  'runtime/daemon': running,
  'runtime/tickets': [...running, 'policy'],
  'runtime/ipc': running,
  'runtime/satellites': [...running, 'runtime/ipc', 'runtime/resources'],
  'runtime/resources': [...running, 'policy'],
  'runtime/model': [...groups, 'lang', 'explore', 'spec-loader'],
  launch: [...running, ...services, 'policy', 'simulate'],
  api: ['simulate', 'runtime/model'],
  'spec-loader': [...language, 'formats', 'gen', 'trace'],
  'explore-runner': [...language, 'explore', 'report', 'spec-loader'],
  advise: [
    'policy',
    ...language,
    'explore',
    'formats',
    'gen',
    'report',
    'runtime/control',
    'simulate',
    'explore-runner',
    'spec-loader',
  ],
  evidence: [...language, 'emit', 'explore', 'report', 'explore-runner', 'simulate', 'spec-loader'],
  editor: [...language, 'spec-loader'],
  project: ['spec-loader', 'emit'],
  'conformance/checker': anything,
  'conformance/lab': [...anything, 'conformance/checker'],
  'conformance/suites': [...anything, 'testing', 'cli', 'conformance/checker', 'conformance/lab'],
  conformance: ['spec-loader', 'conformance/suites'],
  'conformance/bench': [...anything, 'conformance/checker', 'conformance/suites'],
  cli: [...anything, 'conformance/checker'],
}

/** Expressions and statements contain each other, so the passes over them are mutually recursive. */
const recursive = [
  /^src\/emit\/(collections|expr|operators|views)\.ts/,
  /^src\/emit\/tla\/(collections|expr|functions|loops|operators|routines|stmt)\.ts/,
  /^src\/lang\/elaborate\/(attempt|builtins|expr|operators|patterns|references)\.ts/,
  /^src\/lang\/interpret\/(expressions|statements)\.ts/,
]

/** In these folders the same input gives the same output, always. */
const pure = ['core', 'explore', 'gen']
const impure: readonly [RegExp, string][] = [
  [/\bDate\b/, 'a clock'],
  [/\bperformance\b/, 'a clock'],
  [/\bMath\.random\b/, 'randomness'],
  [/\bprocess\b/, 'the process'],
  [/['"]node:/, 'Node'],
  [/\basync\b|\bawait\b|\bPromise\b|\bsetTimeout\b/, 'asynchrony'],
]

interface Source {
  readonly file: string
  readonly folder: string
  readonly test: boolean
  readonly text: string
}

function sources(): Source[] {
  return ['src', 'gen', 'conformance'].flatMap(top =>
    readdirSync(path.join(root, top), { recursive: true, encoding: 'utf8' })
      .filter(name => name.endsWith('.ts'))
      .map(name => {
        const file = `${top}/${name.split(path.sep).join('/')}`
        return {
          file,
          folder: folderOf(file),
          test: /\.test\.ts$|\/testing\//.test(file),
          text: readFileSync(path.join(root, file), 'utf8'),
        }
      })
      .sort((a, b) => (a.file < b.file ? -1 : 1)),
  )
}

function importsOf(source: Source): string[] {
  return [...source.text.matchAll(/^(?:import|export|\} from|.*\bimport\()[^\n]*?['"](\.[^'"]+\.ts)['"]/gm)].map(
    found => path.posix.normalize(path.posix.join(path.posix.dirname(source.file), found[1] ?? '')),
  )
}

function folderOf(file: string): string {
  const [top = '', folder = '', room = '', ...more] = file.split('/')
  if (top === 'conformance' && room !== '') return `${top}/${folder}`
  if (top !== 'src') return top
  return folder === 'runtime' && more.length > 0 && room !== 'testing' ? `${folder}/${room}` : folder
}

type Edge = readonly [from: string, to: string]

/** One cycle for each back edge of a depth-first search. */
function cyclesIn(edges: readonly Edge[]): string[] {
  const next = new Map<string, Set<string>>()
  for (const [from, to] of edges) if (from !== to) next.set(from, (next.get(from) ?? new Set<string>()).add(to))
  const visit = (node: string, trail: readonly string[]): string[] => {
    if (trail.includes(node)) return [[...trail.slice(trail.indexOf(node)), node].join(' -> ')]
    const targets = [...(next.get(node) ?? [])]
    next.delete(node)
    return targets.flatMap(to => visit(to, [...trail, node]))
  }
  return [...next.keys()].flatMap(node => visit(node, []))
}

/** The two sibling folders that an import connects, if it connects any. */
function betweenFolders(edge: Edge): Edge[] {
  const [from = [], to = []] = edge.map(file => file.split('/').slice(0, -1))
  const depth = from.findIndex((name, i) => name !== to[i]) + 1
  // The folders of src and conformance are siblings: the CLI uses the checker, which uses the core.
  const folder = (names: readonly string[]): string => names.slice(0, Math.max(depth, 2)).join('/')
  return depth > 0 && depth <= to.length ? [[folder(from), folder(to)]] : []
}

const all = sources()
const code = all.filter(source => !source.test && !source.file.endsWith('.gen.ts'))

const imports = code
  .filter(source => source.folder !== 'gen')
  .flatMap(source => importsOf(source).map((to): Edge => [source.file, to]))

describe('tidy', () => {
  test('sibling folders form no import cycle, at any depth', () => {
    expect(cyclesIn(imports.flatMap(betweenFolders))).toEqual([])
  })

  test('files form no import cycle, not even for a type, except in recursive passes', () => {
    const unit = (file: string): string => String(recursive.find(pass => pass.test(file)) ?? file)
    expect(cyclesIn(imports.map(([from, to]) => [unit(from), unit(to)]))).toEqual([])
  })

  test('the reference semantics of the explorer imports no optimised engine', () => {
    const reference = /^src\/explore\/(tables|model|state|world|live|walk|search\/depth)/
    const engines = /^src\/explore\/(kernel|packed|reduce|spread|orbits|modular)/
    expect(imports.filter(([from, to]) => reference.test(from) && engines.test(to))).toEqual([])
  })

  test('imports go one way', () => {
    const wrong = code.flatMap(source =>
      importsOf(source)
        .map(folderOf)
        .filter(to => to !== source.folder && mayImport[source.folder]?.includes(to) !== true)
        .map(to => `${source.file} imports from ${to}`),
    )
    expect(wrong).toEqual([])
  })

  test('core, explore and gen use no clock, no randomness, no I/O and nothing asynchronous', () => {
    const wrong = code
      // The index of machines is exempt, because it loads them asynchronously.
      .filter(source => pure.includes(source.folder) && source.file !== 'gen/index.ts')
      .flatMap(source => {
        const bare = source.text.replace(/\/\*[\s\S]*?\*\/|\/\/.*|`(?:\\.|[^`\\])*`|'(?:\\.|[^'\\\n])*'/g, text =>
          text.startsWith("'node:") ? text : '',
        )
        return impure.filter(([pattern]) => pattern.test(bare)).map(([, what]) => `${source.file} uses ${what}`)
      })
    expect(wrong).toEqual([])
  })

  test('no file is longer than 400 lines', () => {
    const long = all
      .filter(source => source.folder !== 'gen' && !source.file.endsWith('.gen.ts'))
      .map(source => ({ file: source.file, lines: source.text.split('\n').length - 1 }))
      .filter(one => one.lines > 400)
    expect(long).toEqual([])
  })

  test('every file outside testing/ is reached from a command, a suite or the package, and not only from a test', () => {
    const entries = [
      'src/cli/main.ts',
      'conformance/bench/main.ts',
      'src/explore-runner/team-worker.ts',
      'src/advise/corosync/matrix-worker.ts',
      'src/cli/cluster/simulate-worker.ts',
      'src/cli/bundle/build.ts',
      'src/report/page/main.ts',
      'conformance/lab/hosts/observer.ts',
      'conformance/lab/checker-thread.ts',
      'conformance/suites/listeners/load.ts',
      'src/editor/build-vsix.ts',
      'src/project/build-package.ts',
      'src/runtime/resources/agents/trial.ts',
      'src/runtime/pacemaker-tools/local-client.ts',
      'src/runtime/pacemaker-tools/wrapper.ts',
      'src/runtime/resources/agents/fence-muster.ts',
      'src/runtime/resources/agents/fence-null.ts',
      'src/runtime/resources/agents/fence-plugin.ts',
      'src/runtime/resources/planning/thread.ts',
      'src/project/prepare.ts',
      'src/project/build.ts',
      'src/project/build-specs.ts',
      'src/api/runtime.ts',
      'src/client/index.ts',
      'src/core/index.ts',
      'src/core/generated.ts',
      'conformance/main.ts',
      'conformance/suites/booth/delay-relay.ts',
      'conformance/suites/live/bench-ring.ts',
      'conformance/suites/viewer/picture.ts',
    ]
    const byName = new Map(all.map(source => [source.file, source]))
    const seen = new Set<string>()
    const queue = [...entries, ...all.filter(source => source.folder === 'gen').map(source => source.file)]
    for (let file = queue.pop(); file !== undefined; file = queue.pop()) {
      const source = byName.get(file)
      if (!source || seen.has(file)) continue
      seen.add(file)
      queue.push(...importsOf(source))
    }
    expect(code.map(source => source.file).filter(file => !seen.has(file))).toEqual([])
  })

  test('the root holds only the known files and folders', () => {
    const known =
      /^(package(-lock)?\.json|spec|src|gen|conformance|traces|README\.md|LICENSE|tsconfig\.json|biome\.json|vitest\.config\.ts|node_modules|dist|coverage|\..*)$/
    expect(readdirSync(root).filter(name => !known.test(name))).toEqual([])
  })
})

interface Link {
  readonly page: string
  readonly to: string
  /** The path of the target, from the root. */
  readonly file: string
  readonly anchor?: string
}

/** Returns the anchors of the headings, as GitHub forms them: the first repetition ends with -1. */
function anchorsOf(text: string): Set<string> {
  const anchors = new Set<string>()
  for (const [, heading = ''] of bare(text).matchAll(/^#{1,6} +(.*)$/gm)) {
    const name = heading
      .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
      .trim()
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\p{M}_ -]/gu, '')
      .replaceAll(' ', '-')
    let anchor = name
    for (let i = 1; anchors.has(anchor); i++) anchor = `${name}-${i}`
    anchors.add(anchor)
  }
  return anchors
}

/** Removes code blocks, whose text may look like headings or links. */
function bare(text: string): string {
  return text.replace(/^```[\s\S]*?^```/gm, '')
}

function linksOf(page: string, text: string): Link[] {
  return [
    ...bare(text)
      .replace(/`[^`\n]*`/g, '')
      .matchAll(/\]\(([^)\s]+)\)/g),
  ]
    .map(found => found[1] ?? '')
    .filter(to => !/^[a-z]+:/.test(to))
    .map(to => {
      const [target = '', anchor] = to.split('#')
      const file = target === '' ? page : path.posix.normalize(path.posix.join(path.posix.dirname(page), target))
      return { page, to, file, ...(anchor !== undefined && { anchor }) }
    })
}

describe('the pages', () => {
  const files = ['spec', 'src', 'conformance', 'gen'].flatMap(top =>
    readdirSync(path.join(root, top), { recursive: true, encoding: 'utf8' }).map(
      name => `${top}/${name.split(path.sep).join('/')}`,
    ),
  )
  const pages = new Map(
    ['README.md', ...files.filter(name => name.endsWith('.md'))].map(
      name => [name, readFileSync(path.join(root, name), 'utf8')] as const,
    ),
  )
  const links = [...pages].flatMap(([page, text]) => linksOf(page, text))

  /** Checks that an anchor names a heading of a page, or a line of a source file. */
  const has = (file: string, anchor: string | undefined) => {
    if (anchor === undefined) return true
    const page = pages.get(file)
    if (page !== undefined) return anchorsOf(page).has(anchor)
    return Number(anchor.slice(1)) <= readFileSync(path.join(root, file), 'utf8').split('\n').length
  }

  test('link only to existing files and anchors', () => {
    const wrong = links.filter(({ file, anchor }) => !existsSync(path.join(root, file)) || !has(file, anchor))
    expect(links.length).toBeGreaterThan(50)
    expect(wrong.map(({ page, to }) => `${page}: ${to}`)).toEqual([])
  })

  test('that the source names exist', () => {
    const named = files
      .filter(name => /\.(ts|mu|tpl|txt)$/.test(name))
      .flatMap(name => readFileSync(path.join(root, name), 'utf8').match(/src\/docs\/[\w/-]+\.md/g) ?? [])
    expect(named.length).toBeGreaterThan(10)
    expect(named.filter(name => !pages.has(name))).toEqual([])
  })

  test('are all reached from README.md, except those of gen/', () => {
    const seen = new Set(['README.md'])
    // The loop also visits the pages that it adds.
    for (const page of seen)
      for (const link of links) if (link.page === page && pages.has(link.file)) seen.add(link.file)
    expect([...pages.keys()].filter(name => !name.startsWith('gen/') && !seen.has(name))).toEqual([])
  })
})
