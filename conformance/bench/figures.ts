import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../src/spec-loader/load.ts'

/** The number of runs of which a benchmark reports the median. The programs that it compares alternate. */
export const rounds = Number(process.env.MUSTER_ROUNDS ?? 3)

export function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0
}

/** Replaces the text between the markers of one benchmark in a page. */
export function writeFigures(part: string, lines: readonly string[], page = 'src/docs/measurements.md'): void {
  const file = path.join(packageRoot(), page)
  const marks = new RegExp(`(<!-- bench ${part} -->\\n)[\\s\\S]*?(<!-- end -->)`)
  writeFileSync(file, readFileSync(file, 'utf8').replace(marks, `$1\n${lines.join('\n')}\n\n$2`))
}
