import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Exit } from '../../lab/command.ts'
import { compare, type Mismatch, type Observation } from './compare.ts'
import { musterDriver, pacemakerDriver } from './driver.ts'
import { endsBefore } from './left-out.ts'
import { isCloned, loading, parameterChangedBy, type Scenario } from './scenario.ts'
import { Side } from './side.ts'

export interface Difference extends Mismatch {
  /** The kind of the step and the aspect, as in `cleanup of all: extra stop`. */
  readonly kind: string
  /** It ends with the step after which the stacks differ. */
  readonly scenario: Scenario
}

export interface Pace {
  /** How long a cluster must be idle and silent before a step counts as settled. */
  readonly quietMs: number
  /** Called before each step. The play ends if it returns false. */
  readonly proceed: () => boolean
}

/** Before a mismatch counts, both clusters must have been silent for this long, which is time for two more monitors. */
const patienceMs = 2_500

/** A Muster cluster and a Pacemaker cluster that play the same steps. */
export class Pair {
  readonly #folder: string
  readonly #checkout: string
  #sides: readonly [ours: Side, theirs: Side] | undefined
  #builds = 0
  /** The report on each closed cluster whose traces were not accepted. */
  readonly rejections: string[] = []

  constructor(folder: string, checkout: string) {
    this.#folder = folder
    this.#checkout = checkout
  }

  /** Plays a scenario until a difference leaves the clusters in different states. */
  async play(scenario: Scenario, { quietMs, proceed }: Pace): Promise<readonly Difference[]> {
    const found: Difference[] = []
    const [ours, theirs] = await this.#fresh()
    const observe = (ms: number) => Promise.all([ours.observe(ms), theirs.observe(ms)])
    let latest: Observation | undefined
    for (const [at, step] of [loading(scenario), ...scenario.steps].entries()) {
      // Pacemaker would leave the demoted instance with the old value, and a restart by Muster alone is never accepted.
      if (theirs.hasDemoted(parameterChangedBy(step) ?? '')) continue
      const before = { ...scenario, steps: scenario.steps.slice(0, at - 1) }
      if ((latest && endsBefore(step, before, latest)) || !proceed()) break
      if (step.do === 'tamper' && step.change === 'start' && !isCloned(step.resource, scenario))
        ours.expectSecondInstance()
      const inputs = await Promise.all([ours.cib(), theirs.cib()])
      await Promise.all([ours.perform(step), theirs.perform(step)])
      const seen = await observe(quietMs)
      latest = seen[1]
      if (isHalfDone(seen[1].exit)) break
      const settled = seen.every(one => one.report)
      const mismatch = compare(...seen) && compare(...(settled ? await observe(patienceMs) : seen))
      const played = { ...scenario, steps: scenario.steps.slice(0, at) }
      if (mismatch) found.push({ ...mismatch, kind: `${step.kind}: ${mismatch.aspect}`, scenario: played })
      if (mismatch) this.#keep(played, [...inputs, await ours.cib(), await theirs.cib()])
      if (!settled || mismatch?.converged === false) break
    }
    return found
  }

  async close(): Promise<void> {
    const failures = (await Promise.all(this.#sides?.map(side => side.close()) ?? [])).flat()
    if (failures.length > 0) this.rejections.push(failures.join('\n'))
    this.#sides = undefined
  }

  /** Saves the CIBs of both stacks around the last step, since a difference that depends on timing may not come again. */
  #keep({ seed, steps }: Scenario, cibs: readonly string[]): void {
    const folder = path.join(path.dirname(this.#folder), 'inputs', `${seed}-step-${steps.length}`)
    mkdirSync(folder, { recursive: true })
    for (const [i, name] of ['muster-before', 'pacemaker-before', 'muster-after', 'pacemaker-after'].entries())
      writeFileSync(path.join(folder, `${name}.xml`), cibs[i] ?? '')
  }

  /** Reuses the running clusters, unless one of them cannot be emptied. */
  async #fresh(): Promise<readonly [Side, Side]> {
    if (this.#sides && !(await Promise.all(this.#sides.map(side => side.reset()))).includes(false)) return this.#sides
    await this.close()
    const folder = `${this.#folder}-${++this.#builds}`
    this.#sides = [
      new Side(path.join(folder, 'muster'), musterDriver(this.#checkout)),
      new Side(path.join(folder, 'pacemaker'), pacemakerDriver(13)),
    ]
    await Promise.all(this.#sides.map(side => side.start()))
    return this.#sides
  }
}

/** Whether Pacemaker's tool was killed, or has changed a member's meta-attribute but not its group's. The configurations may then differ. */
function isHalfDone(exit: Exit | undefined): boolean {
  return (
    exit !== undefined && ((!exit.ok && exit.code === undefined) || exit.output.includes('Multiple attributes match'))
  )
}
