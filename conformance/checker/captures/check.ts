/*
 * Checks a packet capture of Totem against the monitor in `spec/totem/properties/wire.mu`. `decode` turns datagrams into messages, and `signals`
 * turns those into the monitor's inputs. `knet/` extracts the messages from knet frames. `check-file` combines them for one file.
 */
import {
  type AnyMachine,
  Breach,
  type Context,
  type MachineState,
  type NodeId,
  type Site,
} from '../../../src/core/machine.ts'
import type { CaptureFault, Datagram } from '../../../src/formats/pcap.ts'
import type { TProgram } from '../../../src/lang/typed.ts'
import { linkMachines, machinesOf } from '../../../src/spec-loader/load.ts'
import { type Monitor, noteBroken, sayBroken, stepper, withInterpreter } from '../broken-properties.ts'
import { describeEndpoints, describeEvent, sender, subjectOf } from './describe.ts'
import type { KnetTimeline } from './knet/timeline.ts'
import { signalSource, type WireEvent } from './signals.ts'

/** The verdict on a capture. */
export type CaptureJudgement =
  /** No datagram violates a property. A capture cannot show that the nodes sent everything that they should. */
  | ({ readonly judgement: 'accepted' } & CaptureCoverage)
  | ({ readonly judgement: 'rejected'; readonly rejection: CaptureRejection } & CaptureCoverage)
  /** There is no verdict: for example, the file is damaged, has no readable Totem traffic, or a property raised a runtime error. */
  | ({
      readonly judgement: 'undetermined'
      readonly reasons: readonly string[]
      /** The file merges the captures of several hosts, so its order is unreliable. */
      readonly merged?: true
    } & CaptureCoverage)

interface CaptureCoverage {
  /** The number of datagrams that were accepted. */
  readonly datagrams: number
  readonly nodes: readonly NodeId[]
  /** The name of the monitor. This field and `law` have the names under which the JSON was released. */
  readonly laws: string
  /** The checks that were skipped, with reasons. */
  readonly notes: readonly string[]
  readonly knet?: KnetTimeline
  /** The addresses of booth members, by id. */
  readonly addresses?: Readonly<Record<NodeId, string>>
}

/** One datagram that no run of the protocol has after those before it. */
interface CaptureRejection {
  /** Its index in the file, from 0. `time` is in microseconds since 1970. */
  readonly packet: number
  readonly time: number
  /** Since the first datagram, in microseconds. */
  readonly after: number
  /** The sender, if it is known. `way` gives the source and destination addresses. */
  readonly node: NodeId | undefined
  readonly way: string
  readonly kind: string
  readonly what: string
  readonly law: string
  readonly site?: Site
  readonly led: readonly { readonly packet: number; readonly after: number; readonly what: string }[]
}

/** The monitor, and the machine that defines the messages. */
export interface WireMachines {
  readonly monitor: Monitor
  readonly evs: AnyMachine
}

/** Returns `undefined` if the specs lack `WireLaws` or `Evs`. */
export async function wireMachinesOf(program: TProgram): Promise<WireMachines | undefined> {
  const known = machinesOf(program)
  if (!known.has('WireLaws') || !known.has('Evs')) return undefined
  const machineOf = await linkMachines(program)
  return { monitor: withInterpreter(machineOf('WireLaws'), program), evs: machineOf('Evs') }
}

export const nothingToRead = 'it contains no readable corosync traffic'

/** How many datagrams are retained as context for a rejection, and how many of them are reported. */
const maxRecent = 512
const maxReported = 6

/**
 * Checks the datagrams of one capture up to the first violation, in one pass. Memory grows only with the number of nodes. Times count
 * from `since`, or from the first datagram.
 */
