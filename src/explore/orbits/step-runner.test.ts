import { describe, expect, it } from 'vitest'
import { noLimits } from '../results/report.ts'
import { explore } from '../search/search.ts'
import { modelOf } from '../testing/closed-of.ts'
import { exploringOrbits } from './search.ts'
import { symmetryOf } from './symmetry.ts'

/** A member flags each peer as `Alone` or `Joined`, by the size of the view in which it last heard from it. */
const specOf = (guard: string) => `
type Ring = { rep: Node, seq: int }
type Flag = Alone | Joined
type Peer = { flags: set<Flag> }
signal Regular(ring: Ring, members: set<Node>)
signal Multicast(payload: int)
signal Deliver(payload: int, from: Node)
signal Poke
machine Member {
  state { x: int = 0  peers: map<Node, Peer> = {} }
  on Regular(members) { x := size(members)  emit Multicast(payload: 1) }
  on Deliver(from) { peers[from] := Peer(flags: if x == 1 then { Alone } else { Joined }) }
  on Poke { when ${guard} else "not now"  x := x }
}
stack S = Member
model M {
  nodes 2 of S
  world { views Regular, Multicast, Deliver, any order  partitions <= 1  operator Poke at any node <= 1 }
  always flagged: forall n in alive: n.x < 9 and forall k, p in n.peers: size(p.flags) < 5
}`

describe('a command in a state with placeholders', () => {
  it.each([
    ['counts as having happened if its guard holds', 'exists k, p in peers: Alone in p.flags', []],
    [
      'never happened if its guard never holds',
      'exists k, p in peers: k != self and Alone in p.flags',
      ['operator Poke never happened'],
    ],
  ])('%s', (_, guard, vacuous) => {
    const { model, closed } = modelOf(specOf(guard))
    const { symmetry } = symmetryOf(model, closed)
    if (!symmetry) throw new Error('the model is not symmetric')
    const search = exploringOrbits(closed, noLimits, [], symmetry)
    let last = search.next()
    while (!last.done) last = search.next()
    const expected = { verdict: vacuous.length > 0 ? 'vacuous' : 'holds', vacuous }
    expect(explore(closed)).toMatchObject(expected)
    expect(last.value).toMatchObject(expected)
  })
})
