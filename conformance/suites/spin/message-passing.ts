import { others, processOf, system, upTo } from './twin.ts'

/** The network is a count for each message. */
export const slidingWindow = `#define TOTAL 6
#define WIDTH 3
byte data[TOTAL], ack[TOTAL + 1], flying;
byte base, expected, held, next, lost, copied, early;
hidden byte s, unsent;

inline transmit(first) {
  s = first;
  do
  :: s < base + WIDTH && s < TOTAL -> data[s]++; flying++; s++
  :: else -> break
  od;
  skip
}
inline onData(q) {
  if :: q >= expected -> held = held | 1 << q :: else fi;
  do
  :: held & 1 << expected -> assert(expected == next); next++; held = held & ~(1 << expected); expected++
  :: else -> break
  od;
  ack[expected]++; flying++
}
inline onAck(q) {
  if :: q > base -> unsent = base + WIDTH; base = q; transmit(unsent) :: else fi;
  assert(base <= expected)
}
#define NET(box, q, handle) \\
  :: d_step { box[q]; box[q]--; flying--; handle(q) } \\
  :: d_step { box[q] && copied < 1; copied++; handle(q) } \\
  :: d_step { box[q] && lost < 1; lost++; box[q]--; flying-- }

active proctype World() {
  d_step { transmit(0) };
end:
  do
  :: d_step { base < TOTAL && (flying == 0 || early < 1); early = early + (flying > 0); transmit(base) }
  NET(data, 0, onData) NET(data, 1, onData) NET(data, 2, onData)
  NET(data, 3, onData) NET(data, 4, onData) NET(data, 5, onData)
  NET(ack, 0, onAck) NET(ack, 1, onAck) NET(ack, 2, onAck) NET(ack, 3, onAck)
  NET(ack, 4, onAck) NET(ack, 5, onAck) NET(ack, 6, onAck)
  od
}
`

/** SPIN is fair to processes, so each link and each node's user is one. Nodes count from 1, and 0 is a free place in a queue. */
export function raymond(parents: readonly number[]): string {
  const nodes = parents.map((_, i) => i + 1)
  const around = (p: number) => others(nodes, p).filter(q => parents[p - 1] === q || parents[q - 1] === p)
  const variables = nodes.flatMap(p => [
    `byte holder${p} = ${parents[p - 1]}, queue${p}[${around(p).length + 1}], size${p}; bool using${p}, asked${p};`,
    ...around(p).map(q => `chan link${p}_${q} = [2] of { bool };`),
  ])
  const enqueue = (p: number, q: number) => `queue${p}[size${p}] = ${q}; size${p}++`
  const toHolder = (p: number, token: boolean) =>
    around(p)
      .map(q => `:: holder${p} == ${q} -> link${p}_${q}!${token}`)
      .join(' ')
  const advance = (p: number) => {
    const shift = around(p).map((_, i) => `queue${p}[${i}] = queue${p}[${i + 1}];`)
    return `if
      :: holder${p} == ${p} && !using${p} && size${p} > 0 ->
        holder${p} = queue${p}[0]; ${shift.join(' ')} queue${p}[${shift.length}] = 0; size${p}--; asked${p} = false;
        if :: holder${p} == ${p} -> using${p} = true ${toHolder(p, true)} fi
      :: else fi;
      if :: holder${p} != ${p} && size${p} > 0 && !asked${p} -> asked${p} = true; if ${toHolder(p, false)} fi :: else fi`
  }
  const exclusive = `${nodes.map(p => `using${p}`).join(' + ')} <= 1`
  const processes = nodes.flatMap(p => {
    const isNew = upTo(around(p).length + 1).map(i => `queue${p}[${i}] != ${p}`)
    const acquire = `!using${p} && ${isNew.join(' && ')} -> ${enqueue(p, p)}; ${advance(p)}`
    const receive = (q: number) => `link${q}_${p}?token;
      if :: token -> holder${p} = ${p} :: else -> ${enqueue(p, q)} fi; ${advance(p)}`
    return [
      processOf(`User${p}`, [acquire, `using${p} -> using${p} = false; ${advance(p)}`], exclusive),
      ...around(p).map(q => processOf(`Link${q}_${p}`, [receive(q)], exclusive)),
    ]
  })
  return ['hidden byte token;', ...variables, ...processes].join('\n')
}

