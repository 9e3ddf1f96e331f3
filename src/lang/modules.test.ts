import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { generatedFiles } from '../emit/files.ts'
import { emitModule } from '../emit/module.ts'
import { loadGenerated } from '../emit/testing/load.ts'
import { tlaOf } from '../emit/tla/of-model.ts'
import { closure, machinesOf, modelsOf } from '../spec-loader/load.ts'
import { check, type SpecFile } from './check.ts'
import { format } from './format.ts'
import { evaluate } from './interpret/evaluate.ts'
import { describe as dataOf, interpretMachine } from './interpret/machine.ts'
import { mutantsOf } from './mutants.ts'
import { mutated } from './mutate.ts'
import { parse } from './parse.ts'
import type { TExpr, TMachine, TModel, TModule, TMutant, TProgram } from './typed.ts'

const filesOf = (texts: Record<string, string>): SpecFile[] =>
  Object.entries(texts).map(([module, text]) => ({ module, file: `spec/${module}.mu`, text }))
const errorsOf = (texts: Record<string, string>): string[] =>
  check(filesOf(texts)).diagnostics.flatMap(one =>
    one.severity === 'error' ? `${one.file}:${one.span.line} ${one.message}` : [],
  )

function programOf(texts: Record<string, string>): TProgram {
  expect(errorsOf(texts)).toEqual([])
  return check(filesOf(texts)).program as TProgram
}

const project = { ending: '.js', unchecked: false } as const

/** The generated code of a project and the TLA+ of the model `M`, without comments, positions, hashes and quoted source. */
function outputOf(program: TProgram, module: string): string {
  const machines = machinesOf(program)
  const tla = tlaOf(modelsOf(program).get('M') as TModel, program, name =>
    interpretMachine(machines.get(name) as TMachine, program),
  )
  expect(tla).not.toHaveProperty('refused')
  const code = emitModule(program.modules.get(module) as TModule, program, { types: true, project })
  return `${code}${Object.values(tla).join('\n')}`
    .replace(
      /\/\*\*[\s\S]*?\*\/|\(\*[\s\S]*?\*\)|\\\*.*|(text|hash): '.*'.*|(line|column): \d+|file(: '.*?')?,|'[\w/.:]*\d+:\d+'/g,
      '',
    )
    .replace(/[\s,]/g, '')
}

test('the examples of the manual check without warnings, and are formatted', () => {
  const page = readFileSync(new URL('../docs/language.md', import.meta.url), 'utf8')
  const texts = Object.fromEntries(
    [...page.matchAll(/```mu\n\/\/ spec\/(.*)\.mu\n([\s\S]*?)```/g)].map(one => [one[1], one[2]]),
  )
  expect(Object.keys(texts)).toHaveLength(3)
  expect(check(filesOf(texts)).diagnostics).toEqual([])
  for (const { text, file } of filesOf(texts)) expect(format(parse(text, file).tree as never)).toBe(text)
})

