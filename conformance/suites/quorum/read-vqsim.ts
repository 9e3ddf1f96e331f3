import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Named, NodeId } from '../../../src/core/machine.ts'
import { rec } from '../../../src/core/value.ts'
import { readCorosyncConf } from '../../../src/formats/corosync-conf.ts'
import type { Action, LeftOut, ObservedQuorum, Scenario } from './scenario.ts'

/** NAME.json: the state of every node that is up after each command, as [partition, quorate, view]. */
interface File {
  readonly nodes: Readonly<Record<string, unknown>>
  readonly steps: readonly {
    readonly cmd: string
    readonly state: Readonly<Record<string, readonly [partition: number, quorate: string, view: string]>>
  }[]
}

/** The milliseconds between a command and the observation after it. */
const pause = 400
/** The milliseconds from the registration of vqsim's quorum device to its first poll, which equal quorum.device.timeout. */
const firstPoll = 10_000
const registered = rec({ kind: 'RegisterDevice', name: 'VQsim_qdevice' }) as Named

/** Reads a scenario that was recorded in corosync-vqsim, which runs the real votequorum.c, from NAME.json and NAME.conf. */
export function readVqsim(file: string): Scenario | LeftOut {
  const name = path.basename(file, '.json')
  const confFile = file.replace(/\.json$/, '.conf')
  let recorded: File
  let text: string
  try {
    recorded = JSON.parse(readFileSync(file, 'utf8')) as File
    text = readFileSync(confFile, 'utf8')
  } catch (error) {
    return { name, leftOut: (error as Error).message }
  }
  const { conf, diagnostics } = readCorosyncConf(text, confFile)
  if (!conf) return { name, leftOut: diagnostics.map(one => one.message).join('; ') }
  if (refusedByAll(file.replace(/\.json$/, '.out'), Object.keys(recorded.nodes).length))
    return { name, conf, actions: refusal(Object.keys(recorded.nodes).map(Number)), detection: 0 }
  const simulator = new Simulator(Object.keys(recorded.nodes).map(Number))
  for (const { cmd, state } of recorded.steps) {
    const refused = simulator.run(cmd)
    if (refused !== undefined) return { name, leftOut: refused }
    const seen = Object.entries(state).map(([id, [, quorate, view]]): [NodeId, ObservedQuorum] => [
      Number(id),
      { members: view.split(' ').map(Number), quorate: quorate === '1' },
    ])
    simulator.look(cmd, new Map(seen))
  }
  return { name, conf, actions: simulator.actions, detection: 0 }
}

/** Whether every node refused the configuration. vqsim continues after that, but its later output is meaningless. */
function refusedByAll(file: string, nodes: number): boolean {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
  return (
    text.split('\n').filter(line => line.startsWith('votequorum exec init failed: configuration error')).length ===
    nodes
  )
}

function refusal(nodes: readonly NodeId[]): Action[] {
  const starts = nodes.map(node => ({ at: 0, kind: 'start', node }) as const)
  return [...starts, { at: pause, kind: 'look', label: 'refused', seen: new Map() }]
}

/** Translates the commands of vqsim into actions. */
class Simulator {
  readonly actions: Action[] = []
  readonly #first: readonly NodeId[]
  readonly #partition = new Map<NodeId, number>()
  #now = 0
  /** The time of the first poll of vqsim's device. */
  #polls: number | undefined

  constructor(first: readonly NodeId[]) {
    this.#first = first
  }

  /** Appends the actions of a command. Returns a reason if the command is not supported. */
  run(command: string): string | undefined {
    const [verb = '', ...args] = command.split(' ')
    switch (verb) {
      case '(start)':
        for (const id of this.#first) this.#start(id, 0)
        return undefined
      case 'up':
        for (const [partition, ids] of args.map(moves)) for (const id of ids) this.#start(id, partition)
        return undefined
      case 'down':
        this.actions.push({ at: this.#now, kind: 'crash', node: Number(args[0]) })
        return undefined
      case 'split':
      case 'move':
        for (const [partition, ids] of args.map(moves)) for (const id of ids) this.#partition.set(id, partition)
        this.#connect()
        return undefined
      case 'join': {
        const [into = 0, ...others] = args.map(Number)
        for (const [id, partition] of this.#partition) if (others.includes(partition)) this.#partition.set(id, into)
        this.#connect()
        return undefined
      }
      case 'qdevice':
        if (args[0] !== 'on') return `the command qdevice ${args[0]} is not there yet`
        for (const id of (args[1] ?? '').split(',').map(Number))
          this.actions.push({ at: this.#now, kind: 'ask', node: id, signal: registered })
        this.#polls ??= this.#now + firstPoll
        return undefined
      case 'wait':
        this.#now += Number(args[0]) * 1000
        return undefined
      default:
        return `the command ${verb} is not there yet`
    }
  }

  look(label: string, seen: ReadonlyMap<NodeId, ObservedQuorum>): void {
    this.#now += pause
    if (this.#polls !== undefined && this.#now >= this.#polls) throw new Error('the device would have polled')
    this.actions.push({ at: this.#now, kind: 'look', label, seen })
  }

  #start(id: NodeId, partition: number): void {
    this.#partition.set(id, partition)
    this.#connect()
    this.actions.push({ at: this.#now, kind: 'start', node: id })
  }

  #connect(): void {
    const numbers = [...new Set(this.#partition.values())]
    const blocks = numbers.map(number => [...this.#partition].filter(([, one]) => one === number).map(([id]) => id))
    this.actions.push({ at: this.#now, kind: 'split', blocks })
  }
}

/** Parses a partition and its nodes, such as `1:4,5`. */
function moves(text: string): [partition: number, ids: NodeId[]] {
  const [partition, ids = ''] = text.split(':')
  return [Number(partition), ids.split(',').map(Number)]
}
