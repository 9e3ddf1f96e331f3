import { describe, expect, test } from 'vitest'
import { check } from '../check.ts'
import type { TModel } from '../typed.ts'

interface Text {
  readonly top?: string
  readonly machine?: string
  readonly handler?: string
  readonly world?: string
  readonly model?: string
}

function checked({ top = '', machine = '', handler = '', world = '', model = '' }: Text) {
  const text = `signal Go(k: int, j: int)  signal Halt  signal Bye  signal Lost(peer: Node)  message Hi(a: int, b: int)
    type Point = { x: int, y: int }  type Line = Dot | Span(int, int)
    machine Runner {
      config { pace: int = 1 }
      state { n: int = 0 }
      on Go(k) { n := k + config.pace  emit Bye  ${handler} }
      on Halt { n := 0 }
      ${machine}
    }
    stack Running = Runner
    monitor One { state { a: int = 0 } on Bye at node { a := 1 } always low: a < 1 }
    monitor Two { state { b: int = 0 } on Bye at node { b := 1 } always low: b < 2 }
    model Base {
      nodes left: 1 of Running
      nodes right: 1 of Running
      world { ${world} }
      ${model}
    }
    ${top}`
  const { program, diagnostics } = check([{ module: 'x', file: 'x.mu', text }])
  return { text, diagnostics, model: program?.modules.get('x')?.models.at(-1) as TModel }
}

/** `«` marks the first of two occurrences, and `»` the second. */
const refused: readonly (readonly [keyof Text, string])[] = [
  ...['partitions', 'crashes', 'restarts', 'reboots', 'pauses', 'cuts', 'faults', 'timers early'].map(
    fault => ['world', `«${fault} <= 2 »${fault} <= 1`] as const,
  ),
  ['world', '«kills <= 1 »crashes <= 1'],
  ['world', '«crashes <= 2 } world { »crashes <= 1'],
  ['world', '«links datagram, lossy »links datagram'],
  ['world', '«links datagram »views Go, Go, Go'],
  ['world', 'links datagram, «lossy <= 1, »lossy <= 2'],
  ['world', 'links datagram, «duplicating <= 1, »duplicating'],
  ['world', 'clocks timed, tick 1s links datagram, «delay 0s .. 1s, »delay 0s .. 2s'],
  ['world', 'links stream, «notice Lost, »notice Halt'],
  ['world', '«clocks timed, tick 1s »clocks untimed'],
  ['world', 'links datagram clocks running, every 1s .. 2s, «leaving by Halt, »leaving by Bye'],
  ['world', '«schedule { crash 1 } »schedule { crash 2 }'],
  ['world', '«gone after Bye »gone after Halt'],
  ['world', 'operator Go(«k in 1 .. 2, »k in 3 .. 4, j in { 0 })'],
  ['world', 'initially Go(«k in 1 .. 2, »k in 3 .. 4, j in { 0 })'],
  ['model', '«begins a: 1.n == 0 »begins b: 1.n == 1'],
  ['model', '«no deadlock »no deadlock unless true'],
  ['model', 'expect «distinct 1 expect »distinct 2'],
  ['model', 'always p: 1.n < 1 expect «violated p, »holds'],
  ['model', 'nodes «more: 1 of Running nodes »more: 2 of Running'],
  ['model', 'nodes more: 1 of Running { «pace: 1, »pace: 2 }'],
  ['model', 'nodes more: 1 of Running { «pace: 1, Runner { »pace: 2 } }'],
  ['model', 'always p: forall «a in left, »a in right: a.n == 0'],
  ['model', 'leadsTo p for «a, »a in nodes: true ~> a.n == 0'],
  ['top', 'model More of Base { nodes «left: 2 nodes »left: 3 }'],
  ['top', 'model More of Base { nodes left: 2 { «pace: 1 } nodes left: 2 { »pace: 2 } }'],
  ['top', 'scenario "s" on Base with { «pace: 1, »pace: 2 } { settle }'],
  ['top', 'model Alone { nodes «only: 1 of Running »nodes 2 }'],
  ['top', 'stack Twice = «Runner, »Runner'],
  ['top', 'fn f(«a: int, »a: int): int = a'],
  ['top', 'fn «f(): int = 1 fn »f(): int = 2'],
  ['top', 'const «c: int = 1 const »c: int = 2'],
  ['top', 'message «M signal »M'],
  ['top', 'message M(«a: int, »a: bool)'],
  ['top', 'type T = «A | »A'],
  ['machine', 'config { «more: int = 1 } config { »more: int = 2 }'],
  ['machine', 'state { «m: int = 1 } durable { »m: int = 2 }'],
  ['machine', 'phases «A, »A'],
  ['machine', 'routine r(«a: int, »a: int) { n := a }'],
  ['machine', 'timer t(«a: int, »a: int) = 1s on t { n := 0 }'],
  ['machine', 'on Hi(a: «v, b: »v) { n := v }'],
  ['machine', 'on Hi(«a) from »a { n := 1 }'],
  ['machine', '«on Hi { n := 1 } »on Hi { n := 2 }'],
  ['handler', 'n := Point(x: «1, »x: 2, y: 3).x'],
  ['handler', 'n := (Point(1, 2) with { «x: 1, »x: 2 }).x'],
  ['handler', 'n := { «1: 2, »1: 3 }[1]'],
  ['handler', 'n := match Span(1, 2) { Span(«a, »a) => a  _ => 0 }'],
  ['handler', 'n := match k { «1 => 1  »1 => 2  _ => 0 }'],
  ['handler', 'match Some(k) { «Some(1) => n := 1  »Some(1) => n := 2  _ => n := 0 }'],
  ['handler', 'for «a, »a in { 1: 2 } { n := a }'],
  ['handler', 'n := sum(a for «a, »a in { 1: 2 })'],
]

