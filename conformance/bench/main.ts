import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { AnyMachine, Context, Input, Named } from '../../src/core/machine.ts'
import { mapOf, rec, setOf } from '../../src/core/value.ts'
import { readCapture } from '../../src/formats/pcap.ts'
import { check } from '../../src/lang/check.ts'
import { interpretMachine } from '../../src/lang/interpret/machine.ts'
import { parse } from '../../src/lang/parse.ts'
import { evsCodec } from '../../src/runtime/ring/codec.ts'
import { fuzzCodec } from '../../src/runtime/ring/fuzz-codec.ts'
import { linkMachines, loadSpecs, machinesOf, packageRoot, readSources } from '../../src/spec-loader/load.ts'
import { checkCapture, wireMachinesOf } from '../checker/captures/check.ts'
import { openCorpus } from '../suites/corpus.ts'
import { benchBesidePacemaker } from '../suites/figures/figures.ts'
import { benchAttributes } from './attributes.ts'
import { benchCheckCib } from './check-cib.ts'
import { benchClusterSimulation } from './cluster-simulation.ts'
import { benchCommands } from './commands.ts'
import { benchDelivery } from './delivery.ts'
import { benchExamples } from './examples.ts'
import { benchExplorer } from './explorer.ts'
import { median } from './figures.ts'
import { benchLargeModels } from './large-models.ts'
import { benchHosts, benchLogs } from './logs.ts'
import { benchMpi } from './mpi.ts'
import { benchPlans } from './plans.ts'
import { benchPolicy } from './policy.ts'
import { benchIdleStore, benchLongRecheck, benchRecordedFailover } from './recording.ts'
import { benchReductions } from './reductions.ts'
import { benchReplay } from './replay.ts'
import { benchSatellites } from './satellites/satellites.ts'
import { benchSimulatedSatellites } from './satellites-simulated.ts'
import { benchSimulation } from './simulation.ts'
import { benchSmallCheck } from './small-check.ts'
import { benchTimeline } from './timeline.ts'
import { benchTools } from './tools.ts'
import { benchWorkers } from './workers.ts'

/** The benchmarks of `npm run bench -- NAME…`. Only figures from one run on one machine are comparable. */
const parts: Readonly<Record<string, () => Promise<void>>> = {
  language,
  hosts: () => benchHosts(line),
  commands: () => benchCommands(line),
  attributes: () => benchAttributes(line),
  explorer: () => benchExplorer(text => void process.stdout.write(`${text}\n`)),
  reducers,
  codec,
  captures,
  'cluster-simulation': () => benchClusterSimulation(line),
  delivery: () => benchDelivery(line),
  'large-models': async () => benchLargeModels(text => void process.stdout.write(`${text}\n`)),
  workers: async () => benchWorkers(text => void process.stdout.write(`${text}\n`)),
  examples: async () => benchExamples(text => void process.stdout.write(`${text}\n`)),
  logs: () => benchLogs(line),
  mpi: () => benchMpi(text => void process.stdout.write(`${text}\n`)),
  pacemaker: () => benchBesidePacemaker(line),
  plans: () => benchPlans(line),
  policy: () => benchPolicy(line),
  'check-cib': () => benchCheckCib(line),
  'recording-failover': () => benchRecordedFailover(line),
  'recording-idle': () => benchIdleStore(line),
  'recording-long': () => benchLongRecheck(line),
  reductions: async () => benchReductions(text => void process.stdout.write(`${text}\n`)),
  replay: () => benchReplay(line),
  'satellites-simulated': () => benchSimulatedSatellites(line),
  satellites: () => benchSatellites(line),
  simulation: () => benchSimulation(line),
  'small-check': () => benchSmallCheck(line),
  timeline: () => benchTimeline(line),
  tools: () => benchTools(line),
}

function cpu(work: () => void): number {
  const before = process.cpuUsage()
  work()
  const used = process.cpuUsage(before)
  return (used.user + used.system) / 1e6
}

function line(what: string, value: string): void {
  process.stdout.write(`${what.padEnd(60)} ${value}\n`)
}

