import { readFileSync } from 'node:fs'
import path from 'node:path'

/** A regression test of Pacemaker's scheduler: a CIB and the expected results. */
export interface SchedulerTest {
  readonly name: string
  /** The tier ranges from 1, which needs the fewest scheduler features, to 4. */
  readonly tier: string
  /** The time at which the scheduler runs, if the test sets one. */
  readonly at: string | undefined
  readonly cib: () => string
  /** Reads Pacemaker's output: the transition graph as XML or dot, the scores, or the text of a simulation. */
  readonly expected: (kind: 'exp' | 'dot' | 'scores' | 'summary') => string
}

/** The tests that `tests.csv` lists. */
export function schedulerTests(folder: string): readonly SchedulerTest[] {
  const [head = '', ...lines] = readFileSync(path.join(folder, 'tests.csv'), 'utf8').trim().split('\n')
  const columns = head.split(',')
  return lines.map(line => {
    const cells = cellsOf(line)
    const cell = (column: string) => cells[columns.indexOf(column)] ?? ''
    const name = cell('test')
    const text = (kind: string) => readFileSync(path.join(folder, kind, `${name}.${kind}`), 'utf8')
    return { name, tier: cell('tier'), at: cell('set_datetime') || undefined, cib: () => text('xml'), expected: text }
  })
}

function cellsOf(line: string): readonly string[] {
  return [...line.matchAll(/(?:^|,)(?:"((?:[^"]|"")*)"|([^,]*))/g)].map(([, quoted, plain]) => quoted ?? plain ?? '')
}
