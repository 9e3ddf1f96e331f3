/* The state graph of Register in register.mu. A client sends each replica one message of a kind in a round, and gets one answer, so
   every message has a place of its own. That holds 0, or 1 plus the message's tag. */
#define IDLE 0
#define QUERYING 1
#define STORING 2
#define AT(c, n, r) ((c) * 6 + (n) * 3 + (r))
#define MAX(a, b) ((a) > (b) -> (a) : (b))

bit query[12], stored[12], isWrite[2];
byte current[12], store[12];
byte tag[3], phase[2], round[2], highest[2], heard[2], floor[2], latest, requests;
hidden byte seen;

/* Two different replicas are a majority. */
#define REPLICA(c, n, r) \
  :: d_step { query[AT(c, n, r)]; query[AT(c, n, r)] = 0; current[AT(c, n, r)] = tag[r] + 1 } \
  :: d_step { store[AT(c, n, r)]; tag[r] = MAX(tag[r], store[AT(c, n, r)] - 1); store[AT(c, n, r)] = 0; stored[AT(c, n, r)] = 1 } \
  :: d_step { current[AT(c, n, r)]; seen = current[AT(c, n, r)] - 1; current[AT(c, n, r)] = 0; \
       if \
       :: phase[c] == QUERYING && round[c] == n + 1 -> \
          highest[c] = MAX(highest[c], seen); \
          if \
          :: heard[c] -> \
             highest[c] = (isWrite[c] -> 2 * (highest[c] / 2 + 1) + c : highest[c]); \
             phase[c] = STORING; heard[c] = 0; isWrite[c] = 0; \
             store[AT(c, n, 0)] = highest[c] + 1; store[AT(c, n, 1)] = highest[c] + 1; store[AT(c, n, 2)] = highest[c] + 1 \
          :: else -> heard[c] = r + 1 \
          fi \
       :: else \
       fi } \
  :: d_step { stored[AT(c, n, r)]; stored[AT(c, n, r)] = 0; \
       if \
       :: phase[c] == STORING && round[c] == n + 1 -> \
          if \
          :: heard[c] -> \
             assert(highest[c] >= floor[c]); floor[c] = 0; latest = MAX(latest, highest[c]); \
             phase[c] = IDLE; heard[c] = 0; highest[c] = 0 \
          :: else -> heard[c] = r + 1 \
          fi \
       :: else \
       fi }

#define REQUEST(c, writes) \
  :: d_step { requests < 2 && phase[c] == IDLE; requests++; phase[c] = QUERYING; isWrite[c] = writes; floor[c] = latest; \
       query[AT(c, round[c], 0)] = 1; query[AT(c, round[c], 1)] = 1; query[AT(c, round[c], 2)] = 1; round[c]++ }

#define ROUND(c, n) REPLICA(c, n, 0) REPLICA(c, n, 1) REPLICA(c, n, 2)
#define CLIENT(c) REQUEST(c, 0) REQUEST(c, 1) ROUND(c, 0) ROUND(c, 1)

active proctype World() {
end:
  do
  CLIENT(0) CLIENT(1)
  od
}