/** Times the type checker on all shipped specs, and the parser on evs.mu. */
async function language(): Promise<void> {
  const sources = readSources(path.join(packageRoot(), 'spec'))
  const lines = sources.reduce((sum, one) => sum + one.text.split('\n').length, 0)
  const times = [...Array(9)].map(() => cpu(() => void check(sources)))
  line(`check of all ${lines} lines of spec/, warm`, `${(median(times.slice(3)) * 1000).toFixed(0)} ms`)
  const evs = readFileSync(path.join(packageRoot(), 'spec', 'totem/evs.mu'), 'utf8')
  const one = [...Array(9)].map(() => cpu(() => void parse(evs, 'evs.mu')))
  line(
    `parse of the ${evs.split('\n').length} lines of spec/totem/evs.mu, warm`,
    `${(median(one.slice(3)) * 1000).toFixed(0)} ms`,
  )
}

/** Measures votequorum's steps per second, generated and interpreted, on a view of three nodes and a NodeInfo from each. */
async function reducers(): Promise<void> {
  const { program } = await loadSpecs()
  if (!program) throw new Error('the specs have errors')
  const machineOf = await linkMachines(program)
  line('votequorum, generated', `${Math.round(votequorumSteps(machineOf('Votequorum'), 20_000))} steps/s`)
  const typed = machinesOf(program).get('Votequorum')
  if (typed)
    line('votequorum, interpreted', `${Math.round(votequorumSteps(interpretMachine(typed, program), 20_000))} steps/s`)
}

function votequorumSteps(machine: AnyMachine, rounds: number): number {
  const made = machine.configure(1, {
    votes: mapOf([
      [1, 1],
      [2, 1],
      [3, 1],
    ]),
  })
  if ('refused' in made) throw new Error(made.refused.join())
  const context: Context<unknown> = { self: 1, config: made.config }
  const named = (fields: object) => rec(fields) as Named
  const signal = (fields: object): Input => ({ kind: 'signal', signal: named(fields) })
  const info = (about: number) => named({ kind: 'NodeInfo', about, votes: 1, expected: 3, flags: setOf(['Quorate']) })
  const inputs = [
    signal({ kind: 'Regular', ring: rec({ rep: 1, seq: 5 }), members: setOf([1, 2, 3]) }),
    ...[1, 2, 3].map(from => signal({ kind: 'Deliver', payload: info(from), from })),
  ]
  let state = machine.step(context, machine.initial(context), { kind: 'start' }).state
  const repeat = (times: number) => {
    for (let i = 0; i < times; i++) for (const input of inputs) state = machine.step(context, state, input).state
  }
  repeat(2000)
  return (rounds * inputs.length) / cpu(() => repeat(rounds))
}

/** Feeds the decoder a million random and mutated datagrams. */
async function codec(): Promise<void> {
  const { program } = await loadSpecs()
  if (!program) throw new Error('the specs have errors')
  const one = evsCodec((await linkMachines(program))('Evs'))
  let summary = ''
  const seconds = cpu(() => {
    summary = JSON.stringify(fuzzCodec(one, 1_000_000, 1))
  })
  line('a million random and mutated datagrams, seed 1', `${seconds.toFixed(1)} s, ${summary.slice(0, 400)}`)
}

/** Checks the largest capture of the corpus ten times. */
async function captures(): Promise<void> {
  const corpus = openCorpus(undefined)
  const folder = path.join(corpus.folder, 'corosync', 'captures')
  const { program } = await loadSpecs()
  const machines = program && (await wireMachinesOf(program))
  if (!machines) throw new Error('the specs have errors')
  const files = readdirSync(folder).filter(name => /\.pcap(ng)?(\.gz)?$/.test(name))
  const [largest] = files
    .map(name => ({ name, bytes: readFileSync(path.join(folder, name)) }))
    .sort((a, b) => b.bytes.length - a.bytes.length)
  corpus.remove()
  if (!largest) throw new Error(`${folder} has no captures`)
  const { datagrams } = checkCapture(readCapture(largest.bytes), machines)
  const times = 10
  const seconds = cpu(() => {
    for (let i = 0; i < times; i++) checkCapture(readCapture(largest.bytes), machines)
  })
  line(
    `${largest.name}, ${datagrams} datagrams, read and checked`,
    `${Math.round((datagrams * times) / seconds)} datagrams/s`,
  )
}

// The comparison with Pacemaker needs root, and the idle store an hour, so they run only by name.
const wanted = process.argv.slice(2)
for (const name of wanted.length > 0
  ? wanted
  : Object.keys(parts).filter(one => one !== 'pacemaker' && one !== 'recording-idle')) {
  const part = parts[name]
  if (!part) {
    process.stderr.write(`no part ${name}; there are ${Object.keys(parts).join(', ')}\n`)
    process.exitCode = 4
    break
  }
  process.stdout.write(`\n${name}\n`)
  await part()
}
