import { describe, expect, test } from 'vitest'
import { check } from '../check.ts'

const spec = ({ file = '', machine = '', body = '', model = '', world = '' }) => `message Vote(term: int)
signal Go
${file}
machine Peer {
  config { peers: set<Node> }
  phases Idle, Leader
  state { count: int = 0  votes: set<Node> = {}  log: list<int> = []  boss: Node? = None  ok: bool = true }
  timer retry = 1s
  ignore retry, Go
  ${machine}
  on Vote(term) from peer {
    ${body}
  }
}
stack Peers = Peer
model Three {
  nodes 3 of Peers { peers: nodes }
  world {
    ${world}
  }
  ${model}
}`

/** By where it stands: what somebody writes, and a part of the hint that the first error has. */
const stumbles = {
  body: String.raw`
    when ok && count > 0                      ⇒ and
    when ok || count > 0                      ⇒ or
    when !ok                                  ⇒ not
    when ok /\ ok                             ⇒ and
    when ok \/ ok                             ⇒ or
    when peer \in votes                       ⇒ not in
    when ok => count > 0                      ⇒ implies
    when count === 1                          ⇒ no third
    when count /= 1                           ⇒ !=
    when count = 1                            ⇒ compares
    count == 1                                ⇒ :=
    count := choose v in log                  ⇒ oneOf
    count := CHOOSE v in log: true            ⇒ oneOf
    count' \in {1, 2}                         ⇒ oneOf
    \E v \in {1, 2} : count' = v              ⇒ oneOf
    with (v \in {1, 2}) { count := v }        ⇒ oneOf
    either { count := 1 } or { count := 2 }   ⇒ oneOf
    if :: count = 1 :: count = 2 fi           ⇒ oneOf
    select(count : 1 .. 3)                    ⇒ oneOf
    nondet v = log.oneOf()                    ⇒ oneOf
    count := random(log)                      ⇒ oneOf
    count := 1 + oneOf(log)                   ⇒ whole right side
    count' = count + 1                        ⇒ x := …
    count += 1                                ⇒ x := x + 1
    count++                                   ⇒ x := x + 1
    if ok then count := 1                     ⇒ as a statement
    if (ok) return                            ⇒ as a statement
    if ok:                                    ⇒ braces
    if ok { } elif ok { }                     ⇒ else if
    if let Some(b) = boss { }                 ⇒ match
    count := if ok { 1 } else { 2 }           ⇒ as a value
    count := if (ok) 1 else 2                 ⇒ as a value
    count := if ok then 1                     ⇒ as a value
    count := ok ? 1 : 2                       ⇒ as a value
    count := 1 if ok else 2                   ⇒ as a value
    count := max(1 2)                         ⇒ comma is missing
    log := [1, 2,]                            ⇒ remove the comma
    log := [x for x in log if x > 0]          ⇒ where
    log := log[0..1]                          ⇒ take(l, n)
    when ok and boss is Some(b)               ⇒ put it first
    log := log[1:]                            ⇒ drop(l, n)
    log := Append(log, 1)                     ⇒ append(xs, x)
    votes.add(peer)                           ⇒ xs + { x }
    votes := votes + peer                     ⇒ { x }
    when votes.forall(v => v > self)          ⇒ forall x in xs
    count := log.length                       ⇒ size(xs)
    count := len(log)                         ⇒ size(xs)
    self.count := 1                           ⇒ without a prefix
    when this.ok                              ⇒ without a prefix
    when boss is not None                     ⇒ != None
    when boss                                 ⇒ != None
    boss := nil                               ⇒ None
    ok := True                                ⇒ true
    const next = 1                            ⇒ let x
    let mut next = 1                          ⇒ var x
    next := 1                                 ⇒ let next
    let pair = (1, 2)                         ⇒ no tuples
    for _, v := range votes { }               ⇒ for x in xs
    for (const v of votes) { }                ⇒ for x in xs
    for v in votes { continue }               ⇒ break
    when ok { count := 1 }                    ⇒ no body
    count + 1                                 ⇒ return
    ok := if count = 1 then ok else false     ⇒ compares
    ok := forall a b in votes: a == b         ⇒ comma is missing
    while ok { }                              ⇒ limit
    switch (count) { }                        ⇒ match
    match boss { None => {}, _ => {} }        ⇒ nothing between
    phase := Leader                           ⇒ become
    become Role::Leader                       ⇒ without its type
    send Vote { term: 1 } to peer             ⇒ go in parentheses
    send Vote(term=1) to peer                 ⇒ colon
    send(peer, Vote(1))                       ⇒ to peer
    send Vote(1)                              ⇒ to peer
    send Vote(1) to peers                     ⇒ config.peers
    emit Go()                                 ⇒ omit the parentheses
    arm retry for 500                         ⇒ unit
    /* later */                               ⇒ //
    sned Vote(1) to peer                      ⇒ send
    when ok adn ok                            ⇒ and
    count := szie(log)                        ⇒ size
    when armed(retyr)                         ⇒ retry`,
  machine: `
    var x: int                                ⇒ state {
    state { x = 0 }                           ⇒ colon
    state { x: Set<Node> = {} }               ⇒ set<T>
    state { x: []int }                        ⇒ list<T>
    state { x: Node -> int }                  ⇒ map<K, V>
    state { x: u64 = 0 }                      ⇒ int
    fn f() -> int { return 1 }                ⇒ colon
    fn f() { count := 1 }                     ⇒ routine
    action step = all { }                     ⇒ on Message
    on init { }                               ⇒ on start
    on start when ok { }                      ⇒ in the body
    on start {                                ⇒ not closed
    durabel { }                               ⇒ durable
    phases Up Down                            ⇒ comma is missing`,
  file: `
    import { A } from "a"                     ⇒ use module
    enum Role { A, B }                        ⇒ type Role
    type Job struct { id int }                ⇒ type Point
    message Ack(a: int b: int)                ⇒ comma is missing
    message Ack { a: int }                    ⇒ go in parentheses
    message ack                               ⇒ Ack
    const N = 3                               ⇒ const n: int
    chan data = [2] of { int }                ⇒ links fifo, lossy
    fair process (p = 1) { }                  ⇒ fair weak Step
    def f(x):                                 ⇒ fn name
    mesage Ack                                ⇒ message
    model M { nodes 1 of Peer }               ⇒ stack PeerNode
    scenario "a" on Three { run Goo at 1 }    ⇒ Go
    scenario "a" on Three { lose Vot to 1 }   ⇒ Vote
    scenario "a" on Three { fire rety at 1 }  ⇒ retry`,
  model: String.raw`
    fn ready(): bool = true                   ⇒ outside the model
    invariant safe: 1.ok                      ⇒ always name
    always forall n in nodes: n.ok            ⇒ needs a name
    always Safe: 1.ok                         ⇒ lower case
    always safe: \A n \in nodes: n.ok         ⇒ forall x in xs
    always safe: 1.ok => 2.ok                 ⇒ implies
    always safe: 1.count == 1 => 2.ok         ⇒ implies
    always safe: count < 3                    ⇒ n.count
    always safe: 1.phase == Leeder            ⇒ Leader
    always safe: no n in nodes: n in 1.votes  ⇒ n.id
    always safe: 1.ok ~> 2.ok                 ⇒ leadsTo
    leadsTo x: forall n in nodes: n.ok ~> n.up ⇒ leadsTo x for n in nodes:
    leadsto x: 1.ok ~> 2.ok                   ⇒ leadsTo
    WF_vars(Go)                               ⇒ fair weak Step
    SF_vars(Vote)                             ⇒ fair strong Step
    fair Go                                   ⇒ fair weak Step
    weak fairness Go                          ⇒ fair weak Step
    fair weak Go                              ⇒ operator Go
    fair weak rety                            ⇒ retry
    links soup                                ⇒ world {
    expect hold                               ⇒ holds`,
  world: `
    crashes 1                                 ⇒ <= 1
    crashes <= 1, restarts                    ⇒ remove this comma
    links datagram lossy                      ⇒ comma is missing
    links stream, lossy                       ⇒ links fifo, lossy
    links lossy fifo                          ⇒ links fifo, lossy
    links datagram, fifo, lossy               ⇒ links fifo, lossy
    links datagarm                            ⇒ datagram
    partition <= 1                            ⇒ partitions
    operator Vote                             ⇒ signal`,
}

test('the phases of a node can be listed in a property', () => {
  const text = spec({ world: 'links soup', model: 'always calm: forall n in nodes: n.phase in { Idle, Leader }' })
  expect(check([{ module: 'x', file: 'x.mu', text }]).diagnostics.filter(one => one.severity === 'error')).toEqual([])
})

describe.each(Object.entries(stumbles))('in the %s', (place, rows) => {
  const pairs = rows
    .trim()
    .split('\n')
    .map(row => row.split('⇒').map(part => part.trim()))
  test.each(pairs)('%s is answered with %s', (written, hint) => {
    const { diagnostics } = check([{ module: 'x', file: 'x.mu', text: spec({ [place]: written }) }])
    expect(diagnostics.find(one => one.severity === 'error')?.hint ?? '').toContain(hint)
  })
})
