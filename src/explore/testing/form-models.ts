import type { Random } from '../../core/random.ts'

/** Random models that use one form of expression in a property, a bound, a monitor and a handler. */

/** The types of expressions. `<type>` in a template stands for a random expression of that type. */
type Sort = keyof typeof templates

/** `@` is the owner of the fields: `n.` in properties and bounds, and nothing in machines and monitors. */
const leaves = {
  bool: ['@count > 0', '<node> in @seen'],
  int: ['@count', 'size(@seen)', '1'],
  float: ['float32(@count)', '0.5'],
  node: ['ME', '(first(@order) ?? ME)'],
  maybe: ['first(@order)', 'last(@order)'],
  set: ['@seen', 'keys(@tally)'],
  list: ['@order', '[ME]'],
  ints: ['[@count, 1]', '[size(@seen)]'],
  map: ['@tally'],
  mark: ['Mark(who: <node>, count: <int>)'],
  vote: ['(if @count > 1 then Blank else For(<node>))'],
} as const

const templates = {
  bool: [
    ...['<bool> and <bool>', '<bool> or not <bool>', '<bool> implies <bool>', '<node> != <node>'],
    ...['<int> < <int> or <int> >= 2', '<int> <= <int> and <int> > 0'],
    ...['<node> < <node>', '<node> <= <node>', '<node> > <node>', '<node> >= <node>', '<node> == 2', '<node> == boss'],
    ...['<node> not in <set>', '<node> in <list>', '<node> not in <list>', '<node> in <map>', '<node> not in <map>'],
    ...['<set> subset <set>', '<set> meets <set>', '<maybe> is Some(_)', '<maybe> is Some(1)', '<vote> is For(3)'],
    ...['<maybe> == None', 'forall a in <set>: a != <node>', 'no k, v in <map>: k == <node> and v > 1'],
    ...['exists a in <set> + { ME }: a == ME or @tally[a] > 5', 'foreign(<int>)', 'noteLast(<map>)'],
  ],
  int: [
    ...['<int> + <int> - limit2', '-<int> * <int>', '<int> div 2 + <int> mod 2', 'abs(<int>)', 'rounded(<float>)'],
    ...['min(<ints>) + max(<ints>) + sum(<ints>)', 'min(<int>, <int>) + max(<int>, <int>)', '<mark>.count'],
    ...['get(<map>, <node>) ?? 0', 'sum(values(<map>))', 'sum(v for k, v in <map> where k != <node>)'],
    ...['match <vote> { Blank => 0  For(a) where a == <node> => 1  _ => 2 }', 'match <node> { 1 => 0  _ => 1 }'],
    'match 1 { 0 => 0  _ where <node> < <node> => 1  _ => 2 }',
  ],
  float: ['<float> + <float> - <float>', '<float> * <float> / 2.0'],
  node: [
    ...['min(<set> + { ME })', 'max(<set> + { ME })', 'min(<node>, <node>)', 'max(<node>, <node>)'],
    ...['(<mark> with { who: <node> }).who', 'append(<list>, ME)[0]', 'anyOf(<set>, ME)'],
  ],
  maybe: ['Some(<node>)', 'first(<set> + { ME })', 'last(<set> + { ME })'],
  set: ['<set> + { <node> }', '<set> - <set>', '<set> & <set>', 'toSet(<list>)', '{ a for a in <set> where a != ME }'],
  list: [
    ...['<list> + <list>', 'toList(<set> + { ME })', 'reverse(<list>)', 'take(<list>, 1) + drop(<list>, 1)'],
    ...['before(<list>, <node>)', '[a for a in <set> + { ME }]', '[a for a in <list> + [ME] by a]'],
  ],
  ints: ['[0 .. <int>]', 'indices(<list>)', 'values(<map> + { ME: 7 })', '[i for i in <ints> by -i]'],
  map: [
    ...['<map> + { <node>: <int> }', '<map> - <set>', '<map> & <set>', '{ a: <int> for a in <set> }'],
    '{ ME: (if a == ME then 1 else 2) for a in <set> + { ME } }',
  ],
  mark: [],
  vote: [],
} as const

/** Conditions that only properties and bounds can state. */
const ofModels = [
  ...[
    '[m.count for m in nodes] != [1, 0, 0]',
    '[m.count for m in alive][0] == 0',
    'nodes[0].count == 0',
    '1.count == 0',
  ],
  ...['first(nodes) == Some(n)', 'take(nodes, 1) != [n]', 'sum(m.count for m in nodes) < 2', 'isFirst(nodes, n)'],
  ...['{ 0: m.count for m in nodes }[0] == 0', 'size({ m.id: m.count for m in nodes }) > n.count', 'n in alive'],
  ...['connected(1, 2)', 'exists m in nodes: m != n and connected(m, n)', 'healed and n.up and not n.paused'],
  ...['n.resting', 'n.id in n.config.peers and n.phase == Idle', 'Watch.count <= n.count', 'size(inFlight(Ping)) < 2'],
]