/**
 * Three nodes, of which node `r` coordinates round `r`. At most one message of a kind passes between two nodes in a round, so each
 * has a variable that holds its contents, or 0. A task is 0 to 3, in the order of the example's type `Task`.
 */
export function chandraToueg(rounds: number): string {
  const nodes = [1, 2, 3]
  const leaders = nodes.slice(0, rounds)
  const mail = leaders.flatMap(r =>
    others(nodes, r).flatMap(p => [
      { name: `estimate${r}_${p}`, to: r },
      { name: `vote${r}_${p}`, to: r },
      { name: `proposal${r}_${p}`, to: p },
      { name: `decision${r}_${p}`, to: p },
    ]),
  )
  const send = (kind: string, r: number, p: number, to: number, contents: string) =>
    `${kind}${r}_${p} = (down != ${to} -> ${contents} : 0)`
  const toOthers = (kind: string, r: number) => others(nodes, r).map(p => send(kind, r, p, p, `value${r}`))
  const enter = (p: number, r: number) => {
    if (r > rounds) return `round${p} = ${r}; task${p} = 3`
    if (r === p) return `round${p} = ${r}; task${p} = 0`
    return `round${p} = ${r}; task${p} = 1; ${send('estimate', r, p, r, `4 * stamp${p} + value${p}`)}`
  }
  const handle = (box: string, ready: string, current: string, body: string) =>
    `${box} && (${ready}) -> m = ${box}; ${box} = 0; if :: ${current} -> ${body} :: else fi`
  const pair = (r: number, p: number) => [
    handle(
      `estimate${r}_${p}`,
      `round${r} >= ${r}`,
      `round${r} == ${r} && task${r} == 0`,
      `value${r} = (m / 4 > stamp${r} -> m % 4 : value${r}); stamp${r} = ${r}; task${r} = 2; ${toOthers('proposal', r).join('; ')}`,
    ),
    handle(
      `proposal${r}_${p}`,
      `round${p} >= ${r}`,
      `round${p} == ${r}`,
      `value${p} = m; stamp${p} = ${r}; ${send('vote', r, p, r, '2')}; ${enter(p, r + 1)}`,
    ),
    `round${p} == ${r} -> ${send('vote', r, p, r, '1')}; ${enter(p, r + 1)}`,
    handle(
      `vote${r}_${p}`,
      `round${r} > ${r} || round${r} == ${r} && task${r} == 2`,
      `round${r} == ${r}`,
      `if :: m == 2 -> decided${r} = value${r}; ${toOthers('decision', r).join('; ')} :: else fi; ${enter(r, r + 1)}`,
    ),
    `decision${r}_${p} -> decided${p} = decision${r}_${p}; decision${r}_${p} = 0`,
  ]
  const crash = (p: number) => {
    const cleared = [`round${p}`, `stamp${p}`, `decided${p}`, ...mail.filter(one => one.to === p).map(one => one.name)]
    return `round${p} && !down -> down = ${p}; task${p} = 1; value${p} = ${p}; ${cleared.map(one => `${one} = 0`).join('; ')}`
  }
  const variables = [
    `hidden byte m;\nbyte down, ${mail.map(one => one.name).join(', ')};`,
    ...nodes.map(p => `byte round${p}, task${p}, value${p} = ${p}, stamp${p}, decided${p};`),
  ]
  const actions = [
    `!round1 && !down -> ${nodes.map(p => enter(p, 1)).join('; ')}`,
    ...leaders.flatMap(r => others(nodes, r).flatMap(p => pair(r, p))),
    ...nodes.map(crash),
  ]
  const agree = (p: number, q: number) => `(!decided${p} || !decided${q} || decided${p} == decided${q})`
  return system(variables.join('\n'), actions, [agree(1, 2), agree(1, 3), agree(2, 3)].join(' && '))
}
