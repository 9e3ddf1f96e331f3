import {
  activeRecordAfter,
  addressesActiveInstance,
  hasAgent,
  recordedParameters,
} from '../../../../gen/cluster/agent-calls.ts'
import type { Cluster, Planned } from '../../../../gen/cluster/messages.ts'
import { comparesFailure, type Job } from '../../../../gen/cluster/outcomes.ts'
import type { RecoveryHint } from '../../../../gen/cluster/recovery.ts'
import { formerOperations } from '../../../../gen/policy/cib.ts'
import { type Action, allNamed, type SchedulerState } from '../../../../gen/policy/state.ts'
import { key, mapOf, rec } from '../../../core/value.ts'
import { type Attributes, attributesIn, featureSet } from '../../../policy/graph/attributes.ts'
import type { Values } from '../../../policy/graph/configuration.ts'
import { actionAt, resourceAt } from '../../../policy/lookup.ts'
import { nodeNames } from '../../../policy/nodes.ts'
import { longestStartDelay } from '../../../policy/support/limitations.ts'
import type { ActionResult, Operation } from '../agents/operation.ts'
import { configurationOf } from '../configuration.ts'
import { instanceOf, parametersOf, startParametersOf } from '../operations.ts'

/** Turns jobs into agent calls, and remembers with which parameters each resource is active. */
export interface AgentCalls {
  /** Stores the call for a job before the job runs. */
  readonly set: (job: Job, call: Call) => void
  /** `delay` is the `start-delay` in milliseconds, which only the first run has. */
  readonly callOf: (job: Job, notice: RecoveryHint | null) => { readonly operation: Operation; readonly delay: number }
  readonly ended: (operation: Operation, result: ActionResult) => void
  /** Remembers the call as its resource's last failure. */
  readonly failed: (operation: Operation) => void
  /** Compares the parameters of a `compare` job with those that its resource runs with, or last failed with. Undefined if those are not known, or belong to another agent. */
  readonly driftOf: (job: Job) => Drift | undefined
}

interface Drift {
  /** The call with which the resource is, or may be, active; or else the one that failed. */
  readonly running: Operation
  /** The parameters that differ. */
  readonly names: readonly string[]
  /** The start operation sets one of them itself, so a reload would not apply it. */
  readonly ofStart: boolean
}

/** The agent calls of a ring node, which carry the attributes that their actions have in the transition graph. */
interface Calls extends AgentCalls {
  readonly planned: (planned: Planned) => void
  /** `action` is an index into the actions of the latest transition. */
  readonly initiated: (job: Job, action: number) => void
}

type Texts = ReadonlyMap<string, string>

export interface Plan {
  readonly cluster: Cluster
  readonly host: number
  readonly work: SchedulerState
  readonly attributesOf: (action: Action, task: string) => Attributes
}

export interface Call {
  /** The source text of the CIB from which the call was built. */
  readonly source: string
  readonly action: Action | undefined
  /** Whether the call belongs to a transition. */
  readonly planned: boolean
  /** The parameters of the resource, without those of the operation. */
  readonly ofResource: Texts
  readonly attributes: Attributes
  readonly first: boolean
}

export function createCalls(cluster: () => Cluster, here: () => number): Calls {
  /** The plan is built lazily: most transitions have no action for this node, and parsing a new CIB would delay the token. */
  let planned: Planned | undefined
  let made: Plan | undefined
  const latestPlan = (): Plan | undefined => (made ??= planned && planOf(planned))
  const calls = agentCalls({
    unplanned: job => unplannedCall(cluster(), here(), job),
    refreshed: (call, job) => {
      const plan = latestPlan()
      return plan ? refreshed(call, job, plan) : call
    },
  })

  return {
    ...calls,
    planned: signal => {
      planned = signal
      made = undefined
    },
    initiated: (job, action) => {
      const plan = latestPlan()
      if (plan) calls.set(job, callIn(plan, job, actionAt(plan.work, action)))
    },
  }
}

interface Sources {
  readonly unplanned: (job: Job) => Call
  /** Updates the call before each run of a recurring operation. */
  readonly refreshed: (call: Call, job: Job) => Call
}

