import { system, upTo } from './twin.ts'

/** One process for each contender. Statement merging and the removal of dead variables must be off (`-o2 -o3`). */
export const filterLock = `#define N 4
byte level[N], victim[N], inside;

active [N] proctype P() {
  byte goal, other;
rest:  goal = 1;
test:  if
       :: atomic { goal == N; inside++; assert(inside == 1) }; goto crit
       :: goal < N
       fi;
raise: level[_pid] = goal;
       atomic { victim[goal] = _pid; other = 0 };
scan:  if
       :: atomic { other == N; other = 0; goal++ }; goto test
       :: atomic { other < N && (other == _pid || level[other] < goal); other++ }; goto scan
       :: other < N && other != _pid && level[other] >= goal
       fi;
       atomic { other = other + (victim[goal] != _pid) }; goto scan;
crit:  atomic { level[_pid] = 0; goal = 0; inside-- }; goto rest
}
`

/** The lines are numbered in the order of the example's type `Line`. */
export function fastMutex(n: number): string {
  const all = upTo(n)
  const actions = all.flatMap(p => {
    const [line, j] = [`line[${p}]`, `j[${p}]`]
    return [
      `${line} == 0 -> b[${p}] = true; ${line} = 1`,
      `${line} == 1 -> x = ${p + 1}; ${line} = 2`,
      `${line} == 2 -> ${line} = (y == 0 -> 5 : 3)`,
      `${line} == 3 -> b[${p}] = false; ${line} = 4`,
      `${line} == 4 && y == 0 -> ${line} = 0`,
      `${line} == 5 -> y = ${p + 1}; ${line} = 6`,
      `${line} == 6 -> ${line} = (x == ${p + 1} -> 10 : 7)`,
      `${line} == 7 -> b[${p}] = false; ${line} = 8`,
      `${line} == 8 && !b[${j}] -> ${j} = (${j} + 1) % ${n}; ${line} = (${j} == 0 -> 9 : 8)`,
      `${line} == 9 -> ${line} = (y == ${p + 1} -> 10 : 4)`,
      `${line} == 10 -> y = 0; ${line} = 11`,
      `${line} == 11 -> b[${p}] = false; ${line} = 0`,
    ]
  })
  const inside = all.map(p => `(line[${p}] == 10)`).join(' + ')
  return system(`byte line[${n}], j[${n}], x, y;\nbool b[${n}];`, actions, `${inside} <= 1`)
}
