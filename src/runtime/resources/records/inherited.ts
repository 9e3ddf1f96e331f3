import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import {
  foundActive,
  inheritedProbe,
  inheritedRecordAfter,
  inheritedRecordBefore,
} from '../../../../gen/cluster/agent-calls.ts'
import { activeInstances } from '../../../../gen/cluster/gate/roles.ts'
import { mayBeThisBoot } from '../../../../gen/cluster/inheritance.ts'
import { type Instance, type Job, JobShape } from '../../../../gen/cluster/outcomes.ts'
import { rec, setOf } from '../../../core/value.ts'
import { decode, encode, type Json } from '../../../trace/values.ts'
import { sha256 } from '../../host/checksum.ts'
import { replacing } from '../../host/file-work.ts'
import { withReading } from '../../host/readings.ts'
import type { ActionResult, Operation } from '../agents/operation.ts'
import type { ResourceContext } from '../context.ts'
import { instanceOf, parametersOf } from '../operations.ts'
import { activeRecordFile } from './active-record.ts'
import type { Records } from './records.ts'

/**
 * Resources outlive a daemon that is killed, or stopped in maintenance mode. If the CIB drops or changes one meanwhile, only the
 * parameters of its start can find it again, so they are recorded. `spec/cluster/inheritance.mu` decides what the records mean.
 */
export interface Inheritance {
  /** Reports the records of the previous daemon. */
  readonly announce: () => void
  /** The probes of the resources that may be active. */
  readonly probes: () => readonly Job[]
  readonly probeOf: (job: Job) => Operation | undefined
  /** Called before each agent call, and again with its result. */
  readonly note: (job: Job, operation: Operation, result?: ActionResult) => void
  /** Stores the gate's records of this node, if they have changed. */
  readonly remember: (records: NodeRoles | undefined) => void
  /** An operator has confirmed that the instance is stopped. */
  readonly forget: (instance: Instance) => void
  /** `isSaved`: the durable state is on disk, and will not change any more. */
  readonly close: (isSaved: boolean) => Promise<void>
}

type NodeRoles = Parameters<typeof activeInstances>[0]
type Pairs = readonly (readonly [string, string])[]

interface Entry {
  readonly probe: Job
  /** The resource's own parameters, for comparison. */
  readonly configured: string
  readonly parameters: Pairs
  readonly meta: Pairs
  /** Identifies the boot of the machine during which the resource was active. */
  readonly boot?: string
}

/** Writes are delayed by this time, or by 1 ms for each entry if that is longer, so that a burst of starts causes few of them. */
const coalescingMs = 200
const names = {
  active: 'active-resources.json',
  /** The instances that the gate remembers on this node, and whose parameters are unknown. A node learns of them from the ring. */
  remembered: 'remembered-instances.json',
  lastBoot: 'last-boot',
  finishedStart: 'finished-start',
} as const
/** In memory, each entry has a file of its own, so that a start does not write the whole list. */
const entryPrefix = 'active-'

/** `starts` is the number of earlier starts of this node. */
export function inheritance(records: Records, starts: number, context: ResourceContext): Inheritance {
  const { cluster, here } = context
  return inheritanceOf(records, starts, context, ({ name }) =>
    JSON.stringify([...parametersOf(cluster(), here(), name)].sort()),
  )
}

