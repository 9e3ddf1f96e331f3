/* The state graph of the model that large-models.ts adds to examples/algorithms/chord.mu. Nodes have the ids 1 to N, and 0 is none.
   The last one joins through node 1, and may crash. A message is one number: its kind, and up to three ids. */
#define N 6
#define LOOKUP 0
#define FOUND 1
#define STABILIZE 2
#define NEIGHBOURS 3
#define PING 4
#define PONG 5
#define MESSAGE(kind, a, b, c) kind + 8 * a + 64 * b + 512 * c
#define BETWEEN(a, b, c) ((a) < (c) -> (a) < (b) && (b) < (c) : (a) < (b) || (b) < (c))
#define NEXT(n) (first[n - 1] -> first[n - 1] : n)
#define LINK(from, to) link[(from - 1) * N + to - 1]
#define UP(n) (n != N || !crashed)
#define ATTACHED(n) (!joined[n - 1] || first[n - 1] && UP(first[n - 1]) || second[n - 1] && UP(second[n - 1]))

chan link[N * N] = [3] of { short };
bit crashed, joined[N], round[N];
/* The timers for silent peers are sets, with a bit for each peer. */
byte first[N], second[N], predecessor[N], candidate[N], successorSilent[N], predecessorSilent[N], inFlight;
hidden short message;
hidden byte a, b, c, wasNext, i;

#define POST(from, to, what) if :: UP(to) -> assert(len(LINK(from, to)) < 3); LINK(from, to)!what; inFlight++ :: else fi
#define ASK(n, peer) POST(n, peer, STABILIZE); successorSilent[n - 1] = successorSilent[n - 1] | 1 << peer

inline receive(n, peer) {
  LINK(peer, n)?message; inFlight--;
  a = message >> 3 & 7; b = message >> 6 & 7; c = message >> 9; message = message & 7;
  if
  :: !joined[n - 1] && message == FOUND -> first[n - 1] = b; second[n - 1] = c; joined[n - 1] = 1; round[n - 1] = 1
  :: joined[n - 1] && message == LOOKUP ->
     if
     :: BETWEEN(n, a, NEXT(n)) -> POST(n, a, MESSAGE(FOUND, 0, first[n - 1], second[n - 1]))
     :: else -> b = NEXT(n); POST(n, b, MESSAGE(LOOKUP, a, 0, 0))
     fi
  :: joined[n - 1] && message == NEIGHBOURS ->
     successorSilent[n - 1] = successorSilent[n - 1] & ~(1 << peer);
     wasNext = peer == NEXT(n); first[n - 1] = peer; second[n - 1] = b;
     if
     :: a && wasNext && BETWEEN(n, a, peer) -> ASK(n, a)
     :: else -> round[n - 1] = 1
     fi
  :: joined[n - 1] && message == STABILIZE ->
     a = predecessor[n - 1];
     if
     :: !a || BETWEEN(a, peer, n) -> predecessor[n - 1] = peer
     :: a && !BETWEEN(a, peer, n) && a != peer && !candidate[n - 1] ->
        candidate[n - 1] = peer; POST(n, a, PING); predecessorSilent[n - 1] = predecessorSilent[n - 1] | 1 << a
     :: else
     fi;
     POST(n, peer, MESSAGE(NEIGHBOURS, predecessor[n - 1], first[n - 1], second[n - 1]))
  :: joined[n - 1] && message == PING -> POST(n, peer, PONG)
  :: joined[n - 1] && message == PONG ->
     predecessorSilent[n - 1] = predecessorSilent[n - 1] & ~(1 << peer); candidate[n - 1] = 0
  :: else
  fi
}

/* A timer for a silent peer fires only if that peer is down, or if no message is in flight. */
#define MAY_FIRE(timers, n, peer) (timers[n - 1] >> peer & 1) && (!UP(peer) || !inFlight)

#define PAIR(n, peer) \
  :: d_step { nempty(LINK(peer, n)); receive(n, peer); assert(ATTACHED(n)) } \
  :: d_step { MAY_FIRE(successorSilent, n, peer); successorSilent[n - 1] = successorSilent[n - 1] & ~(1 << peer); \
       second[n - 1] = (second[n - 1] == peer -> 0 : second[n - 1]); \
       if :: first[n - 1] == peer -> first[n - 1] = second[n - 1]; second[n - 1] = 0 :: else fi; \
       round[n - 1] = 1; assert(ATTACHED(n)) } \
  :: d_step { MAY_FIRE(predecessorSilent, n, peer); predecessorSilent[n - 1] = predecessorSilent[n - 1] & ~(1 << peer); \
       predecessor[n - 1] = (predecessor[n - 1] == peer -> candidate[n - 1] : predecessor[n - 1]); candidate[n - 1] = 0 }

#define NODE(n) \
  :: d_step { round[n - 1]; round[n - 1] = 0; a = NEXT(n); ASK(n, a) } \
  PAIR(n, 1) PAIR(n, 2) PAIR(n, 3) PAIR(n, 4) PAIR(n, 5) PAIR(n, 6)

active proctype World() {
  d_step {
    for (i : 1 .. N - 1) { first[i - 1] = i % (N - 1) + 1; second[i - 1] = (i + 1) % (N - 1) + 1; joined[i - 1] = 1; round[i - 1] = 1 }
    POST(N, 1, MESSAGE(LOOKUP, N, 0, 0))
  }
  do
  NODE(1) NODE(2) NODE(3) NODE(4) NODE(5) NODE(6)
  :: d_step { !crashed; crashed = 1; joined[N - 1] = 0; round[N - 1] = 0; first[N - 1] = 0; second[N - 1] = 0;
       predecessor[N - 1] = 0; candidate[N - 1] = 0; successorSilent[N - 1] = 0; predecessorSilent[N - 1] = 0;
       for (i : 1 .. N) { do :: nempty(LINK(i, N)) -> LINK(i, N)?_; inFlight-- :: empty(LINK(i, N)) -> break od }
       for (i : 1 .. N) { assert(ATTACHED(i)) }
       skip }
  od
}