export function agentCalls(sources: Sources): AgentCalls {
  const calls = new Map<string, Call>()
  /** By resource: the call with which it is active, or may be; and its last stop, which a settling stop repeats. */
  const [active, stopped] = [new Map<string, Operation>(), new Map<string, Operation>()]
  const lastFailed = new Map<string, Operation>()

  return {
    set: (job, call) => void calls.set(key(job), call),
    failed: operation => void lastFailed.set(operation.resource, operation),
    driftOf: job => {
      const { attributes, ofResource } = calls.get(key(job)) ?? sources.unplanned(job)
      calls.delete(key(job))
      const running = (comparesFailure(job) ? lastFailed : active).get(instanceOf(job))
      const wanted = defined(attributes.parameters)
      if (!running || !hasAgent(job, running.standard, running.provider, running.type)) return undefined
      const names = [...new Set([...wanted.keys(), ...running.parameters.keys()])].filter(
        name => name !== 'crm_feature_set' && wanted.get(name) !== running.parameters.get(name),
      )
      return { running, names, ofStart: names.some(name => ofResource.get(name) !== wanted.get(name)) }
    },
    ended: (operation, result) => {
      const { resource, task, interval } = operation
      const change = activeRecordAfter(task, interval, result.status, result.code, active.has(resource))
      if (change === 'Remember') active.set(resource, operation)
      if (change === 'Forget') active.delete(resource)
      if (task === 'stop') stopped.set(resource, operation)
    },
    callOf: (given, notice) => {
      const job = given.task === 'settle' ? (rec({ ...given, task: 'stop' }) as Job) : given
      const { task, interval } = job
      const stored = calls.get(key(job)) ?? sources.unplanned(job)
      const call = interval > 0 ? sources.refreshed(stored, job) : stored
      // A settling stop may follow a stop.
      if (call.planned && (interval > 0 || task === 'stop')) calls.set(key(job), { ...call, first: false })
      else calls.delete(key(job))
      const { meta } = call.attributes
      const resource = instanceOf(job)
      const recorded = active.get(resource) ?? (task === 'stop' ? stopped.get(resource) : undefined)
      const started = addressesActiveInstance(job) ? recorded : undefined
      const { standard, provider, type } = started ?? { ...job, standard: job.class }
      const operation = {
        resource,
        standard,
        provider,
        type,
        task,
        interval,
        timeout: Number(meta.timeout ?? job.timeout),
        parameters: parametersFor(call, started?.parameters),
        // The expected exit code is for the controller.
        meta: defined({
          ...((!call.planned || meta.clone_max === undefined) && cloneMetaOf(task, recorded)),
          ...meta,
          op_target_rc: undefined,
          ...(notice && metaOf(notice)),
        }),
      }
      return { operation, delay: stored.first ? Math.min(Number(meta['start-delay'] ?? 0), longestStartDelay) : 0 }
    },
  }
}

/** A job outside any transition gets only the parameters of its resource and the name of its node. A comparison gets those of a start. */
export function unplannedCall(cluster: Cluster, host: number, job: Job): Call {
  const { source, cib } = cluster
  const ofResource = parametersOf(cluster, host, job.name)
  const parameters = job.task === 'compare' ? startParametersOf(cluster, host, job.name) : ofResource
  const attributes = { parameters: Object.fromEntries(parameters), meta: { on_node: cib.nodes.at(host)?.name } }
  return { source, action: undefined, planned: false, ofResource, attributes, first: false }
}

export function planOf({ cluster, host, transition: { work, synapses } }: Planned): Plan | undefined {
  const configuration = configurationOf(cluster)
  if (!configuration) return undefined
  const { document, resources } = configuration
  const listed = nodeNames(document)
  // Members that the XML does not list go by their node ids.
  const nodes = work.cib.nodes.items.map(({ name }, at) => {
    const id = String(cluster.hosts.keys[cluster.hosts.values.indexOf(at)])
    return listed.find(one => one.name === name) ?? { id, name, kind: 'cluster' as const }
  })
  const attributes = attributesIn({ work, synapses, input: { cib: work.cib, document, resources, nodes } })
  return {
    cluster,
    host,
    work,
    attributesOf: (action, operation) => {
      const node = nodes[action.host ?? -1]
      return attributes(action, { operation, ...(node && { node }) })
    },
  }
}

export function callIn({ cluster, host, attributesOf }: Plan, { name, task, timeout }: Job, action: Action): Call {
  const ofResource = parametersOf(cluster, host, name)
  const attributes = attributesOf(action, task)
  // The XML no longer has the operations of a deleted resource.
  const isDeleted = formerOperations(cluster.cib, name).size > 0
  return {
    source: cluster.source,
    action,
    planned: true,
    ofResource,
    attributes: isDeleted ? { ...attributes, meta: { ...attributes.meta, timeout: String(timeout) } } : attributes,
    first: true,
  }
}

/**
 * Applies changes of its operation to a recurring monitor. The call is kept if the parameters of the resource have changed, because the
 * running instance has the old ones until it is restarted.
 */
function refreshed(call: Call, job: Job, plan: Plan): Call {
  const { work, host, cluster } = plan
  if (call.source === cluster.source || !call.action) return call
  const resource = allNamed(work, job.name).items.find(id => {
    const { number, unique, removed, active } = resourceAt(work, id)
    return !removed && (unique ? number === job.number : active.items.includes(host))
  })
  if (resource === undefined) return call
  const now = callIn(plan, job, rec({ ...call.action, resource, host }) as Action)
  const textOf = ({ ofResource }: Call) => JSON.stringify([...ofResource].sort())
  if (textOf(now) !== textOf(call)) return call
  // Each transition may number anonymous instances differently.
  const meta = { ...now.attributes.meta, clone: call.attributes.meta.clone }
  return { ...now, attributes: { ...now.attributes, meta } }
}

/** `started` holds the parameters of the recorded call, if the job uses that. */
function parametersFor({ attributes, ofResource }: Call, started: Texts | undefined): Texts {
  const all = defined({ ...attributes.parameters, crm_feature_set: featureSet })
  return started ? new Map(recordedParameters(mapOf([...started]), mapOf([...all]), mapOf([...ofResource]))) : all
}

/** A stop or demotion without a plan, or of a deleted clone, gets the clone's attributes from the start, because agents validate them. */
function cloneMetaOf(task: string, recorded: Operation | undefined): Values {
  const names = /^(?:(?:clone|promot|master|globally)|notify$)/
  const all = task === 'stop' || task === 'demote' ? [...(recorded?.meta ?? [])] : []
  return Object.fromEntries(all.filter(([name]) => names.test(name)))
}

function defined(values: Values): Texts {
  return new Map(Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])))
}

const intents = { Local: 'local', Elsewhere: 'elsewhere', Nowhere: 'none' } as const

function metaOf({ planned, left }: RecoveryHint): Values {
  return { start_planned: intents[planned], recoveries_left: left?.toString() }
}
