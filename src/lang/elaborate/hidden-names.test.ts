import { expect, test } from 'vitest'
import { check } from '../check.ts'

interface Text {
  readonly top?: string
  readonly worker?: string
  readonly boss?: string
  readonly group?: string
  readonly model?: string
}

function errorsOf({ top = '', worker = '', boss = '', group = 'workers', model = '' }: Text): string[] {
  const text = `signal Go
    ${top}
    machine Worker {
      config { pace: int = 1 }
      state { n: int = 0, next: Node = 1 }
      on Go { n := config.pace }
      ${worker}
    }
    machine Boss { ${boss} }
    stack Workers = Worker
    stack Bosses = Worker, Boss
    model Pool {
      nodes ${group}: 1 of Workers
      nodes bosses: 1 of Bosses
      world { operator Go at any node }
      ${model}
    }`
  const { diagnostics } = check([{ module: 'x', file: 'x.mu', text }])
  return diagnostics.filter(one => one.severity === 'error').map(one => `${one.code} ${one.message}`)
}

const members = [
  ['paused', 'bool', 'false'],
  ['up', 'bool', 'false'],
  ['id', 'Node', '1'],
].flatMap(([name, type, value]) => [
  { name, value, declared: `state { ${name}: ${type} = ${value} }` },
  { name, value, declared: `fn ${name}(): ${type} = ${value}` },
])

test.each(members)('`$declared` is not hidden by the built-in of a node', ({ name, value, declared }) => {
  const ambiguous = [expect.stringMatching(`^MU025 \`${name}\``)]
  const always = (condition: string): string => `always p: ${condition}.${name} == ${value}`
  for (const node of ['forall n in nodes: n', 'forall n in workers: n', '1', '1.next'])
    expect(errorsOf({ worker: declared, model: always(node) }), node).toEqual(ambiguous)
  expect(errorsOf({ worker: declared, top: `fn f(w: Worker): bool = w.${name} == ${value}` })).toEqual(ambiguous)
  expect(errorsOf({ boss: declared, model: always('forall n in alive: n') })).toEqual(ambiguous)
  expect(errorsOf({ boss: declared, model: always('forall n in workers: n') })).toEqual([])
  expect(errorsOf({ worker: declared, model: always('1.Worker') })).toEqual([])
})

test('a variable that is renamed with its serialised name frees the built-in', () => {
  expect(
    errorsOf({ worker: 'state { held as "paused": bool = false }', model: 'always p: 1.paused or 1.held' }),
  ).toEqual([])
})

test.each<[string, Text]>([
  ['healed', { group: 'healed', model: 'always p: healed' }],
  ['nodes', { top: 'const nodes: set<Node> = {}', model: 'always p: forall n in nodes: n.n > 0' }],
  ['self', { top: 'const self: Node = 2', worker: 'fn f(): Node = self' }],
  ['phase', { top: 'const phase: int = 2', worker: 'phases A, B  fn f(): bool = phase == phase' }],
  ['config', { top: 'type C = { pace: int }  const config: C = C(pace: 2)' }],
  ['sum', { top: 'fn sum(xs: list<int>): int = 0  fn f(): int = sum(x for x in [1])' }],
  ['max', { worker: 'fn max(xs: list<int>): int = 0  fn f(): int = max(x for x in [1])' }],
  ['armed', { top: 'fn armed(t: int): bool = t > 0', worker: 'timer t = 1s  on t {}  fn f(t: int): bool = armed(t)' }],
  ['heal', { boss: 'timer heal = 1s  on heal {}', model: 'fair weak heal' }],
  ['any', { boss: 'timer any = 1s  ignore any because "it is idle"' }],
  ['Node', { top: 'type Node = int' }],
  ['None', { top: 'type Mode = None | All  fn f(): Mode? = None' }],
  ['Some', { top: 'type Amount = Some(int) | All  fn f(): bool = Some(1) == Some(1)' }],
])('the built-in `%s` hides no declaration', (name, text) => {
  expect(errorsOf(text)).toContainEqual(expect.stringMatching(`^MU025 \`${name}\``))
})

test.each<Text>([
  { top: 'fn max(a: int, b: int): int = a + b  fn f(): int = max(x for x in [1]) + max(1, 2)' },
  { top: 'fn armed(x: int): int = x', worker: 'timer t = 1s  on t { if armed(t) { n := armed(1) } }' },
  { top: 'type Mode = None | All  fn f(): int? = None' },
  { boss: 'timer heal = 1s  on heal {}', model: 'fair weak timers' },
])('a name that has only one meaning where it stands is accepted: %j', text => {
  expect(errorsOf(text)).toEqual([])
})

test.each<Text>([
  { model: 'always breach: true' },
  { model: 'sometimes unhandled: true' },
  { top: 'monitor Watch { on Go at node { assert breach: true } }' },
  { top: 'monitor Watch { on Go at node { assert deadlock: true } }', model: 'monitors Watch  no deadlock' },
])("a property cannot have the name of one of the checker's own findings: %j", text => {
  expect(errorsOf(text)).toEqual([expect.stringMatching(/^MU021 /)])
})