/** `configuredNow` is a text that changes with the parameters of the resource. */
export function inheritanceOf(
  records: Records,
  starts: number,
  { sendSignal, log, system }: Pick<ResourceContext, 'sendSignal' | 'log' | 'system'>,
  configuredNow: (job: Job) => string,
): Inheritance {
  const { memory, bootOf } = records
  const file = path.join(records.folder, names.active)
  const stored = activeRecordFile(system.files, file)
  const inMemory = memory.names().filter(name => name.startsWith(entryPrefix))
  const found = [
    loadEntries(stored.load),
    ...inMemory.map(name => loadEntries(() => [JSON.parse(memory.read(name) ?? '')])),
  ]
  const entries = new Map(found.flat().map(one => [instanceOf(one.probe), one]))
  const reloading = new Map<string, string>()
  const boot = system.bootId()
  const remembered = records.load(
    names.remembered,
    rememberedIn,
    'only the other members may still know of its instances',
  )
  const finished = /^(\d{1,15})\n$/.exec(records.take(names.finishedStart) ?? '')?.[1] ?? ''
  let lastRemembered = printRemembered(remembered?.instances ?? [])
  let roles: NodeRoles | undefined | null = null
  let cancel: (() => void) | undefined

  function loadEntries(read: () => Json): readonly Entry[] {
    try {
      return (read() as Record<string, Json>[]).map(entryOf)
    } catch {
      // The error is not logged, because it could quote secret parameters.
      const text = `${file} is unreadable: resources that were removed or changed since the last run are not looked for`
      log('resource', text, 'warning')
      return []
    }
  }

  function printRemembered(instances: readonly Instance[]): string {
    return JSON.stringify({ boot, instances: instances.map(({ name, number }) => ({ name, number })) })
  }

  function setEntry(resource: string, entry: Entry | undefined): void {
    const name = entryPrefix + sha256(resource)
    if (entry) {
      entries.set(resource, entry)
      records.keep(name, JSON.stringify(jsonOf(entry)))
    } else if (entries.delete(resource)) memory.remove(name)
    else return
    saveSoon()
  }

  function saveSoon(): void {
    cancel ??= system.clock.after(Math.max(coalescingMs, entries.size), save)
  }

  function save(): void {
    if (!cancel) return
    cancel()
    cancel = undefined
    records.store(names.active, () => stored.save([...entries.values()].map(jsonOf)))
    saveRemembered()
  }

  /** Nothing is known until the controller has merged its records with those of a ring. */
  function saveRemembered(): void {
    if (roles === null) return
    const hasEntry = (one: Instance): boolean =>
      entries.has(instanceOf(one)) && mayBeThisBoot(bootOf(entries.get(instanceOf(one))?.boot))
    const text = printRemembered(roles ? activeInstances(roles).items.filter(one => !hasEntry(one)) : [])
    if (text !== lastRemembered) records.write(names.remembered, text)
    lastRemembered = text
  }

  function announce(): void {
    const lastBoot = records.load(
      names.lastBoot,
      text => /^(.+)\n$/.exec(text)?.[1],
      'no reset of this machine is proven',
    )
    const active = [...entries.values()].map(({ probe, configured, boot }) =>
      rec({ probe, changed: configured !== configuredNow(probe), boot: bootOf(boot) }),
    )
    if (boot && lastBoot !== boot) records.write(names.lastBoot, `${boot}\n`)
    // The predecessor's disk may not have taken them, or its release may not have kept them in memory.
    for (const [resource, entry] of [...entries]) setEntry(resource, entry)
    const found = rec({
      kind: 'RecordsFound',
      lastStart: bootOf(lastBoot),
      active: setOf(active),
      remembered: setOf(remembered?.instances ?? []),
      rememberedIn: bootOf(remembered?.boot),
      starts,
      finishedStart: Number(finished),
    })
    const hashOf = (id: string | undefined): string => (id ? sha256(id).slice(0, 16) : '')
    const boots = { boot: hashOf(boot), lastBoot: hashOf(lastBoot), rememberedIn: hashOf(remembered?.boot) }
    const activeIn = Object.fromEntries([...entries].map(([name, one]) => [name, hashOf(one.boot)]))
    sendSignal(withReading(found, 'records', { ...boots, active: activeIn, finished }))
  }

  function note(job: Job, operation: Operation, result?: ActionResult): void {
    const { resource, parameters, meta } = operation
    const entry = entries.get(resource)
    const change = result
      ? inheritedRecordAfter(job, result.status, result.code, entry !== undefined, isCallOf(entry, operation))
      : inheritedRecordBefore(job)
    // The CIB may change while an agent runs.
    if (!result && job.task === 'reload-agent') reloading.set(resource, configuredNow(job))
    const configured = result && job.task === 'reload-agent' ? reloading.get(resource) : undefined
    if (configured !== undefined) reloading.delete(resource)
    if (change === 'Remember') {
      const kept = [...meta].filter(([name]) => name !== 'name' && !name.startsWith('notify_'))
      setEntry(resource, {
        probe: inheritedProbe(job),
        configured: configured ?? configuredNow(job),
        parameters: [...parameters],
        meta: kept,
        boot,
      })
    } else if (
      entry &&
      entry.boot !== boot &&
      result &&
      job.task === 'monitor' &&
      foundActive(result.status, result.code)
    )
      setEntry(resource, { ...entry, boot })
    else if (change === 'Forget') setEntry(resource, undefined)
  }

  return {
    note,
    announce,
    probes: () => [...entries.values()].map(one => one.probe),
    remember: now => {
      if (now === roles) return
      roles = now
      if (!cancel) saveRemembered()
    },
    forget: instance => setEntry(instanceOf(instance), undefined),
    close: isSaved => {
      save()
      if (isSaved) records.store(names.finishedStart, file => replacing(file, `${starts + 1}\n`))
      return records.close(entries.size === 0 && lastRemembered === printRemembered([]))
    },
    probeOf: job => {
      const { task, interval } = job
      const resource = instanceOf(job)
      const entry = entries.get(resource)
      return (
        entry && {
          resource,
          standard: entry.probe.class,
          provider: entry.probe.provider,
          type: entry.probe.type,
          task,
          interval,
          timeout: Math.max(job.timeout, entry.probe.timeout),
          parameters: new Map(entry.parameters),
          meta: new Map(entry.meta),
        }
      )
    },
  }
}

function isCallOf(entry: Entry | undefined, { standard, provider, type, parameters }: Operation): boolean {
  if (entry?.probe.class !== standard || entry.probe.provider !== provider || entry.probe.type !== type) return false
  return isDeepStrictEqual(new Map(entry.parameters), new Map(parameters))
}

function jsonOf(entry: Entry): Json {
  return { ...entry, probe: encode(JobShape, entry.probe) } as unknown as Json
}

function rememberedIn(text: string): { readonly boot: string | undefined; readonly instances: readonly Instance[] } {
  const { boot, instances } = JSON.parse(text)
  return { boot: typeof boot === 'string' ? boot : undefined, instances: instances.map(checkedInstance) }
}

function checkedInstance({ name, number }: Instance): Instance {
  if (typeof name !== 'string' || !(number === null || Number.isSafeInteger(number))) throw new TypeError('malformed')
  return rec({ name, number })
}

function entryOf({ probe, configured, parameters, meta, boot }: Record<string, Json>): Entry {
  const job = decode(JobShape, probe)
  if ('misfit' in job || typeof configured !== 'string' || !isPairs(parameters) || !isPairs(meta))
    throw new TypeError('malformed')
  return { probe: job.value as Job, configured, parameters, meta, ...(typeof boot === 'string' && { boot }) }
}

function isPairs(json: unknown): json is Pairs {
  return (
    Array.isArray(json) &&
    json.every(one => Array.isArray(one) && one.length === 2 && one.every(text => typeof text === 'string'))
  )
}