/** Conditions that only machines can state. */
const ofMachines = ['left(rest) > 0s', 'armed(rest) and phase == Idle and peer in config.peers', 'picked in @seen']

interface Form {
  readonly template: string
  readonly sort: Sort
  readonly only?: 'models' | 'machines'
}

export const forms: readonly Form[] = [
  ...Object.entries(templates).flatMap(([sort, all]) => all.map(template => ({ template, sort: sort as Sort }))),
  ...ofModels.map(template => ({ template, sort: 'bool' as const, only: 'models' as const })),
  ...ofMachines.map(template => ({ template, sort: 'bool' as const, only: 'machines' as const })),
]

function filled(template: string, r: Random): string {
  return template.replace(/<(\w+)>/g, (_, sort: Sort) => `(${filled(r.pick(leaves[sort]), r)})`)
}

/** By type, a condition on an expression `#` that is sensitive to which nodes it contains. */
const probes: Readonly<Record<Sort, string>> = {
  bool: '#',
  int: '(#) > 0',
  float: '(#) > 0.5',
  node: '(#) == ME',
  maybe: '(#) == Some(ME)',
  set: 'ME in (#)',
  list: 'first(#) == Some(ME)',
  ints: '(first(#) ?? 0) > 1',
  map: '(get(#, ME) ?? 0) > 1',
  mark: '(#).who == ME',
  vote: '(#) == For(ME)',
}

export function formModel({ template, sort, only }: Form, r: Random): string {
  const condition = (usable: boolean, owner: string, me: string) =>
    filled(usable ? probes[sort].replace('#', template) : '<bool>', r)
      .replaceAll('@', owner)
      .replaceAll('ME', me)
  const ofModel = () => condition(only !== 'machines', 'n.', 'n.id')
  const state = `state {
    seen: set<Node> = {}
    tally: map<Node, int> = {}
    order: list<Node> = []
    count: int = 0
    flag: bool = false
  }`
  const record = 'seen := seen + { peer }  count := count + 1  tally[peer] := count  order := append(order, peer)'
  const declares = (name: string, text: string) => (template.includes(name) ? text : '')
  return `
type Mark = { who: Node, count: int }
type Vote = Blank | For(Node)
const boss: Node = 1
const limit2: int = 2
signal Go(peer: Node)
signal Went(peer: Node)
message Ping
${declares('foreign', 'extern fn foreign(i: int): bool')}
${declares('isFirst', 'fn isFirst(all: list<Peer>, n: Peer): bool = all[0].id == n.id')}
${declares('anyOf', 'fn anyOf(all: set<Node>, me: Node): Node { var one = me  for a in all { one := a }  return one }')}
${declares('noteLast', 'fn noteLast(m: map<Node, int>): bool { var by2: map<int, int> = {}  for k, v in m { let zero = 0  by2[zero] := v }  return get(by2, 0) == Some(1) }')}
machine Peer {
  config { peers: set<Node> }
  phases Idle, Busy
  ${state}
  timer rest = 1s
  fn resting(): bool = armed(rest) or phase == Busy and count > 0 and self in config.peers
  on Go(peer) {
    ${record}
    ${declares('picked', 'let picked = oneOf(config.peers - { self })')}
    flag := ${condition(only !== 'models', '', 'self')}
    ${declares('inFlight', 'send Ping to peer')}
    ${declares('rest', 'arm rest  become Busy')}
    if peer != self { emit Went(peer) }
  }
  on Ping { flag := false }
  on rest { become Idle }
}
stack Peers = Peer
monitor Watch {
  ${state}
  on Went(peer) at node {
    ${record}
    flag := ${condition(only === undefined, '', 'node')}
  }
}
model Forms {
  nodes 3 of Peers { peers: nodes }
  world {
    links datagram
    operator Go(peer in nodes) at any node <= 2
    ${declares('left(', 'clocks timed, tick 1s')}
    ${/connected|healed/.test(template) ? 'partitions <= 1  faults <= 2' : ''}
  }
  monitors Watch
  always invariant: forall n in nodes: n.count < ${r.between(0, 2)} or (${ofModel()})
  sometimes flagged: Watch.flag and exists n in nodes: n.flag
  within bound: forall n in nodes: n.count < 1 or (${ofModel()}) or n.flag
}`
}