export function checkCapture(
  datagrams: Iterable<Datagram | CaptureFault>,
  { monitor, evs }: WireMachines,
  since?: number,
): CaptureJudgement {
  const context = contextOf(monitor)
  const { step, broken } = stepper(monitor)
  const { toEvent, tally } = signalSource(evs)
  const nodes = new Set<NodeId>()
  const recent: WireEvent[] = []
  let state: MachineState = monitor.initial(context)
  let checked = 0
  let begin = since
  let missing: readonly string[] = []

  const coverage = (more = broken().map(noteBroken)): CaptureCoverage => ({
    datagrams: checked,
    nodes: [...nodes].sort((a, b) => a - b),
    laws: monitor.name,
    notes: [
      ...more,
      ...missing,
      ...[...tally.unread].map(([reason, count]) => `malformed corosync packets (${reason}): ${count}`),
      ...(tally.others > 0 ? [`encrypted or non-corosync packets: ${tally.others}`] : []),
      ...(tally.unknownSender > 0 ? [`multicasts with an unknown sender: ${tally.unknownSender}`] : []),
    ],
  })

  for (const datagram of datagrams) {
    if ('error' in datagram) {
      if (!datagram.cutOff)
        return { judgement: 'undetermined', reasons: [describeDamage(datagram, checked)], ...coverage() }
      missing = [`the rest: the file is ${datagram.error}, at offset ${datagram.offset}`]
      break
    }
    begin ??= datagram.time
    const event = toEvent(datagram)
    if (!event) continue
    const violation = take(event)
    if (violation)
      return { judgement: 'rejected', rejection: rejectionOf(event, violation, recent, begin), ...coverage() }
    checked++
    nodes.add(event.at)
    recent[checked % maxRecent] = event
  }
  if (broken().length > 0) return { judgement: 'undetermined', reasons: broken().map(sayBroken), ...coverage([]) }
  if (tally.read > 0) return { judgement: 'accepted', ...coverage() }
  return { judgement: 'undetermined', reasons: [nothingToRead], ...coverage() }

  function take({ signal, at, datagram }: WireEvent): Violation | undefined {
    const next = step(context, state, { kind: 'signal', signal, at }, () => `packet ${datagram.index}`)
    // After a runtime error in the monitor, the packet is treated as if it had not been captured.
    if (next instanceof Breach) return undefined
    state = next.state
    for (const effect of next.effects)
      if (effect.kind === 'failed') {
        const site = monitor.sites[effect.site]
        return { law: effect.property, ...(site && { site }) }
      }
    return undefined
  }
}

interface Violation {
  readonly law: string
  readonly site?: Site
}

function describeDamage({ error, offset }: CaptureFault, checked: number): string {
  const before = checked > 0 ? `; before it, ${checked} datagrams violate no property` : ''
  return `the file is damaged at offset ${offset}: ${error}${before}`
}

function contextOf(monitor: AnyMachine): Context<unknown> {
  const made = monitor.configure(0, {})
  if ('refused' in made) throw new TypeError(`the monitor ${monitor.name} has a configuration`)
  return { self: 0, config: made.config }
}

/** The context is the recent datagrams with the same subject (see `subjectOf`). Consecutive copies are listed once. */
function rejectionOf(
  event: WireEvent,
  broken: Violation,
  recent: readonly WireEvent[],
  begin: number,
): CaptureRejection {
  const { index, time } = event.datagram
  const subject = subjectOf(event)
  const related = recent
    .filter(one => one && subjectOf(one) === subject)
    .sort((a, b) => a.datagram.index - b.datagram.index)
  const led: { packet: number; after: number; what: string }[] = []
  for (const one of related) {
    const what = describeEvent(one)
    if (led.at(-1)?.what !== what) led.push({ packet: one.datagram.index, after: one.datagram.time - begin, what })
  }
  return {
    packet: index,
    time,
    after: time - begin,
    node: sender(event),
    way: describeEndpoints(event.datagram),
    kind: event.signal.kind.replace(/(Sent|Arrived)$/, ''),
    what: describeEvent(event),
    ...broken,
    led: led.slice(-maxReported),
  }
}