describe('serialised names', () => {
  // `«new old»` is a declaration, and `‹new old›` a reference.
  const library = `type «Point Spot» = { «x a»: int = 0 }
type «Shape Form» = «Dot Speck»(«at place»: ‹Point Spot›) | Blank
message «Ping Knock»(«shape form»: ‹Shape Form›)
signal «Go Push»(«count n»: int)
machine «Peer Mate» {
  config { «most cap»: int = 1 }
  phases «Idle Calm», Busy
  state { «point spot»: ‹Point Spot› = ‹Point Spot›(‹x a›: 0) }
  state in ‹Idle Calm› { seen: bool = false }
  timer «retry again»(«attempt round»: int) = 1s
  on ‹Go Push›(‹count n›: k) {
    when not armed(‹retry again›(1)) and k <= config.‹most cap› and phase == ‹Idle Calm›
    ‹point spot›.‹x a› := k
    arm ‹retry again›(‹attempt round›: 1)
    send ‹Ping Knock›(‹shape form›: ‹Dot Speck›(‹at place›: ‹point spot› with { ‹x a›: 1 })) to self
  }
  on ‹Ping Knock›(‹shape form›: s) { if s is ‹Dot Speck›(p) { seen := p.‹x a› > 0  become Busy } }
  on ‹retry again› in Busy { become ‹Idle Calm› }
  ignore ‹retry again› in ‹Idle Calm›
}
monitor «Counter Tally» { state { «total all»: int = 0 }  on ‹Go Push› at _n { ‹total all› := 1 } }
stack «Peers Mates» = ‹Peer Mate›`
  const user = `use a: ‹Peers Mates›, ‹Go Push›, ‹Counter Tally›, ‹Peer Mate›
fn low(n: ‹Peer Mate›): bool = n.‹point spot›.‹x a› < 2
model M {
  nodes 1 of ‹Peers Mates› { ‹Peer Mate› { ‹most cap›: 2 } }
  world { links datagram  operator ‹Go Push›(‹count n› in 0 .. 1) at any node <= 1 }
  monitors ‹Counter Tally›
  always p: forall n in nodes: low(n) and n.‹Peer Mate›.‹point spot›.‹x a› <= n.config.‹most cap› and ‹Counter Tally›.‹total all› < 2
  sometimes q: 1.phase == ‹Idle Calm›
}
scenario "s" on M { run ‹Go Push›(‹count n›: 1) at 1  fire ‹retry again›(1) at 1  deliver ‹Ping Knock› to 1 }`
  const released = (text: string) => text.replace(/[«‹]\w+ (\w+)[»›]/g, '$1')
  const renamed = (text: string) => text.replace(/«(\w+) (\w+)»/g, '$1 as "$2"').replace(/‹(\w+) \w+›/g, '$1')

  test.each([renamed, released])(
    'change neither the code of a project nor TLA+, whichever name a user spells',
    spell => {
      const before = outputOf(programOf({ a: released(library), b: released(user) }), 'a')
      expect(outputOf(programOf({ a: renamed(library), b: spell(user) }), 'a')).toBe(before)
    },
  )

  test("give Muster's own types and tags the source names", () => {
    const files = generatedFiles(programOf({ a: renamed(library) }))
    expect(files.get('a.ts')).toContain(
      "export type Go = Rec & { readonly kind: 'Push'; /** count */ readonly n: number }",
    )
    expect(files.get('a.ts')).not.toMatch(/export (type Push|const PushShape)\b/)
    expect(files.get('tags.ts')).toContain("{\n  Dot: 'Speck',\n  Go: 'Push',\n  Ping: 'Knock',\n  retry: 'again',\n}")
    expect(files.get('mate.md')).toContain('| hears | `Go(count: int)` |')
  })

  test('one source name cannot stand for two tags', () => {
    const program = programOf({ a: 'signal Go as "Push"', b: 'signal Go as "Pull"' })
    expect(() => generatedFiles(program)).toThrow('Go has two serialised names, "Push" and "Pull"')
  })

  test('are not those of type errors', () => {
    expect(errorsOf({ a: 'type Point as "Spot" = { x: int }  const c: Point = 1' })).toEqual([
      'spec/a.mu:1 `c` is int, but Point is expected',
    ])
  })

  test.each([
    ['type T = { a as "b": int, b: int }', 'duplicate field `b`'],
    ['type T = { a as "b": int, a: int }', '`a` is declared twice'],
    ['type T = A as "C" | B as "A"', '`A` is declared twice'],
    ['signal A as "B"  signal A', '`A` is declared twice'],
    ['signal A as "a b"', '"a b" cannot be the serialised name of `A`'],
    ['machine M { state { a as "phase": int = 0 } }', '`phase` is reserved'],
    ['type T = { a as "b": int }  const c: T = T(a: 1, b: 2)', '`b` is given twice'],
    ['type T = { a as "b": int }  fn f(t: T): T = t with { a: 1, b: 2 }', 'the field `b` is given twice'],
    [
      'machine A { config { a as "b": int } }  stack S = A  model M { nodes 1 of S { a: 1, b: 2 } }',
      'the setting `b` is given twice',
    ],
  ])('%s is refused', (a, message) => {
    expect(errorsOf({ a })).toEqual([`spec/a.mu:1 ${message}`])
  })

  test('a parameter is given by either name', () => {
    programOf({
      a: 'fn f(inout a as "b": int) { a := a + 1 }  fn g(): int { var x = f(a: 1) + f(b: 2)  f(a: x)  return x }',
    })
  })
})

