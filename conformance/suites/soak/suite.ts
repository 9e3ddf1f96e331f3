import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { random } from '../../../src/core/random.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { recheckCluster, recheckSites } from '../../lab/hosts/recheck.ts'
import { missingForNamespaces } from '../../lab/namespaces.ts'
import { activeTwice } from '../services/history.ts'
import { inLabs } from '../services/lab-suite.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { Estate, memberState, nodeState, resources, type Variant, variants } from './estate.ts'
import { steps, ticketSteps } from './steps.ts'
import { levelsOff, levelsOfThirds, measures, type Usage, usageOf } from './usage.ts'

const suite = 'soak'

/** A daemon that no step ends, with its usage after each step. */
interface Watched {
  readonly title: string
  readonly read: () => Usage
  readonly samples: Usage[]
}

interface Outcome {
  readonly results: SuiteResult['failures']
  readonly told: readonly string[]
  readonly checks: number
}

/**
 * Plays random commands and faults on 100 resources, a ticket and satellites, for an hour or for MUSTER_MINUTES. No resource may be
 * active twice, no node may be fenced without a fault, and memory, file descriptors and disk use have to level off.
 */
export async function soak(): Promise<SuiteResult> {
  const { MUSTER_MINUTES = 60, MUSTER_SEED = 1, MUSTER_KEEP } = process.env
  const missing = missingForNamespaces('nft', 'unshare', 'nsenter', 'setpriv')
  if (missing !== undefined) return skipped(suite, missing)
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-soak-'))
  const outcomes = await inLabs(variants, variants.length, variant =>
    soakVariant(variant, path.join(folder, variant), Number(MUSTER_SEED), Number(MUSTER_MINUTES)),
  )
  const results = outcomes.flatMap(one => one.results)
  const failures = results.filter(one => one.lines.length > 0)
  const kept = failures.length > 0 || Boolean(MUSTER_KEEP)
  if (!kept) rmSync(folder, { recursive: true })
  return {
    suite,
    played: results.length,
    matched: results.length - failures.length,
    looks: outcomes.reduce((sum, one) => sum + one.checks, 0),
    failures,
    leftOut: [],
    told: [...outcomes.flatMap(one => one.told), ...(kept ? [`journals and logs are in ${folder}`] : [])],
  }
}

async function soakVariant(variant: Variant, folder: string, seed: number, minutes: number): Promise<Outcome> {
  const estate = new Estate(folder, variant)
  const watched = watchedIn(estate)
  const errors: string[] = []
  try {
    await estate.setUp()
    await play(estate, watched, seed, performance.now() + 60_000 * minutes)
  } catch (error) {
    errors.push((error as Error).message)
    estate.lab.log(errors.join())
  } finally {
    await estate.lab.close()
  }
  const series = watched.flatMap(({ title, samples }) =>
    measures.map(measure => ({ name: `${measure} of ${title}`, measure, values: samples.map(one => one[measure]) })),
  )
  const main = [...estate.ring, ...estate.satellites]
  const traces = await (estate.hasTicket ? recheckSites([main, [estate.backup]], estate.members) : recheckCluster(main))
  const results = [
    { name: 'every step recovers', lines: errors },
    { name: 'nothing is active twice', lines: activeTwice(estate.lab.samples, []) },
    { name: 'the traces are accepted', lines: traces },
    ...series.map(({ name, measure, values }) => ({ name, lines: levelsOff(measure, values) ? [] : ['still rises'] })),
  ]
  return {
    results: results.map(({ name, lines }) => ({ name: `${variant}: ${name}`, lines })),
    told: [
      `${variant}, seed ${seed}: ${watched[0]?.samples.length} steps in ${minutes} minutes; levels of each third:`,
      ...series.map(({ name, measure, values }) => `  ${name}: ${levelsOfThirds(measure, values).join(', ')}`),
    ],
    checks: estate.checks,
  }
}

function watchedIn({ first, satellites, members }: Estate): readonly Watched[] {
  const watch = (role: string, host: Host, daemon: string, state: string): Watched => ({
    title: `the ${role} on ${host.name}`,
    read: () => usageOf(host, daemon, state),
    samples: [],
  })
  return [
    watch('node', first, 'muster', nodeState),
    ...satellites.slice(0, 1).map(host => watch('satellite', host, 'muster', nodeState)),
    ...members.map(host => watch('ticket member', host, 'member', memberState)),
  ]
}

async function play(estate: Estate, watched: readonly Watched[], seed: number, end: number): Promise<void> {
  const draw = random(seed)
  const victims = [...estate.ring.slice(1), ...estate.satellites.slice(1)].filter(one => estate.workers.includes(one))
  const choices = Object.entries({ ...steps, ...(estate.hasTicket && ticketSteps) })
  for (let serial = 1; performance.now() < end; serial++) {
    const [name, step] = draw.pick(choices)
    estate.lab.log(`step ${serial}: ${name}`)
    await step(estate, {
      resource: draw.pick(resources),
      console: draw.pick(estate.ring),
      node: draw.pick(estate.workers),
      victim: draw.pick(victims),
      serial,
    })
    await estate.recovered()
    const { fenced } = estate.lab.power
    estate.expect(`${[...fenced].join(' and ')} is not fenced without a fault`, fenced.size === 0)
    for (const { read, samples } of watched) samples.push(read())
    estate.lab.log(`usage: ${watched.map(one => Object.values(one.samples.at(-1) ?? {}).join('/')).join(' ')}`)
  }
}
