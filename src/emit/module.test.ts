import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { produce } from 'immer'
import { match, P } from 'ts-pattern'
import { describe, expect, test } from 'vitest'
import { check } from '../lang/check.ts'
import { packageRoot } from '../spec-loader/load.ts'
import { isGenerated } from './files.ts'
import { libraries, link } from './link.ts'
import { emitModule } from './module.ts'

const gen = path.join(packageRoot(), 'gen')

/** The generated text of one file. */
function emitted(text: string, types = true): string {
  const { program, diagnostics } = check([{ module: 'x', file: 'spec/x.mu', text }])
  const module = program?.modules.get('x')
  if (!program || !module) throw new Error(diagnostics.map(one => one.message).join('; '))
  return emitModule(module, program, { types })
}

describe('generated code', () => {
  // The files in gen/ equal the generator's output, which `muster gen --check` verifies.
  const files = readdirSync(gen, { recursive: true, encoding: 'utf8' })
    .filter(file => /\.(ts|md)$/.test(file))
    .map(file => ({ file, text: readFileSync(path.join(gen, file), 'utf8') }))
    .filter(({ text }) => isGenerated(text))

  test('has no trailing spaces and ends with one newline', () => {
    expect(files.length).toBeGreaterThan(20)
    for (const { file, text } of files) {
      expect(text, file).not.toMatch(/[ \t]$/m)
      expect(text.endsWith('\n') && !text.endsWith('\n\n'), file).toBe(true)
    }
  })

  test('has lines of at most 120 characters, but for doc comments and the texts of sites', () => {
    const long = files
      .filter(({ file }) => file.endsWith('.ts'))
      .flatMap(({ file, text }) => text.split('\n').map(line => ({ file, line })))
      .filter(({ line }) => line.length > 120 && !/^ *\* |\/\* /.test(line))
    expect(long).toEqual([])
  })

  test.each([
    'var v: int? = Some(1) match v { Some(old) => { v := Some(2) return old } None => {} } return 0',
    'var v: int? = Some(1) if v is Some(old) { v := None return old } return 0',
    'var v = 1 match v { old where old > 0 => { v := 2 return old } _ => {} } return 0',
  ])('keeps the value that a pattern bound when its subject is assigned: %s', body => {
    const textOf = () => emitted(`fn f(): int { ${body} }`, false)
    const load = link({ textOf, libraries: { ...libraries, immer: { produce }, 'ts-pattern': { match, P } } })
    expect((load('x').f as () => number)()).toBe(1)
  })

  test('re-exports the names of `export use`, as TypeScript and when it is linked', () => {
    const { program } = check([
      { module: 'a', file: 'a.mu', text: 'type T = { n: int }\nfn two(): int = 2\nmachine M {}' },
      { module: 'b', file: 'b.mu', text: 'export use a: T, two, M' },
    ])
    const textOf = (name: string, types = false) => {
      const module = program?.modules.get(name)
      return program && module && emitModule(module, program, { types })
    }
    expect(textOf('b', true)).toContain("export { type T, TShape, two, M, type MConfig, type MState } from './a.ts'")
    const load = link({ textOf, libraries: { ...libraries, immer: { produce }, 'ts-pattern': { match, P } } })
    expect(Object.keys(load('b'))).toEqual(['TShape', 'two', 'M'])
    expect(load('b').M).toBe(load('a').M)
  })

  test.each([
    ['machine M {}', ['M', 'MConfig', 'MState']],
    ['machine M {\n  phases A\n}', ['M', 'MConfig', 'MPhase', 'MState']],
    ['type MState = { n: int }\nmachine M {}', ['M', 'MConfig', 'MState_']],
  ])('passes on only the names that exist for %j', (text, names) => {
    const { program } = check([
      { module: 'a', file: 'a.mu', text },
      { module: 'b', file: 'b.mu', text: 'export use a: M' },
    ])
    const [home = '', user = ''] = ['a', 'b'].map(name => {
      const module = program?.modules.get(name)
      return program && module && emitModule(module, program, { types: true })
    })
    expect(/^export \{ (.*) \}/m.exec(user)?.[1]?.replaceAll('type ', '').split(', ')).toEqual(names)
    for (const name of names) expect(home).toMatch(new RegExp(`^export (?:const|interface|type) ${name}\\b`, 'm'))
  })

  test('names a handler after its input and phase, and carries doc comments and positions over', () => {
    const text = emitted(`signal Go
machine M {
  phases A, B
  /// Onwards.
  on Go in A { become B }
  ignore Go in B because "it went"
}`)
    expect(text).toContain(`/** Onwards. */
function onGo(x: MWork): void {
  x.become(0, 'B')
}`)
    expect(text).toContain(`.with('B', () => ignoring('it went'))`)
  })

  test('a name that means something else in JavaScript or in the file gets a number', () => {
    const text = emitted(`fn size(size: int, new: int): int = size + new
machine M { state { x: int = 0 } on start { let state = size(x, 2)  x := state } }`)
    expect(text).toContain('export function size_(size2: number, new2: number): number {')
    expect(text).toContain('state.x = x.wrote(0, state2)')
  })

  test('checks arithmetic only where it may exceed the safe integers', () => {
    const text = emitted(
      'machine M { config { n: int  s: set<int>  r: 0..9 } state { a: int = 0 } on start { a := config.n + 1  a := size(config.s) * 2 + config.r } }',
    )
    expect(text).toContain("x.wrote(0, int(config.n + 1, '1:")
    expect(text).toContain('x.wrote(1, size(config.s) * 2 + config.r)')
  })

  test('a long condition breaks before every part of it', () => {
    const flag = (i: number) => `thisIsAVeryLongFlagIndeed${i}`
    const flags = [0, 1, 2, 3, 4, 5]
    const text = emitted(
      `machine M { config { ${flags.map(i => `${flag(i)}: bool`).join(' ')} } state { a: bool = false } fn all(): bool = ${flags.map(i => `config.${flag(i)}`).join(' and ')} on start { a := all() } }`,
    )
    expect(text).toContain(`  return config.${flag(0)} &&\n    config.${flag(1)} &&\n`)
  })

  test('a handler that only matches on one field lists the cases that it handles', () => {
    const handled = (arms: string) =>
      emitted(
        `type P = A(n: int) | B | C signal S(p: P) machine M { state { a: int = 0 } on S(p) { match p { ${arms} } } }`,
      )
    const all = handled('A(n) => a := n  B => a := 1  _ => ignore "of others"')
    expect(all).toContain("onlyFor('p', ['A', 'B'], 'of others', (x, { body }) => onS(x, body as S))")
    expect(handled('A(n) => a := n  _ => a := 2')).not.toContain('onlyFor')
    expect(handled('A(n) => a := n  B => a := 1  C => ignore "nothing"')).not.toContain('onlyFor')
  })

  test('JavaScript has no types in it', () => {
    expect(
      emitted('type P = { a: int } machine M { state { p: P = P(a: 1) } on start { p.a := p.a + 1 } }', false),
    ).not.toMatch(/: (number|void|P)(?![\w$])|import type|interface/)
  })

  test('two machines of one file share no names', () => {
    const text = emitted('signal Go machine A { on Go { } } machine B { on Go { } on start { } }')
    expect(text).toContain('function onGo(x: AWork)')
    expect(text).toContain('function onGoOfB(x: BWork)')
  })
})
