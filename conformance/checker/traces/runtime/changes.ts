/* `changeTold`: the runtime must tell the machines of each change of a disk, a clock or a link that the trace shows. */
import type { DiskChanged } from '../../../../gen/cluster/replication/storage.ts'
import type { Lost } from '../../../../gen/satellite/satellite.ts'
import type { Stack } from '../../../../src/core/stack.ts'
import type { Header } from '../../../../src/trace/format.ts'
import type { Observation } from '../../../../src/trace/observations.ts'
import { type Fault, lateSlack, type Moment, type RuleChecker, type Taken } from './rules.ts'

/** The figures of the runtime are restated here, so that a fault in them shows. A save may wait for a probe of the disk. */
const slowSaveMs = 2 * 2000
const leastStepMs = 2000
const clockCheckMs = 2000
/** A parent serves its connections in slices of time. */
const linkMs = 10_000

export function changeRules(stack: Stack, { resumes }: Header, now: Readonly<Moment>): RuleChecker {
  const hears = (name: string): boolean => stack.machines.some(one => one.hears.some(shape => shape.name === name))
  const [hasDisk, hasClock] = [hears('DiskChanged'), hears('ClockStepped')]
  /** By subject, what the machines have yet to be told, and by when. */
  const owed = new Map<string, { readonly what: string; readonly by: number }>()
  let disk: Omit<DiskChanged, 'kind'> | undefined = resumes
    ? undefined
    : ({ full: false, failing: false, slow: false } as DiskChanged)
  let isFailing = false

  function owe(subject: string, what: string, ms = 0): void {
    if (!owed.has(subject)) owed.set(subject, { what, by: now.awake + ms + lateSlack })
  }

  function sawDisk(one: Observation): void {
    if (one.kind === 'saveBegan') owe('slow', 'a save is slow', slowSaveMs)
    if (one.kind !== 'save' && one.kind !== 'saveFailed') return
    for (const subject of ['slow', 'failing', 'full']) owed.delete(subject)
    isFailing = one.kind !== 'save'
    owe('failing', isFailing ? 'a save has failed' : 'the disk takes writes again')
    if (one.kind === 'save' && !one.calls.includes('rename')) owe('full', 'the disk is full')
  }

  function saw(one: Observation): undefined {
    if (hasDisk && disk) sawDisk(one)
    if (hasClock && one.kind === 'clocks' && one.stepped - one.suspended >= leastStepMs)
      owe('clock', `the clock was stepped by ${one.stepped} ms`, clockCheckMs)
    if (one.kind === 'closed') owe(`link ${one.peer}`, `the connection to node ${one.peer} is closed`, linkMs)
    // The machine has given that connection up, or has opened another.
    if (one.kind === 'send' && (one.message === 'Hello' || one.message === 'Release'))
      for (const peer of one.to) owed.delete(`link ${peer}`)
  }

  function took({ outside: { input } }: Taken): Fault | undefined {
    const signal = input.kind === 'signal' ? input.signal : undefined
    if (signal?.kind === 'DiskChanged') disk = signal as DiskChanged
    if (owed.size === 0) return undefined
    if (signal?.kind === 'ClockStepped') owed.delete('clock')
    if (signal?.kind === 'Lost') owed.delete(`link ${(signal as Lost).peer}`)
    if (input.kind === 'message') owed.delete(`link ${input.from}`)
    if (disk?.slow) owed.delete('slow')
    if (disk?.full) owed.delete('full')
    if (disk?.failing === isFailing) owed.delete('failing')
    for (const [subject, { what, by }] of owed)
      if (now.awake > by && owed.delete(subject))
        return { rule: 'changeTold', why: `${what}, but the machines were not told` }
    return undefined
  }

  return { saw, took }
}
