/** A model of two nodes, in the groups `first` and `second`, each of which probes the other once and may then suspect it. */
export function probes(world: string, more: string = ''): string {
  return `message Ping  message Pong
    machine Prober {
      config { peer: Node }
      state { suspects: bool = false  pinged: bool = false }
      timer round = 1s
      timer silent(peer: Node) = 5s
      on start { arm round }
      on round {
        send Ping to config.peer
        arm silent(config.peer)
      }
      on Ping from peer {
        pinged := true
        send Pong to peer
      }
      on Pong from peer { cancel silent(peer) }
      on silent { suspects := true }
    }
    stack Probers = Prober
    model Probes {
      nodes first: 1 of Probers { peer: 2 }
      nodes second: 1 of Probers { peer: 1 }
      world { ${world} }
      ${more}
    }`
}
