import { readFileSync } from 'node:fs'
import path from 'node:path'

/** One of Pacemaker's own tests: a CIB, and the graph that its scheduler makes of it. */
export interface SchedulerTest {
  readonly name: string
  /** 1 needs the least of a scheduler, 4 the most. */
  readonly tier: string
  /** The time that it is to decide at; without one the CIB's, or now. */
  readonly at: string | undefined
  readonly cib: () => string
  /** What Pacemaker makes of it: the graph, its drawing, the scores, and the text of a simulation. */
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
