import type { Source } from '../../../src/spec-loader/load.ts'

/** Worlds by name. Each is combined with every property. */
const worlds = {
  Fifo: 'links fifo, lossy <= 1, duplicating <= 1  timers early <= 0',
  FifoLossy: 'links fifo, lossy  timers early <= 1',
  FifoCrash: 'links fifo  timers early <= 0  crashes <= 1  restarts  cuts <= 1',
  FifoKill: 'links fifo  timers early <= 0  kills <= 1',
  Pauses: 'links datagram  timers early <= 0  pauses <= 1  reboots <= 1',
  PausesCrash: 'links soup  timers early <= 1  pauses <= 1  crashes <= 1  restarts',
  PausesSplit: 'links soup  pauses <= 1  partitions',
  PausesKill: 'links soup  timers early <= 0  pauses <= 1  kills <= 1',
  Initially:
    'links soup, lossy <= 1  initially Seed(first in 0 .. 2) at any node where exists n in nodes: n.stake == 1',
}

/** Each world is checked under all of these. */
const fairness = {
  All: 'fair strong deliver  fair weak timers, operators, restarts, heal',
  Named: 'fair weak Bet, again, restarts, heal  fair strong Call',
  Few: 'fair weak Bet, Call',
  Assumed: 'fair strong deliver  fair weak timers, restarts, heal  within few: 1.tries < 1  assume within few',
  Bounded: 'fair strong deliver  fair weak timers, restarts, heal  within few: 1.tries < 1',
  None: '',
}

const models = Object.entries(worlds).flatMap(([world, clauses]) =>
  Object.entries(fairness).map(
    ([name, fair]) => `model Table${world}${name} of Table { world { ${clauses} } ${fair} }`,
  ),
)

const awaiting = Object.entries({ ...worlds, Stream: 'links stream  timers early <= 0' })
  .filter(([world]) => world !== 'Initially')
  .map(([world, clauses]) => `model Turnstile${world} of Turnstile { world { ${clauses} } }`)

/** Small models for `await`, choices, ordered links, pauses, initial states, `inFlight` and liveness under each form of fairness. */
export const smallWorlds: Source = {
  module: 'models/worlds-for-tlc',
  file: 'conformance/suites/tla/worlds.ts',
  text: `
message Bet(amount: int)
message Call
signal Seed(first: int)
signal Play
signal Idle
signal Raised(amount: int)

machine Player {
  config { peers: set<Node> }
  durable { stake: int = 0 }
  state { waiting: bool = false  tries: int = 0 }
  timer again = 1s
  routine bet() {
    let peer = oneOf(config.peers - { self })
    send Bet(amount: stake) to peer
    if tries < 1 { arm again }
  }
  on Seed(first) {
    stake := first
    if first == 2 { send Bet(amount: first) to config.peers - { self } }
  }
  on Play {
    when self == 1 and not waiting else "it waits"
    stake := oneOf([1 .. 2])
    if stake == 2 { tries := oneOf({ 0, 1 }) }
    waiting := true
    emit Raised(amount: stake)
    bet()
  }
  on Idle { stake := stake }
  on again {
    tries := tries + 1
    bet()
  }
  on Bet(amount) from peer {
    let answers = oneOf({ true, amount == 1 })
    when answers else "it folds"
    stake := amount
    send Call to peer
  }
  on Call {
    waiting := false
    cancel again
  }
}
stack Players = Player

monitor Raises {
  state { highest: int = 0 }
  on Raised(amount) at node { highest := max(highest, amount) }
}

model Table {
  nodes 2 of Players { peers: nodes }
  world {
    links soup
    operator Play at 1 <= 2
    operator Idle at 2
  }
  monitors Raises
  within few: size(inFlight(Bet)) <= 2
  always ordered: forall m in take(inFlight(Bet), 1): m.message.amount <= 2 and m.sender != m.receiver
  leadsTo answered: 1.waiting and 1.stake == 1 ~> not 1.waiting
  always eventually awake for n in nodes: not n.paused
}
${models.join('\n')}

message Visitor(rank: int)

machine Usher {
  durable { admitted: int = 0 }
  state { invited: bool = false }
  timer opening = 1s
  on start { arm opening }
  on opening {
    if self == 1 and admitted == 0 {
      send Visitor(rank: 2) to 2
      send Visitor(rank: 1) to 2
    }
    admitted := oneOf({ 1, 2 })
  }
  on Visitor(rank) await rank <= admitted {
    when not invited else "one visitor is enough"
    invited := true
    emit Raised(amount: rank)
  }
}
stack Ushers = Usher

model Turnstile {
  nodes 2 of Ushers
  world { links datagram }
  fair weak deliver, timers
  eventually visited: 2.invited
}
${awaiting.join('\n')}
`,
}
