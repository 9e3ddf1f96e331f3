import type { CodeText } from '../code-text.ts'

const beacon = (world: string, more = '') => `message Beat
signal Gone(peer: Node)
signal Odd(a: int, b: int)
machine Beacon {
  config {
    peers: set<Node>
  }
  timer beat = 1s
  on start { arm beat }
  on beat {
    send Beat to config.peers
    ${more}
    arm beat
  }
  on Beat { ignore "heard" }
  on Gone { ignore "gone" }
  on Odd { ignore "odd" }
}
stack Beacons = Beacon
model Two {
  nodes 2 of Beacons { peers: nodes }
  world {
    ${world}
  }
}`

const counter = (parts: string, more = '') => `signal Add
machine Counter {
  state {
    count: int = 0
  }
  on Add { count := count + 1 }
}
stack Counters = Counter
model Few {
  nodes left: 1 of Counters
  nodes right: 1 of Counters
  ${parts}
}${more}`
const adding = 'world { operator Add at any node <= 2 }'

/** MU070 and above: diagnostics about worlds and models. */
export const worldCodes: Readonly<Record<string, CodeText>> = {
  MU070: {
    title: 'conflicting world clauses',
    explanation:
      'Some clauses exclude each other: delays need timed clocks, a stream breaks instead of losing messages (`links fifo` loses them), in timed worlds timers fire when they expire, members of a view are never paused.',
    wrong: beacon('links stream, lossy <= 1'),
    right: beacon('links stream\n    cuts <= 1'),
  },
  MU071: {
    title: 'invalid signal for `notice`',
    explanation:
      '`notice A` takes A(peer: Node): when a connection breaks, each end receives it with the id of its peer.',
    wrong: beacon('links stream, notice Odd'),
    right: beacon('links stream, notice Gone'),
  },
  MU072: {
    title: 'the remaining time of a timer is not available here',
    explanation:
      '`left(t)` is allowed in handlers and routines, for a timer with a fixed duration, and where time is known: in a running node, and in models with timed clocks.',
    wrong: beacon('links datagram', 'if left(beat) > 0s { ignore "early" }'),
    right: beacon('links datagram\n    clocks timed, tick 1s', 'if left(beat) > 0s { ignore "early" }'),
  },
  MU073: {
    title: 'impossible scheduled action',
    explanation: 'A split has each node on one side, and a node always reaches itself.',
    wrong: beacon('links datagram\n    schedule { split { 1, 2 }, { 2 } }'),
    right: beacon('links datagram\n    schedule { split { 1 }, { 2 } }'),
  },
  MU074: {
    title: 'liveness over a range that changes',
    explanation:
      '`eventually … for` ranges over a constant set. For a set that changes, use `leadsTo … for`: its goal is due whenever a value is in the range and the condition holds.',
    wrong: counter(`${adding}\n  eventually counts for n in alive: n.count > 0`),
    right: counter(`${adding}\n  leadsTo counts for n in alive: true ~> n.count > 0`),
  },
  MU080: {
    title: 'a world without links',
    explanation: 'Machines send messages, but the world has no links, so no message would ever be delivered.',
    wrong: beacon('crashes <= 1'),
    right: beacon('links soup'),
  },
  MU081: {
    title: 'unreachable code or fault',
    explanation:
      'A guard can never hold, or a fault has nothing to act on. The behaviour that depends on it is not checked.',
    wrong: beacon('links soup\n    restarts'),
    right: beacon('links soup\n    crashes <= 1\n    restarts'),
  },
  MU082: {
    title: 'vacuous property',
    explanation:
      'It reads nothing that changes, ranges over no nodes, compares a value with itself, or is checked by no model. Its verdict says nothing about the protocol.',
    wrong: counter(`${adding}\n  always few: size(nodes) <= 2`),
    right: counter(`${adding}\n  always few: forall n in nodes: n.count <= 2`),
  },
  MU083: {
    title: 'groups that a derived model drops',
    explanation:
      'When all `nodes` lines of a derived model have `of`, they replace all groups of its base. A line without `of` changes one group and keeps the others; `nodes right: 0` empties one.',
    wrong: counter(adding, '\nmodel More of Few {\n  nodes left: 3 of Counters\n}'),
    right: counter(adding, '\nmodel More of Few {\n  nodes left: 3\n}'),
  },
  MU084: {
    title: 'name collision',
    explanation:
      'A model identifies its properties and bounds by name, and a stack its messages and signals, whichever module declared them. Two properties or bounds with one name both apply; reports add a number to the name of the earlier one.',
    wrong: counter(`${adding}\n  always few: 1.count <= 2\n  always few: 2.count <= 2`),
    right: counter(`${adding}\n  always fewLeft: 1.count <= 2\n  always fewRight: 2.count <= 2`),
  },
  MU085: {
    title: 'unreachable handler',
    explanation:
      'No model or scenario reaches it: nothing sends its message, emits its signal, arms its timer or enters its phase. `operator S <= 0` declares that a signal is omitted on purpose.',
    wrong: counter('world {}'),
    right: counter(adding),
  },
  MU086: {
    title: 'given twice',
    explanation:
      'One block gives two values for a clause, setting, field or name, and only one could apply. Remove one, or override it in a derived model. Lines of `operator`, `initially`, `monitors`, `fair` and `expect violated` add up instead.',
    wrong: counter('world { operator Add at any node <= 1  crashes <= 1  crashes <= 2 }'),
    right: counter('world { operator Add at any node <= 1  crashes <= 2 }'),
  },
}
