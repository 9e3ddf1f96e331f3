import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'

const root = path.resolve(import.meta.dirname, '..')
let packed: ReadonlySet<string>

beforeAll(() => {
  const { stdout } = spawnSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
    cwd: root,
    encoding: 'utf8',
    shell: process.platform === 'win32',
  })
  const [made] = JSON.parse(stdout) as { files: { path: string }[] }[]
  packed = new Set(made?.files.map(one => one.path))
})

const text = (file: string) => readFileSync(path.join(root, file), 'utf8')

describe('the package', () => {
  test('holds neither tests nor suites', () => {
    expect(packed.size).toBeGreaterThan(0)
    expect([...packed].filter(file => /\.test\.|\/testing\/|suites?\.|\/bench\//.test(file))).toEqual([])
  })

  test('holds all that its modules import', () => {
    const missing = [...packed]
      .filter(file => file.endsWith('.js') && file.startsWith('dist/'))
      .flatMap(file =>
        [...text(file).matchAll(/^(?:import|export|\} from|.*\bimport\().*?['"](\.[^'"\n]+\.js)['"]/gm)]
          .map(found => path.posix.join(path.posix.dirname(file), found[1] ?? ''))
          .filter(to => !packed.has(to))
          .map(to => `${file} imports ${to}`),
      )
    expect(missing).toEqual([])
  })

  test('depends on exactly the packages that its modules import', () => {
    const { dependencies, optionalDependencies } = JSON.parse(text('package.json'))
    const imports =
      /(?:^(?:import|export) .* from |\b(?:import|require|createRequire\([\w.]+\))\()['"]((?:@[\w-]+\/)?\w[\w-]*)['"/]/gm
    const imported = [...packed]
      .filter(file => /^dist\/.*\.js$/.test(file))
      .flatMap(file => [...text(file).matchAll(imports)].map(found => found[1]))
    expect([...new Set(imported)].sort()).toEqual(Object.keys({ ...dependencies, ...optionalDependencies }).sort())
  })

  test('holds the examples that its pages name', () => {
    // The pages on projects name the files of a project.
    const pages = [...packed].filter(file => file.endsWith('.md') && !/\/(tutorial|projects)\.md$/.test(file))
    const named = pages.flatMap(
      page => text(page).match(/(?<!checker\/)\b(?:conformance\/examples|traces)\/[\w./-]*\w/g) ?? [],
    )
    expect(named.length).toBeGreaterThan(0)
    const missing = named.filter(name => ![...packed].some(file => file === name || file.startsWith(`${name}/`)))
    expect([...new Set(missing)]).toEqual([])
  })
})
