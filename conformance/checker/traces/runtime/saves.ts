import type { DiskChanged } from '../../../../gen/cluster/replication/storage.ts'
import type { AwaitSave, SaveEnded } from '../../../../gen/totem/saves.ts'
import { changedMachines, durableComparator } from '../../../../src/core/durable.ts'
import type { Named } from '../../../../src/core/machine.ts'
import type { NodeState, Stack } from '../../../../src/core/stack.ts'
import { key } from '../../../../src/core/value.ts'
import { encodeKept } from '../../../../src/trace/events.ts'
import { type Observation, type Save, stateChecksum } from '../../../../src/trace/observations.ts'
import type { Fault, RuleChecker, Taken, Tally } from './rules.ts'

/** Follows the saves of one host. A version is the index of an event that changed the durable state, or -1. */
export interface SaveRules extends RuleChecker {
  readonly version: () => number
  readonly savedVersion: () => number
  /** Whether the trace has begun during a save that has not ended yet. */
  readonly isUnknown: () => boolean
}

/** `saved` and `synced`, and `savedFirst` for the saves that machines wait for. */
export function saveRules(stack: Stack, inBackground: boolean, tally: Tally, isFromStart = false): SaveRules {
  const sameDurable = durableComparator(stack)
  const changedIn = new Map<string, number>()
  /** For each question about a save, the versions that its answers vouch for. */
  const awaited = new Map<string, number[]>()
  /** By owner, the numbers of the open `AwaitSave`s, oldest first. */
  const open = new Map<string, number[]>()
  /** The state after the latest step. Without it, observations belong to a step before the trace. */
  let state: NodeState | undefined
  let [version, savedVersion] = [-1, -1]
  let onDisk: NodeState | undefined
  let running: { readonly version: number; readonly state: NodeState } | undefined
  let [isFailing, isProbeFailing, isUnknown, isMarked] = [false, false, false, false]

  function saw(one: Observation): Fault | undefined {
    if (one.kind === 'unsaved') isMarked = true
    if (!state) return undefined
    if (one.kind === 'saveBegan') running = { version, state }
    if (one.kind !== 'save' && one.kind !== 'saveFailed') return undefined
    const ended = running ?? (isUnknown ? undefined : { version, state })
    running = undefined
    isFailing = one.kind !== 'save'
    if (one.kind !== 'save' || !ended) return undefined
    savedVersion = ended.version
    tally.saves++
    // On a full disk, the reserve is not overwritten with what it has already.
    const isNeedless = one.calls.length === 0 && onDisk !== undefined && sameDurable(onDisk, ended.state)
    onDisk = ended.state
    return isNeedless ? undefined : faultOf(one, stack, ended.state)
  }

  function outstanding(): Fault | undefined {
    if (savedVersion >= version || (inBackground && (running || isFailing || isProbeFailing || isUnknown)))
      return undefined
    const what = inBackground ? 'but no save began' : 'which was not saved'
    savedVersion = version
    return { rule: 'saved', why: `event ${version} changed the durable state, ${what} before the next step` }
  }

  function answered(signal: Named): Fault | undefined {
    if (signal.kind !== 'SaveEnded' && signal.kind !== 'StoredChecked') return undefined
    const { owner, number } = signal as Partial<SaveEnded>
    if (owner !== undefined && open.get(owner)?.shift() !== number && isFromStart && inBackground)
      return { rule: 'savedFirst', why: `SaveEnded does not answer the oldest open question of ${owner}` }
    const versions = awaited.get(subjectOf(signal))
    const needed = versions?.shift() ?? -1
    if (versions?.length === 0) awaited.delete(subjectOf(signal))
    if (!(signal as SaveEnded).stored || needed <= savedVersion) return undefined
    return { rule: 'savedFirst', why: `${signal.kind} came before the durable state of event ${needed} was saved` }
  }

  function took({ index, before, step, outside: { input }, signals }: Taken): Fault | undefined {
    // A probe of the disk may fail or hang without any save.
    if (input.kind === 'signal' && input.signal.kind === 'DiskChanged')
      isProbeFailing = (input.signal as DiskChanged).failing
    isUnknown = isMarked && (isUnknown || !state)
    isMarked = false
    const fault = outstanding() ?? (input.kind === 'signal' ? answered(input.signal) : undefined)
    if (input.kind === 'start') onDisk = before
    state = step.state
    if (!sameDurable(before, state)) {
      version = index
      for (const name of changedMachines(stack, before, state)) changedIn.set(name, index)
    }
    for (const { owner, number } of signals.filter((one): one is AwaitSave => one.kind === 'AwaitSave'))
      if (inBackground) open.set(owner, [...(open.get(owner) ?? []), number])
    for (const signal of inBackground && !isUnknown ? signals : []) {
      if (signal.kind !== 'AwaitSave' && signal.kind !== 'CheckStored') continue
      const { owner = 'CibStore' } = signal as Partial<AwaitSave>
      awaited.set(subjectOf(signal), [...(awaited.get(subjectOf(signal)) ?? []), changedIn.get(owner) ?? -1])
    }
    return fault
  }

  return { saw, took, version: () => version, savedVersion: () => savedVersion, isUnknown: () => isUnknown }
}

/** It is the same for a question and its answer. */
function subjectOf(signal: Named): string {
  return 'request' in signal ? key(signal.request) : `${(signal as AwaitSave).owner} ${(signal as AwaitSave).number}`
}

function faultOf({ calls, state: checksum }: Save, stack: Stack, durable: NodeState): Fault | undefined {
  if (!calls.includes('overwrite') && !(calls.includes('write') && calls.includes('rename')))
    return { rule: 'saved', why: 'a save did not replace the state file' }
  // A full disk may fail any call. The save then goes to the reserve.
  const effective = calls.slice(Math.max(0, calls.includes('rename') ? 0 : calls.indexOf('overwrite')))
  for (const [i, call] of effective.entries()) {
    const needed = call === 'rename' ? 'syncFolder' : call.endsWith('write') ? 'sync' : undefined
    if (needed && effective[i + 1] !== needed)
      return { rule: 'synced', why: `a save left its ${call} unsynced: its calls were ${calls.join(', ')}` }
  }
  if (checksum === undefined || checksum === stateChecksum(JSON.stringify(encodeKept(stack, durable)))) return undefined
  return { rule: 'saved', why: 'a save wrote another state than that of the latest step' }
}
