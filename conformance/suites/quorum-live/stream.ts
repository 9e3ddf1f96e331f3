import type { Named, NodeId } from '../../../src/core/machine.ts'
import type { Part, Stack } from '../../../src/core/stack.ts'
import { key, type Rec, rec } from '../../../src/core/value.ts'
import type { CorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { configureFromConf } from '../../../src/runtime/control/configure.ts'
import { withBackgroundWork } from '../../../src/runtime/node/background-work.ts'
import { ringName } from '../../../src/runtime/ring/ring-name.ts'
import { nodeInfoFlags } from '../../../src/spec-loader/externs/services.ts'
import type { Header } from '../../../src/trace/format.ts'
import { readTrace } from '../../../src/trace/read.ts'
import { beginIncarnation, type Disk, type Incarnation } from '../../checker/traces/incarnation.ts'
import { inputs } from '../../checker/traces/inputs.ts'
import { type LogEntry, readLog } from '../quorum/read-log.ts'
import { votequorumService } from '../quorum/replay-log.ts'

/** An input of votequorum at one corosync or Muster node. `at` is in milliseconds since 1970. */
export type Entry = {
  readonly at: number
} /** A process start. With `sendsNodeInfo`, the node sends a nodeinfo before there is a ring, as corosync does. */ & (
  | { readonly kind: 'start'; readonly sendsNodeInfo: boolean }
  | { readonly kind: 'ring'; readonly members: readonly NodeId[] }
  /** The node's turn to send. `ring` is the ring id in corosync's notation. */
  | { readonly kind: 'turn'; readonly ring: string }
  | { readonly kind: 'activate' | 'read again' | 'shut down' | 'gone' }
  /** A received message. corosync's log does not show the content of a Reconfigure, which is given as `a change`. */
  | { readonly kind: 'heard'; readonly from: NodeId; readonly payload: Rec | 'a change' }
  /** An operator's command, and whether the node accepted it. */
  | { readonly kind: 'asked'; readonly signal: Named; readonly done: boolean }
)

/** Reads the inputs from corosync's debug log. Nodeinfo about the quorum device (node 0) is omitted. */
export function streamOfLog(text: string, year: number): Entry[] {
  return readLog(text, year).flatMap(entry => entryOfLog(entry) ?? [])
}

function entryOfLog(entry: LogEntry): Entry | undefined {
  const { at } = entry
  switch (entry.kind) {
    case 'start':
      return { at, kind: 'start', sendsNodeInfo: true }
    case 'changed':
      return { at, kind: 'heard', from: entry.from, payload: 'a change' }
    case 'heard': {
      const { votes, expected, flags } = entry.info
      if (entry.about === 0) return undefined
      const nodeInfo = { kind: 'NodeInfo', about: entry.about, votes, expected, flags: nodeInfoFlags(flags) }
      return { at, kind: 'heard', from: entry.from, payload: rec(nodeInfo) }
    }
    case 'told':
    case 'counted':
      return undefined
    default:
      return entry
  }
}

/**
 * Reads the inputs from the trace of a Muster node by replaying it. Each incarnation has the configuration of its start.
 *
 * @throws if the trace is malformed, or the stack rejects one of its events
 */
export function streamOfTrace(file: string, stack: Stack, confAt: (time: number) => CorosyncConf): Entry[] {
  const machine = stack.machines.findIndex(one => one.name === 'Votequorum')
  const entries: Entry[] = []
  const taken = inputs()
  let incarnation: Incarnation | undefined
  let disk: Disk | undefined
  let header: Header | undefined
  let ring = ''
  for (const line of readTrace(file)) {
    if (line.kind === 'problem') throw new Error(`${file}: ${line.diagnostic.message}`)
    if (line.kind === 'header') {
      disk = incarnation?.onDisk()
      header = line.header
      incarnation = undefined
    }
    if (line.kind !== 'event' || !header) continue
    const { event } = line
    incarnation ??= beginIncarnation(
      { header, node: withBackgroundWork(nodeOf(confAt(event.time), stack, event.node)) },
      disk,
      taken,
    )
    const made = incarnation.replay(event)
    if (!made.ok) throw new Error(`${file}: event ${event.index} of node ${event.node} is rejected: ${made.why}`)
    for (const part of made.step?.parts ?? []) {
      if (part.machine !== machine) continue
      ring = ringOf(part) ?? ring
      entries.push(...entryOf(event.time, part, ring))
    }
  }
  return entries
}

/** The id of the ring that this part of a step installs, if it installs one. */
function ringOf({ input }: Part): string | undefined {
  if (input.kind !== 'signal' || input.signal.kind !== 'Regular') return undefined
  return ringName((input.signal as Named & { readonly ring: Parameters<typeof ringName>[0] }).ring)
}

function nodeOf(conf: CorosyncConf, stack: Stack, self: NodeId) {
  const made = configureFromConf(conf, stack, self, 'Corosync31')
  if ('refused' in made) throw new Error(made.refused.join('; '))
  return made.node
}

function entryOf(at: number, { input, effects }: Part, ring: string): readonly Entry[] {
  if (input.kind === 'start') return [{ at, kind: 'start', sendsNodeInfo: false }]
  if (input.kind !== 'signal') return []
  const signal = input.signal as Named & {
    readonly members: Iterable<NodeId>
    readonly service: number
    readonly payload: Rec & Named
    readonly from: NodeId
  }
  switch (signal.kind) {
    case 'Regular':
      return [{ at, kind: 'ring', members: [...signal.members] }]
    case 'Turn':
      return signal.service === votequorumService ? [{ at, kind: 'turn', ring }] : []
    case 'Activate':
      return signal.service === votequorumService ? [{ at, kind: 'activate' }] : []
    case 'Reload':
      return [{ at, kind: 'read again' }]
    case 'ShutDown':
      return [{ at, kind: 'shut down' }]
    case 'CancelWaitForAll':
      return [{ at, kind: 'asked', signal, done: true }]
    case 'SetExpectedVotes':
    case 'SetNodeVotes': {
      const done = effects.some(
        one => one.kind === 'emit' && (one.signal as Named & { answer?: string }).answer === 'Ok',
      )
      return [{ at, kind: 'asked', signal, done }]
    }
    case 'Deliver': {
      const { payload, from } = signal
      if (payload.kind === 'Reconfigure') return [{ at, kind: 'heard', from, payload: 'a change' }]
      const about = (payload as { about?: NodeId | null }).about
      return payload.kind === 'NodeInfo' && about !== null ? [{ at, kind: 'heard', from, payload }] : []
    }
    default:
      return []
  }
}

export function formatPayload(payload: Rec | 'a change'): string {
  return payload === 'a change' ? payload : key(payload)
}
