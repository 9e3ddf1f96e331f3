import { expect, test } from 'vitest'
import { explore } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'

test('a lossy queue may lose a message behind its head', () => {
  const model = closedOf(`
    message Data(number: int)
    machine Peer {
      state { got: list<int> = [] }
      on start { if self == 1 { for number in [1 .. 3] { send Data(number) to 2 } } }
      on Data(number) { got := append(got, number) }
    }
    stack Peers = Peer
    model Gapless {
      nodes 2 of Peers
      world { links fifo, lossy }
      always noGap: [m.message.number for m in inFlight(Data)] != [1, 3]
      expect violated noGap
    }`)
  expect(explore(model).findings).toMatchObject([{ property: 'noGap', length: 1 }])
})
