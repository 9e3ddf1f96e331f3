import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { random as generator, type Random } from '../../../src/core/random.ts'
import { drawCib } from '../oracle/draw-cib.ts'
import type { Driver } from '../oracle/driver.ts'
import { loading } from '../oracle/scenario.ts'
import { Side } from '../oracle/side.ts'
import { appendedTo, Recorder } from '../recording/recorder.ts'
import { logAsInstalled, withSyslog } from '../recording/syslog.ts'
import { drawFault, type FaultKind, faults, repair } from './faults.ts'

/** The injected fault of a run and its effects, as the lab saw them from outside the cluster. */
export interface Truth {
  readonly fault: FaultKind | 'replication-cut'
  readonly resource: string
  readonly node: string
  /** The calls of agents that were made to fail, as `HOST RESOURCE ACTION CODE`. */
  readonly failed: readonly string[]
  readonly fenced: readonly string[]
  /** At the end of the logs: the hosts without power, and the state of each active instance by `RESOURCE on HOST`. */
  readonly off: readonly string[]
  readonly active: Readonly<Record<string, string>>
}

const quietMs = 500
const faultsOfHistory = 4

export type Play = (side: Side, driver: Driver, random: Random, folder: string) => Promise<void>

/** Plays one run per seed on a cluster that keeps running, and saves it in FOLDER/SEED. Returns the failures of the traces' recheck. */
export async function record(play: Play, driver: Driver, seeds: readonly number[], folder: string): Promise<string[]> {
  const failures: string[] = []
  let side: Side | undefined
  try {
    for (const seed of seeds) {
      if (!(await side?.reset())) {
        failures.push(...((await side?.close()) ?? []))
        side = new Side(path.join(folder, `lab-${seed}`), { ...driver, stack: withSyslog(driver.stack) })
        logAsInstalled(side.lab)
        await side.start()
      }
      await play(side as Side, driver, generator(seed), path.join(folder, String(seed)))
    }
  } finally {
    failures.push(...((await side?.close()) ?? []))
  }
  return failures
}

/** Loads a random CIB and injects one fault. Saves truth.json, and in a folder for each host the lines that it logged. */
export const oneFault: Play = async (side, driver, random, folder) => {
  const save = saver(side)
  await load(side, random)
  const truth = await inject(side, driver, random, drawFault)
  if (truth) save(folder, truth)
}

/** Injects several faults into one CIB, and repairs each before the next. Saves the folders 0-fault, 0-repair, 1-fault and so on. */
export const history: Play = async (side, driver, random, folder) => {
  const save = saver(side)
  await load(side, random)
  for (let i = 0; i < faultsOfHistory; i++) {
    const truth = await inject(side, driver, random, () => random.pick(Object.keys(faults) as FaultKind[]))
    if (!truth) return
    save(path.join(folder, `${i}-fault`), truth)
    await repair(side, truth.fault, truth.resource, truth.node)
    // Syslog has whole seconds, and no operator causes the next fault at once.
    const { off, placement } = await side.observe(6 * quietMs)
    save(path.join(folder, `${i}-repair`), { ...truth, off, active: Object.fromEntries(placement) })
  }
}

function load(side: Side, random: Random): Promise<void> {
  const { trees, ...cib } = drawCib(random, 2)
  return side.perform(loading(cib))
}

/** Returns nothing if no resource runs. */
async function inject(
  side: Side,
  { stack }: Driver,
  random: Random,
  draw: typeof drawFault,
): Promise<Truth | undefined> {
  const { lab } = side
  lab.power.fenced.clear()
  const instances = [...(await side.observe(quietMs)).placement]
  const fault = draw(random)
  const promoted = instances.filter(([, state]) => fault === 'promotion' && state === 'promoted')
  if (instances.length === 0) return undefined
  const [instance, state] = random.pick(promoted.length > 0 ? promoted : instances)
  const [resource = '', node = ''] = instance.split(' on ')
  const host = lab.hosts.find(({ name }) => name === node)
  if (!host) return undefined
  const calls = appendedTo(path.join(lab.folder, 'calls'))
  await faults[fault][1]({ side, lab, stack, random, resource, host, promoted: state === 'promoted' })
  let seen = await side.observe(quietMs)
  if (seen.off.length > 0 && random.chance(0.5)) {
    await side.perform({ kind: 'node return', do: 'return' })
    seen = await side.observe(quietMs)
  }
  const failed = String(calls())
    .split('\n')
    .filter(line => / (?:monitor [19]|(?!monitor)\w+ [1-9])$/.test(line))
  return {
    ...{ fault, resource, node, failed: [...new Set(failed)], fenced: [...lab.power.fenced] },
    ...{ off: seen.off, active: Object.fromEntries(seen.placement) },
  }
}

/** Returns a function that saves a truth with the lines that were logged since its last call. */
function saver({ lab }: Side): (folder: string, truth: Truth) => void {
  const recorder = new Recorder(lab)
  return (folder, truth) => {
    recorder.saveLogs(folder)
    writeFileSync(path.join(folder, 'truth.json'), JSON.stringify(truth))
  }
}
