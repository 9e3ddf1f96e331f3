import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import {
  foundActive,
  inheritedProbe,
  inheritedRecordAfter,
  inheritedRecordBefore,
} from '../../../gen/cluster/agent-calls.ts'
import { activeInstances } from '../../../gen/cluster/gate/roles.ts'
import { type Instance, type Job, JobShape } from '../../../gen/cluster/outcomes.ts'
import { mapOf, rec } from '../../core/value.ts'
import { decode, encode, type Json } from '../../trace/values.ts'
import type { FileWork } from '../host/file-work.ts'
import { activeRecordFile } from './active-record.ts'
import type { ActionResult, Operation } from './agents/operation.ts'
import type { ResourceContext } from './context.ts'
import { instanceOf, parametersOf } from './operations.ts'
import { rememberedFile } from './remembered-instances.ts'

/**
 * Resources outlive a daemon that is killed, or stopped in maintenance mode. If the CIB drops or changes one meanwhile, only the
 * parameters of its start can find it again, so they are kept in the state folder.
 */
export interface Inheritance {
  /** Reports to the controller the resources that were active under the previous daemon. */
  readonly announce: () => void
  readonly probeOf: (job: Job) => Operation | undefined
  /** Called before each agent call, and again with its result. */
  readonly note: (job: Job, operation: Operation, result?: ActionResult) => void
  /** The recorded instances that were active since the machine has booted. Without boot ids, that may be any. */
  readonly activeSinceBoot: () => readonly Instance[]
  /** Stores the gate's records of this node, if they have changed. */
  readonly remember: (records: NodeRoles | undefined) => void
  /** An operator has confirmed that the instance is stopped. */
  readonly forget: (instance: Instance) => void
  readonly close: () => void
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
const retryMs = 5000

export function inheritance(folder: string, context: ResourceContext): Inheritance {
  const { cluster, here } = context
  return inheritanceOf(folder, context, ({ name }) => JSON.stringify([...parametersOf(cluster(), here(), name)].sort()))
}

/** `configuredNow` is a text that changes with the parameters of the resource. */
export function inheritanceOf(
  folder: string,
  { sendSignal, log, system, writer }: Pick<ResourceContext, 'sendSignal' | 'log' | 'system' | 'writer'>,
  configuredNow: (job: Job) => string,
): Inheritance {
  const file = path.join(folder, 'active-resources.json')
  const stored = activeRecordFile(system.files, file)
  const entries = new Map(load().map(one => [instanceOf(one.probe), one]))
  const reloading = new Map<string, string>()
  const boot = system.bootId()
  const remembered = rememberedFile(system.files, folder, boot, text => log('resource', text, 'warning'))
  const isSinceBoot = (entry?: Entry) => entry !== undefined && (!boot || !entry.boot || entry.boot === boot)
  /** Null until the controller has merged its records with those of a ring. */
  let roles: NodeRoles | undefined | null = null
  let [failing, isOpen] = [false, true]
  let cancel: (() => void) | undefined

  function load(): readonly Entry[] {
    try {
      return (stored.load() as Record<string, Json>[]).map(entryOf)
    } catch {
      // The error is not logged, because it could quote secret parameters.
      log(
        'resource',
        `${file} is unreadable: resources that were removed or changed since the last run are not looked for`,
        'warning',
      )
      return []
    }
  }

  function withoutEntry(): readonly Instance[] {
    if (roles === null) return remembered.loaded
    return roles ? activeInstances(roles).items.filter(one => !isSinceBoot(entries.get(instanceOf(one)))) : []
  }

  function save(): void {
    if (!cancel) return
    cancel()
    cancel = undefined
    writer.update(file, saving, error => {
      if (!failing) log('resource', `cannot update ${file}: ${error.message}`, 'warning')
      failing = true
      if (isOpen) cancel ??= system.clock.after(retryMs, save)
    })
  }

  function* saving(): FileWork {
    const all = [...entries.values()].map(one => ({ ...one, probe: encode(JobShape, one.probe) }))
    yield* stored.save(all as unknown as Json)
    while (remembered.differsFrom(withoutEntry())) yield* remembered.save(withoutEntry())
    failing = false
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
      entries.set(resource, {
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
      entries.set(resource, { ...entry, boot })
    else if (change === 'Keep' || !entries.delete(resource)) return
    saveSoon()
  }

  function saveSoon(): void {
    cancel ??= system.clock.after(Math.max(coalescingMs, entries.size), save)
  }

  return {
    note,
    activeSinceBoot: () =>
      [...entries.values()]
        .filter(isSinceBoot)
        .map(({ probe: { name, number } }) => rec({ name, number }) as Instance)
        .concat(remembered.loaded),
    remember: records => {
      if (records === roles) return
      roles = records
      if (!cancel && remembered.differsFrom(withoutEntry())) saveSoon()
    },
    forget: instance => {
      if (entries.delete(instanceOf(instance))) saveSoon()
    },
    close: () => {
      isOpen = false
      save()
    },
    announce: () => {
      const probes = [...entries.values()].map(one => [one.probe, one.configured !== configuredNow(one.probe)] as const)
      const sameBoot = [...entries.values()].some(one => boot && one.boot === boot)
      if (probes.length > 0) sendSignal(rec({ kind: 'Inherited', probes: mapOf(probes), sameBoot }))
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
