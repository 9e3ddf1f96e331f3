/** Builds a lookup from the names of other languages to hints with their equivalents in this one. */
function table(rows: Readonly<Record<string, string>>): (name: string) => string | undefined {
  const hints = new Map(Object.entries(rows).flatMap(([names, hint]) => names.split(' ').map(name => [name, hint])))
  return name => hints.get(name.toLowerCase().replaceAll('_', ''))
}

export const choice =
  'a choice is the whole right side of a statement in a handler or routine: `let x = oneOf({ a, b })`, `x := oneOf([1 .. 3])`'

export const foreignType = table({
  'number integer nat long uint usize u8 u16 u32 u64 i32 i64 int32 int64 uint32 uint64':
    'write `int`, or a range such as `0..7`',
  'string str': 'write `text`',
  boolean: 'write `bool`',
  'float double f32 f64 float64': 'write `int`, `duration` or `float32`',
  'nodeid pid address': 'write `Node`',
  'set list map dict array vec seq': 'write `set<T>`, `list<T>` or `map<K, V>`',
  'void unit': 'without a result, write a `routine`',
  'any bytes': 'declare uninterpreted data as `opaque Payload`',
})

export const foreignValue = table({
  'null nil undefined none': 'write `None`',
  'true false': 'write `true` and `false`',
  'this state': 'a machine refers to its own fields without a prefix: `count`; its node is `self`',
  'me myself': 'this node is `self`',
  'sender from src': 'name the sender in the head of the handler: `on Ping from sender`',
  'msg message': 'name the message in the head of the handler: `on Ping as msg`',
  'nodes peers all others': 'a machine knows other nodes by its configuration: `config { peers: set<Node> }`',
})

/** Functions, methods and properties. */
export const foreignFunction = table({
  'len length size count cardinality': 'write `size(xs)`',
  isempty: 'write `size(xs) == 0`',
  'has contains includes containskey in': 'write `x in xs`',
  'add insert': 'values are immutable: write `xs := xs + { x }`, or `m[key] := value`',
  'push append pushback': 'values are immutable: write `xs := append(xs, x)`',
  'remove delete discard exclude': 'values are immutable: write `xs := xs - { x }`',
  clear: 'write `xs := {}`, or `xs := []`',
  'pop shift popleft popfront head tail': 'write `xs[0]` or `first(xs)`, and `drop(xs, 1)` for the rest',
  'union concat extend': 'write `a + b`',
  'intersect intersection': 'write `a & b`',
  'subseteq issubset': 'write `a subset b`',
  'set map list put dict make':
    'write `{ a, b }`, `[a, b]`, `{ key: value }`, `[f(x) for x in xs]` or `m[key] := value`',
  'filter iter': 'write `{ x for x in xs where … }`',
  select: `to filter, write \`{ x for x in xs where … }\`; ${choice}`,
  'all every forall': 'write `forall x in xs: …`',
  'any some exists': 'write `exists x in xs: …`',
  'sort sorted': 'write `[x for x in xs by x]`',
  'foreach items entries': 'write `for x in xs { … }`, or `for key, value in m { … }`',
  range: 'write `0 .. n - 1`',
  domain: 'write `keys(m)`',
  'get getorelse': 'write `get(m, key) ?? otherwise`',
  'unwrap unwrapor': 'write `x ?? otherwise`, or use `match`',
  'issome isnone': 'write `x != None` or `x == None`',
  'clone copy': 'values are immutable, so nothing needs a copy',
  'send broadcast reply': 'write `send Message(…) to peer`, or to a set of nodes',
  'now sleep settimeout setinterval': 'a machine has no clock: declare `timer t = 1s`, then `arm t`',
  'random rand oneof choose pick nondet randomelement': choice,
  'print println log': 'a machine produces output with `emit Signal(…)`',
})
