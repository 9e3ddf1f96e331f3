import { until } from '../../../src/launch/until.ts'

export interface Scenario {
  /** Runs only with MUSTER_NIGHTLY. */
  readonly nightly?: boolean
  /** Throws at the first failed check, and leaves no process behind. */
  readonly play: (checks: Checks, folder: string) => Promise<void>
}

export class Checks {
  count = 0
  /** Figures for the report. */
  readonly notes: string[] = []

  expect(what: string, holds: boolean, seen = ''): void {
    this.count++
    if (!holds) throw new Error(`expected: ${what}${seen && `\n${seen}`}`)
  }

  matches(what: string, text: string, pattern: RegExp): void {
    this.expect(`${what} (${pattern})`, pattern.test(text), text)
  }

  async until(what: string, holds: () => unknown): Promise<void> {
    if (!(await until(holds, 90_000, 100))) throw new Error(`timed out waiting until ${what}`)
    this.count++
  }
}
