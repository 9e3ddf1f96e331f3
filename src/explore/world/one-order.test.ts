import { expect, test } from 'vitest'
import { explore } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'

const searched = links =>
  explore(
    closedOf(`
    const expected: list<Node> = [2, 3, 1]
    message Hello
    machine Peer {
      state { heard: list<Node> = [] }
      timer late = 1s
      on start { if self == 1 { arm late } else { send Hello to 1 } }
      on Hello from peer { heard := append(heard, peer) }
      on late { heard := append(heard, self) }
    }
    stack Peers = Peer
    model Race {
      nodes 3 of Peers
      world { ${links} }
      always inOrder: 1.heard == take(expected, size(1.heard))
    }`),
  )

test('with one order, messages arrive by sender and before any timer', () => {
  expect(searched('links stream, one order')).toMatchObject({ verdict: 'holds', distinct: 4 })
  expect(searched('links stream').verdict).toBe('violated')
})