describe('a machine in several files', () => {
  const members = 'state { b: int = 1 }\non Down { when a > 0  b := half(b div (a - 1))  emit Done }'
  const machine = (middle: string) => `signal Up  signal Down  signal Last  signal Done
machine A { state { a: int = 0 }  on Up { a := 1 }  ${middle}  state { c: int = 0 }  on Last { c := b } }
stack S = A
model M { nodes 1 of S  world { operator Up at any node <= 1 }  always p: 1.b < 2 }
mutant X of A on M { change \`when a > 0\` to \`\`  change \`a := 1\` to \`a := half(4)\`  caught by p }`
  const h = 'fn half(n: int): int = n div 2'
  const split = { a: machine('include p'), p: `use a: Down, Done\nuse h: half\npart of A {\n${members}\n}`, h }

  test('generates what the whole machine does', () => {
    const whole = programOf({ a: `use h: half\n${machine(members)}`, h })
    expect(outputOf(programOf(split), 'a')).toBe(outputOf(whole, 'a'))
    expect(dataOf(machinesOf(programOf(split)).get('A') as TMachine).hears.map(one => one.name)).toEqual([
      'Up',
      'Down',
      'Last',
    ])
  })

  test('reports guards and runtime errors in the file of the part', () => {
    const program = programOf(split)
    const typed = machinesOf(program).get('A') as TMachine
    for (const one of [interpretMachine(typed, program), loadGenerated(program).get('A') as never]) {
      expect(one.sites.find(site => site.kind === 'when')).toMatchObject({ file: 'spec/p.mu', line: 5 })
      const context = { self: 1, config: {} }
      const signal = (kind: string) => ({ kind: 'signal', signal: { kind } }) as never
      const { state } = one.step(context, one.initial(context), signal('Up'))
      expect(() => one.step(context, state, signal('Down'))).toThrow(/^spec\/p.mu:5:/)
    }
  })

  test('is mutated, hashed and loaded as one', () => {
    const [files, program] = [filesOf(split), programOf(split)]
    const typed = machinesOf(program).get('A') as TMachine
    const changed = mutated(files, program.modules.get('a')?.mutants[0] as TMutant).program as TProgram
    expect(
      machinesOf(changed)
        .get('A')
        ?.sites.map(one => one.text),
    ).toEqual(['a := half(4)', 'b := half(b div (a - 1))', 'c := b'])
    expect(mutantsOf(typed, split.a, files).find(one => one.operator === 'drop-guard')).toMatchObject({
      file: 'spec/p.mu',
      from: 'when a > 0',
    })
    expect(machinesOf(programOf({ ...split, p: split.p.replace('> 0', '> 1') })).get('A')?.hash).not.toBe(typed.hash)
    expect(closure(files, files.slice(0, 1))).toHaveLength(3)
  })

  test.each([
    ['include p', 'part of A {\nstate { a: int = 0 } }', 'spec/p.mu:2 `a` is declared twice in this machine'],
    ['include p', 'part of A {\non Up {} }', 'spec/p.mu:2 there is no message, signal or timer `Up` here'],
    ['include p', 'use a: Up\npart of A { on Up {} }', 'spec/p.mu:2 `Up` already has a handler'],
    ['include p  include p', 'part of A {}', 'spec/a.mu:1 `include p` is given twice'],
    ['include p', '', 'spec/a.mu:1 `p` has no `part of A`'],
    ['include q', '', 'spec/a.mu:1 there is no module `q`'],
    ['', 'part of A {}', 'spec/p.mu:1 no machine `A` includes this part'],
    ['include p', 'part of A { include a }', 'spec/p.mu:1 a part cannot include another'],
    ['include p', 'use a: Up\nsignal B\npart of A {}', 'spec/p.mu:1 circular module dependency: a → p → a'],
  ])('`%s` with `%s` is refused', (line, p, message) => {
    expect(errorsOf({ a: `signal Up  machine A { state { a: int = 0 }  on Up {}  ${line} }`, p })).toEqual([message])
  })
})