test.each(refused)('an error gives both positions in a %s: %s', (place, marked) => {
  const plain = marked.replace(/[«»]/g, '')
  const { text, diagnostics } = checked({ [place]: plain })
  const start = text.lastIndexOf(plain)
  const lines = text.slice(0, start + marked.indexOf('«')).split('\n')
  const first = `x.mu:${lines.length}:${(lines.at(-1) as string).length + 1}`
  const second = start + marked.indexOf('»') - 1
  const errors = diagnostics.filter(one => one.severity === 'error' && one.span.start === second)
  expect(errors.map(one => one.hint)).toContainEqual(expect.stringMatching(new RegExp(`at ${first}$`)))
})

test.each(['abs(1, 2)', 'sum([1], [2])', 'size(toSet([1], [2]))', 'first([1], 2) ?? 0'])(
  'a surplus argument is an error: %s',
  call => {
    expect(checked({ handler: `n := ${call}` }).diagnostics).toMatchObject([{ code: 'MU037', severity: 'error' }])
  },
)

test.each([
  ['a field of a case without fields', { top: 'type Lamp = On | Off  fn f(l: Lamp): bool = l is On(7)' }, 'MU038'],
  [
    'a timer without its argument',
    { machine: 'timer t(i: int) = 1s on t { arm t(1) }', handler: 'if armed(t) { n := 1 }' },
    'MU037',
  ],
  ['a group that `alive` would hide', { model: 'nodes alive: 1 of Running' }, 'MU021'],
])('%s is an error', (_, text, code) => {
  expect(checked(text).diagnostics.filter(one => one.severity === 'error')).toMatchObject([{ code }])
})

describe('what is given twice adds up', () => {
  const go = (at: string) => `Go(k in { 1 }, j in { 2 }) at ${at}`

  test('`operator` lines, each with its own budget, until a derived model replaces them', () => {
    const world = `operator ${go('left')} <= 1 operator Halt } world { operator ${go('right')} <= 2`
    const budgets = (top: string) =>
      checked({ world, top }).model.world.operators.map(one => `${one.signal.name} ${one.most}`)
    expect(budgets('')).toEqual(['Go 1', 'Go 2', 'Halt Infinity'])
    expect(budgets(`model More of Base { world { operator ${go('1')} <= 3 } }`)).toEqual(['Go 3', 'Halt Infinity'])
  })

  test('`initially` lines of two `world` blocks', () => {
    const { model } = checked({ world: `initially ${go('left')} } world { initially ${go('right')}` })
    expect(model.world.initially).toHaveLength(2)
  })

  test('properties and bounds with one name, with a warning that gives both positions', () => {
    const twice = 'always p: 1.n < 1 always p: 2.n < 1 within b: 1.n < 5 within b: 2.n < 5'
    const { model, diagnostics } = checked({ model: twice, top: 'model More of Base {}' })
    expect([...model.properties, ...model.bounds].map(one => one.name)).toEqual(['p_1', 'p', 'b_1', 'b'])
    expect(diagnostics.filter(one => one.code === 'MU084').map(one => `${one.span.column} ${one.message}`)).toEqual([
      '14 `p` is declared again at x.mu:17:32',
      '50 `b` is declared again at x.mu:17:68',
    ])
  })

  test("monitors' properties, which only a derived model overrides", () => {
    const texts = (text: Text) => checked(text).model.properties.map(one => one.text)
    expect(texts({ model: 'monitors One monitors Two always low: 1.n < 3' })).toEqual(['a < 1', 'b < 2', '1.n < 3'])
    expect(texts({ model: 'always low: 1.n < 3', top: 'model More of Base { monitors One }' })).toHaveLength(2)
    expect(texts({ model: 'monitors One', top: 'model More of Base { always low: true }' })).toEqual(['true'])
  })

  test('an exact repetition, and a range that uses the name which it hides', () => {
    const { diagnostics } = checked({
      world: 'crashes <= 1 crashes <= 1',
      model: 'always p: forall a in [[1.n]], a in a: a < 1 expect violated p expect violated p',
    })
    expect(diagnostics.filter(one => one.severity === 'error')).toEqual([])
  })
})
