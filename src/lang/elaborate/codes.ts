import type { CodeText } from '../code-text.ts'

const lamp = (inside: string) =>
  `signal Press\nsignal Lit(on: bool)\nmessage Hello(n: int)\nmachine Lamp {\n  phases Dark, Bright\n  state {\n    count: int = 0\n  }\n  timer out = 1s\n${inside}\n}`
const rest = '  on out {\n    become Dark\n  }'
const on = (body: string) =>
  lamp(`  on Press {\n    become Bright\n    arm out\n    count := count + 1\n    ${body}\n  }\n${rest}`)

/** MU020 to MU069: diagnostics of the type checker. */
export const meaningCodes: Readonly<Record<string, CodeText>> = {
  MU020: {
    title: 'unknown name',
    explanation:
      'A name is a local, a parameter, a field of the machine, a constant, `self`, `phase`, or (in a property) `nodes`, `alive`, a group.',
    wrong: 'fn f(n: int): int = m',
    right: 'fn f(n: int): int = n',
  },
  MU021: {
    title: 'declared twice',
    explanation:
      'Names must be unique in a module, in a machine, among the fields of a record and among the cases of an enum.',
    wrong: 'type A = { x: int }\ntype A = { y: int }',
    right: 'type A = { x: int }\ntype B = { y: int }',
  },
  MU022: {
    title: 'unresolved reference',
    explanation: 'The named module, stack, machine, model or property does not exist.',
    wrong: 'use nowhere: Thing',
    right: 'type Thing = { x: int }',
  },
  MU023: {
    title: 'circular module dependency',
    explanation: 'Modules must not use each other, directly or indirectly. Move what both need to a third.',
    wrong: 'use x: Thing\ntype Thing = { x: int }',
    right: 'type Thing = { x: int }',
  },
  MU024: {
    title: 'not a type',
    explanation:
      'Types are bool, int, text, duration, float32, Node, ranges such as 0..7, set<T>, list<T>, map<K, V>, T?, and what is declared. A record needs a name; an option of an option is ambiguous.',
    wrong: 'fn f(n: number): int = 1',
    right: 'fn f(n: int): int = n',
  },
  MU025: {
    title: 'ambiguous name',
    explanation:
      'The same case in two enums, the same field in two machines of a node, or a declaration with a built-in name such as `up` or `paused`: qualify the name, or rename the declaration.',
    wrong: 'type A = Off | On\ntype B = Off | Dim\nfn f(x: int): bool = Off == Off',
    right: 'type A = Off | On\ntype B = Off | Dim\nfn f(x: A): bool = x == Off',
  },
  MU030: {
    title: 'type mismatch',
    explanation:
      'The expression does not have the expected type. An option is not its value: use `match`, `??`, or `Some(…)`.',
    wrong: 'fn f(n: int): bool = n',
    right: 'fn f(n: int): bool = n > 0',
  },
  MU031: {
    title: 'operator not defined for this type',
    explanation:
      'Ints have + - * div mod, sets + - &, lists +, maps + - &, durations + - and * div with ints; ints, durations, texts and nodes have an order.',
    wrong: 'fn f(n: int): int = n / 2',
    right: 'fn f(n: int): int = n div 2',
  },
  MU032: {
    title: 'not a record or collection',
    explanation: '`.name` applies to records, `[key]` to maps and lists; `for` iterates over sets, lists and maps.',
    wrong: 'fn f(n: int): int = n.x',
    right: 'type P = { x: int }\nfn f(p: P): int = p.x',
  },
  MU033: {
    title: 'no such field',
    explanation: 'The record, message, configuration or node does not have a field of this name.',
    wrong: 'type P = { x: int }\nfn f(p: P): int = p.y',
    right: 'type P = { x: int }\nfn f(p: P): int = p.x',
  },
  MU034: {
    title: 'cannot infer the type',
    explanation: '`{}`, `[]` and `None` take their type from the context, which gives none here.',
    wrong: 'fn f(n: int): int {\n  let s = {}\n  return n + size(s)\n}',
    right: 'fn f(n: int): int {\n  let s: set<int> = {}\n  return n + size(s)\n}',
  },
  MU035: {
    title: '`by` on a set',
    explanation: 'A set is always iterated in canonical order; `by` sorts lists.',
    wrong: 'fn f(s: set<int>): set<int> = { n for n in s by -n }',
    right: 'fn f(s: set<int>): list<int> = [n for n in s by -n]',
  },
  MU036: {
    title: 'too many names',
    explanation: 'Iterating over a set or a list binds one value; over a map, a key and a value.',
    wrong: 'fn f(s: set<int>): list<int> = [a for a, b in s]',
    right: 'fn f(s: map<int, int>): list<int> = [a + b for a, b in s]',
  },
  MU037: {
    title: 'wrong arguments',
    explanation: 'Every field is given once, by position or by name, unless its record gives it a literal as default.',
    wrong: 'type P = { x: int, y: int }\nfn f(n: int): P = P(x: n)',
    right: 'type P = { x: int, y: int }\nfn f(n: int): P = P(x: n, y: n)',
  },
  MU038: {
    title: 'a pattern that never matches',
    explanation: 'A pattern is a case of the enum that is matched, `Some(…)` or `None`, a value, or a name.',
    wrong: 'fn f(n: int?): int = match n {\n  Nothing => 0\n  Some(m) => m\n}',
    right: 'fn f(n: int?): int = match n {\n  None => 0\n  Some(m) => m\n}',
  },
  MU039: {
    title: 'routine used as a value, or function used as a statement',
    explanation:
      'Effects keep their order: the call of a routine is a statement, or the whole right side of one. A function only returns a value.',
    wrong: on('let n = 1 + again()').replace(
      '  on out',
      '  routine again(): int {\n    count := count + 1\n    return 1\n  }\n  on out',
    ),
    right: on('let n = again()\n    count := n').replace(
      '  on out',
      '  routine again(): int {\n    count := count + 1\n    return 1\n  }\n  on out',
    ),
  },
  MU040: {
    title: 'non-exhaustive match',
    explanation: 'Every value needs an arm; `_ => …` matches the rest.',
    wrong: 'type A = Off | On\nfn f(a: A): int = match a {\n  Off => 0\n}',
    right: 'type A = Off | On\nfn f(a: A): int = match a {\n  Off => 0\n  On => 1\n}',
  },
  MU041: {
    title: 'unreachable match arm',
    explanation: 'Arms are tried in order; earlier arms cover every value that this one matches.',
    wrong: 'type A = Off | On\nfn f(a: A): int = match a {\n  _ => 0\n  Off => 1\n}',
    right: 'type A = Off | On\nfn f(a: A): int = match a {\n  Off => 1\n  _ => 0\n}',
  },
  MU042: {
    title: 'effect not allowed here',
    explanation:
      'Functions are pure; machines have guards, and monitors assert. A routine with a result exits only through `return`.',
    wrong: 'signal S\nfn f(n: int): int {\n  emit S\n  return n\n}',
    right: 'fn f(n: int): int {\n  return n\n}',
  },
  MU043: {
    title: 'missing or unexpected return value',
    explanation: 'A function or routine with a result type must return a value; one without must not.',
    wrong: 'fn f(n: int): int {\n  let m = n\n}',
    right: 'fn f(n: int): int {\n  let m = n\n  return m\n}',
  },
  MU044: {
    title: 'wrong operand of `send` or `emit`',
    explanation: '`send` takes a message, `emit` a signal.',
    wrong: on('emit Hello(n: 1)'),
    right: on('emit Lit(on: true)'),
  },
  MU045: {
    title: 'no such phase',
    explanation: 'A machine has only the phases that it declares.',
    wrong: on('become Dim'),
    right: on('become Dark'),
  },
  MU046: {
    title: 'not assignable',
    explanation: 'State fields and `var`s can be assigned; `let`s, parameters and configuration cannot.',
    wrong: on('let n = 1\n    n := 2'),
    right: on('var n = 1\n    n := 2\n    count := n'),
  },
  MU047: {
    title: 'not allowed in a monitor',
    explanation:
      'A monitor observes signals and keeps history; it has no phases, timers, configuration or durable state.',
    wrong: 'signal S\nmonitor M {\n  phases A, B\n  on S at node {\n    become B\n  }\n}',
    right: 'signal S\nmonitor M {\n  state {\n    n: int = 0\n  }\n  on S at node { n := n + 1 }\n}',
  },
  MU048: {
    title: 'no initial value',
    explanation:
      'Every state field needs an initial value, and that value is computed from the configuration alone: there is no state yet.',
    wrong: 'signal S\nmachine M {\n  state {\n    n: int\n  }\n  on S { n := n + 1 }\n}',
    right: 'signal S\nmachine M {\n  state {\n    n: int = 0\n  }\n  on S { n := n + 1 }\n}',
  },
  MU049: {
    title: 'not an input',
    explanation:
      'A machine handles messages, signals, its timers and `start`; a monitor observes signals and `crash`, `at node`.',
    wrong: on('').replace('on out {', 'on never {'),
    right: on(''),
  },
  MU050: {
    title: 'never used',
    explanation: 'A warning: nothing refers to it, so either it can be removed, or something is missing.',
    wrong: on('let n = 1'),
    right: on('let n = 1\n    count := n'),
  },
  MU051: {
    title: 'handled twice',
    explanation: 'For each phase and input there is one handler; there is no fall-through.',
    wrong: lamp(`  on Press { count := count + 1 }\n  on Press in Dark { arm out }\n${rest}`),
    right: lamp(
      `  on Press in Bright { count := count + 1 }\n  on Press in Dark {\n    become Bright\n    arm out\n  }\n${rest}`,
    ),
  },
  MU052: {
    title: 'not handled',
    explanation:
      'An input that is handled in one phase must be handled, or ignored with a reason, in every phase. Every timer needs a handler.',
    wrong: lamp(`  on Press in Dark {\n    become Bright\n    arm out\n    count := count + 1\n  }\n${rest}`),
    right: lamp(
      `  on Press in Dark {\n    become Bright\n    arm out\n    count := count + 1\n  }\n  ignore Press in Bright because "it shines"\n${rest}`,
    ),
  },
  MU053: {
    title: 'never written',
    explanation: 'A warning: a field that always keeps its initial value is a constant, or a write is missing.',
    wrong: lamp(`  on Press {\n    become Bright\n    arm out\n  }\n${rest}`),
    right: on(''),
  },
  MU054: {
    title: 'recursive routine',
    explanation:
      'Every step terminates: routines do not recurse, directly or through others. Functions may, to a depth of 1,000.',
    wrong: on('again()').replace('  on out', '  routine again() { again() }\n  on out'),
    right: on('again()').replace('  on out', '  routine again() { count := 0 }\n  on out'),
  },
  MU055: {
    title: 'incomplete model',
    explanation:
      'A model needs nodes, the required configuration of each machine, and the values that its operator may choose.',
    wrong: `${on('').replace('state {', 'config {\n    most: int\n  }\n  state {').replace('count + 1', 'count + config.most')}\nstack L = Lamp\nmodel M {\n  nodes 1 of L\n}`,
    right: `${on('').replace('state {', 'config {\n    most: int\n  }\n  state {').replace('count + 1', 'count + config.most')}\nstack L = Lamp\nmodel M {\n  nodes 1 of L { most: 1 }\n}`,
  },
  MU056: {
    title: 'invalid signals for `views`',
    explanation:
      '`views A, B, C` takes A(ring: { rep: Node, seq: int }, members: set<Node>), B(payload: T) and C(payload: T, from: Node).',
    wrong: `${on('')}\nstack L = Lamp\nmodel M {\n  nodes 1 of L\n  world { views Press, Lit, Lit }\n}`,
    right: `${on('')}\nstack L = Lamp\nmodel M {\n  nodes 1 of L\n}`,
  },
  MU058: {
    title: 'not a kind of action',
    explanation:
      'Fairness is stated for kinds of actions: `deliver`, `timers`, `operators`, `restarts` and `heal`; or by name for one message, `operator` signal or timer. Each message to a node, each timer, each operator at a node, each node is an action of its own.',
    wrong: `${on('')}\nstack L = Lamp\nmodel M {\n  nodes 1 of L\n  fair weak delivery\n}`,
    right: `${on('')}\nstack L = Lamp\nmodel M {\n  nodes 1 of L\n  fair weak deliver\n}`,
  },
  MU059: {
    title: 'choice not allowed here',
    explanation:
      '`oneOf(xs)` is the whole right side of `let`, `var`, `:=` or `return` in a handler or routine of a machine. It may not run when a node starts, in a signal of `initially`, or in a world of views.',
    wrong: 'signal S\nmachine Dice {\n  state { n: int = 0 }\n  on S { n := 1 + oneOf({ 1, 2 }) }\n}',
    right:
      'signal S\nmachine Dice {\n  state { n: int = 0 }\n  on S {\n    let eyes = oneOf({ 1, 2 })\n    n := 1 + eyes\n  }\n}',
  },
  MU060: {
    title: 'not supported yet',
    explanation: 'The syntax is reserved, but the model checker does not support it.',
    wrong: 'epoch Term',
    right: 'type Term = { n: int }',
  },
}