describe('ordered variants', () => {
  const type = 'ordered type Role = Stopped | Started | Promoted\n'

  test.each([
    'Stopped < Started and Started <= Promoted and not Started > Promoted',
    'max(Stopped, Promoted, Started) == Promoted and min({ Promoted, Started }) == Started',
    '[r for r in { Promoted, Started, Stopped } by r] == [Stopped, Started, Promoted]',
    'max(r for r in [Stopped, Started] where r < Promoted) == Started',
  ])('%s', condition => {
    const program = programOf({
      a: `${type}const c: bool = ${condition}  machine A { state { ok: bool = ${condition} } }  stack S = A  model M { nodes 1 of S  always p: ${condition} }`,
    })
    expect(evaluate(program.modules.get('a')?.consts[0]?.value as TExpr, { program } as never)).toBe(true)
    expect(loadGenerated(program).get('A')?.initial({ self: 1, config: {} })).toMatchObject({ ok: true })
    outputOf(program, 'a')
  })

  test.each([
    ['ordered type T = A | B(int)', 'the ordered type `T` must consist of variants without fields'],
    ['ordered type T = int', 'the ordered type `T` must consist of variants without fields'],
    ['type T = A | B  const c: bool = A < B', 'T has no order'],
    ['fn f(l: list<Role?>): list<Role?> = [r for r in l by r]', 'within Role?, Role would sort by name'],
  ])('%s is refused', (text, message) => {
    expect(errorsOf({ a: type + text })).toEqual([`spec/a.mu:2 ${message}`])
  })
})

test('a message can be sent from a field, although the file does not import its type', () => {
  const machine = `use messages: Saved
machine Resender {
  state { saved: Saved? = None }
  on start { if saved is Some(one) { send one.ping to self } }
}`
  const program = programOf({ messages: 'message Ping(n: int)\ntype Saved = { ping: Ping }', resender: machine })
  expect(
    machinesOf(program)
      .get('Resender')
      ?.sends.map(one => one.name),
  ).toEqual(['Ping'])
})

test('a scenario sets a machine that only some groups run, and its errors are reported in its own file', () => {
  const models = `machine A { config { n: int = 1 } }  machine B {}  stack As = A  stack Bs = B
model M { nodes left: 1 of As  nodes right: 1 of Bs }`
  const withSettings = (settings: string) =>
    errorsOf({ models, story: `use models: M\n\n\nscenario "s" on M with { ${settings} } { settle }` })
  expect(withSettings('A { n: 2 }')).toEqual([])
  expect(withSettings('A { m: 2 }')).toEqual(['spec/story.mu:4 A has no configuration `m`'])
  expect(withSettings('C { n: 2 }')).toContain('spec/story.mu:4 stack As has no machine `C`')
})

test('a variant cannot be serialised as None', () => {
  expect(errorsOf({ a: 'type T = A | B as "None"' }).join()).toContain('"None" cannot be the serialised name of `B`')
})

test('a constant may use an imported one', () => {
  const program = programOf({
    a: 'use b: two  const four: int = 2 * two  machine A { state { n: int = four } }',
    b: 'const two: int = 2',
  })
  expect(loadGenerated(program).get('A')?.initial({ self: 1, config: {} })).toMatchObject({ n: 4 })
})
