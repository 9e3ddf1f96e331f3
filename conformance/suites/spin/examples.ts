import { chandraToueg, raymond, slidingWindow } from './message-passing.ts'
import { fastMutex, filterLock } from './shared-memory.ts'
import { others, system, type Twin, upTo } from './twin.ts'

const lock: Twin = { promela: filterLock, extraStates: 0, options: ['-o2', '-o3'] }

/** The larger examples, by the names of their models. */
export const twins: Readonly<Record<string, Twin>> = {
  SimpleRegular: { promela: simpleRegular(8), extraStates: 0 },
  EWD998: { promela: ewd998(2), extraStates: 1 },
  FilterLock: lock,
  FastMutex: { promela: fastMutex(4), extraStates: 0 },
  LamportMutex: { promela: lamportMutex(3, 6), extraStates: 0 },
  SlidingWindow: { promela: slidingWindow, extraStates: 1 },
  ChandraToueg: { promela: chandraToueg(2), extraStates: 1 },
  FilterLockLive: { ...lock, liveness: { formula: '[] (P[0]@raise -> <> P[0]@crit)', processes: 4 } },
  Raymond: {
    promela: raymond([1, 1, 1, 2, 2, 3, 3, 4]),
    extraStates: 0,
    liveness: { formula: '[] ((queue8[0] == 8 || queue8[1] == 8) -> <> using8)', processes: 22 },
  },
}

/** A register's readable values follow from its writer's stage, but are stored, as in the example. */
export function simpleRegular(n: number): string {
  const all = upTo(n)
  const invariant = all.map(p => `stage[${p}] != 3 || result[${p}]`).join(' || ')
  const actions = all.flatMap(p => [
    `stage[${p}] == 0 -> readable[${p}] = 3; stage[${p}] = 1`,
    `stage[${p}] == 1 -> readable[${p}] = 2; stage[${p}] = 2`,
    ...[0, 1].map(
      value =>
        `stage[${p}] == 2 && (readable[${(p + n - 1) % n}] & ${1 << value}) -> result[${p}] = ${value}; stage[${p}] = 3`,
    ),
  ])
  return system(`byte stage[${n}], readable[${n}] = 1, result[${n}];`, actions, invariant)
}

export function ewd998(maxBalance: number): string {
  const all = upTo(3)
  const variables = `bool begun, on[3], black[3] = true, tokenBlack = true;
short balance[3], tokenSum;
byte pending[3], holder;`
  const clean = '(!tokenBlack && !black[0] && tokenSum + balance[0] == 0)'
  const pending = 'pending[0] + pending[1] + pending[2]'
  const conserved = `balance[0] + balance[1] + balance[2] == ${pending}`
  const sound = `holder != 0 || on[0] || !${clean} || (${pending} == 0 && !on[1] && !on[2])`
  const actions = [
    ...upTo(8).map(bits => `!begun -> ${all.map(i => `on[${i}] = ${(bits >> i) & 1}`).join('; ')}; begun = true`),
    ...all.flatMap(i => [
      ...others(all, i).map(j => `on[${i}] && balance[${i}] < ${maxBalance} -> balance[${i}]++; pending[${j}]++`),
      `pending[${i}] > 0 -> pending[${i}]--; balance[${i}]--; on[${i}] = true; black[${i}] = true`,
      `on[${i}] -> on[${i}] = false`,
    ]),
    `begun && (holder == 0 -> !${clean} : !on[holder]) ->
      tokenSum = (holder == 0 -> 0 : tokenSum + balance[holder]);
      tokenBlack = holder != 0 && (tokenBlack || black[holder]);
      black[holder] = false; holder = (holder + 2) % 3`,
  ]
  return system(variables, actions, `${conserved} && (${sound})`)
}

/** A message is one byte: a claim's timestamp, or one of the two values above the highest clock. */
function lamportMutex(n: number, highestClock: number): string {
  const all = upTo(n)
  const [acknowledge, release] = [highestClock + 1, highestClock + 2]
  const variables = `byte clock[${n}] = 1, claims[${n * n}], acknowledged[${n}];
bool inside[${n}];
hidden byte stamp;
${all.flatMap(p => others(all, p).map(q => `chan link${p}${q} = [3] of { byte };`)).join('\n')}`
  const actions = all.flatMap(p => {
    const claim = (q: number): string => `claims[${p * n + q}]`
    const peers = others(all, p)
    const broadcast = (message: string | number): string => peers.map(q => `link${p}${q}!${message}`).join('; ')
    const first = peers.map(q => `(${claim(q)} == 0 || ${claim(p)} ${p < q ? '<=' : '<'} ${claim(q)})`).join(' && ')
    return [
      `${claim(p)} == 0 -> ${claim(p)} = clock[${p}]; acknowledged[${p}] = ${1 << p}; ${broadcast(`clock[${p}]`)}`,
      `!inside[${p}] && acknowledged[${p}] == ${2 ** n - 1} && ${first} -> inside[${p}] = true`,
      `inside[${p}] -> inside[${p}] = false; ${claim(p)} = 0; acknowledged[${p}] = 0; ${broadcast(release)}`,
      ...peers.flatMap(q => {
        const link = `link${q}${p}`
        const beyond = [highestClock, acknowledge, release].map(value => `!(${link}?[${value}])`).join(' && ')
        return [
          `clock[${p}] < ${highestClock} && len(${link}) > 0 && ${beyond} -> ${link}?stamp; ${claim(q)} = stamp;
            clock[${p}] = (stamp > clock[${p}] -> stamp : clock[${p}]) + 1; link${p}${q}!${acknowledge}`,
          `${link}?${acknowledge} -> acknowledged[${p}] = acknowledged[${p}] | ${1 << q}`,
          `${link}?${release} -> ${claim(q)} = 0`,
        ]
      }),
    ]
  })
  return system(variables, actions, `${all.map(p => `inside[${p}]`).join(' + ')} <= 1`)
}
