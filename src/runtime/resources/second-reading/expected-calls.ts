import type { CallFenceAgent } from '../../../../gen/cluster/fencer.ts'
import type { Cluster, Execute, Planned, RunAgent } from '../../../../gen/cluster/messages.ts'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Named } from '../../../core/machine.ts'
import { key } from '../../../core/value.ts'
import type { Configured } from '../../../trace/observations.ts'
import type { Listener } from '../../groups/listeners.ts'
import type { CompareCall, ObservedAction } from '../agents/observed.ts'
import type { Program } from '../agents/program.ts'
import { treeOf } from '../configuration.ts'
import { fenceDeviations, fenceTimes, ocfDeviations } from './comparison.ts'
import { type Definition, definitionIn, type Found, millisecondsOf } from './definitions.ts'

export interface ExpectedCalls extends Listener {
  readonly compare: CompareCall
}

/** The definitions that a call may have, since the CIB can change between a plan and its actions. */
interface Expected {
  readonly definitions: readonly Found[]
  delay?: number | undefined
}

const activating = ['start', 'reload-agent', 'migrate_from', 'expect']
/** These may go to the resource as it was started. */
const lowering = ['stop', 'demote', 'notify']
const maxDefinitions = 8
const maxDeviations = 8
const longestDelay = 300_000

/** Follows the calls of the machines, and compares the process of each with the definition of its resource in the CIB. */
export function expectedCalls(cluster: () => Cluster): ExpectedCalls {
  let planned: Cluster | undefined
  /** By job, from its `Execute`; and by call, from its latest `Run`. */
  const [ordered, running] = [new Map<string, Expected>(), new Map<string, Expected>()]
  /** By instance, since this process has started it. */
  const started = new Map<string, readonly Found[]>()
  const fencings = new Map<string, { readonly call: CallFenceAgent; readonly definitions: readonly Found[] }>()
  const delayed = new Map<string, Expected>()

  function lookUp(name: string, from: Cluster | undefined): Found {
    const tree = from && treeOf(from.source)
    return tree && definitionIn(tree, name)
  }

  function order({ job, action }: Execute): void {
    const [instance, isProbe] = [instanceOf(job), job.task === 'monitor' && job.interval === 0]
    if (job.task === 'compare') return
    // A probe outside a plan may have the parameters that an earlier process recorded.
    const own = action >= 0 ? lookUp(job.name, planned) : isProbe ? 'unknown' : lookUp(job.name, cluster())
    const expected: Expected = { definitions: [own], delay: action >= 0 ? startDelayOf(job, own) : undefined }
    ordered.set(key(job), expected)
    // An urgent action ends the delay of those before it.
    const before = delayed.get(instance)
    if (before) before.delay = undefined
    delayed.set(instance, expected)
  }

  function run({ job }: RunAgent): void {
    const [instance, own] = [instanceOf(job), ordered.get(key(job))]
    if (job.interval === 0) ordered.delete(key(job))
    const latest = [cluster(), ...(job.interval > 0 ? [planned] : [])].map(from => lookUp(job.name, from))
    const expected = { definitions: distinct([...(own?.definitions ?? []), ...latest]), delay: own?.delay }
    if (own) own.delay = undefined
    if (delayed.get(instance) === own) delayed.set(instance, expected)
    running.set(`${instance} ${job.task === 'settle' ? 'stop' : job.task} ${job.interval}`, expected)
    const before = started.get(instance)
    if (before && (activating.includes(job.task) || (job.task === 'monitor' && job.interval === 0)))
      started.set(instance, distinct([...before, ...expected.definitions]))
  }

  function compareJob(action: ObservedAction, program: Program): Configured | undefined {
    const { resource, task, interval } = action
    const expected = running.get(`${resource} ${task} ${interval}`)
    if (!expected) return undefined
    if (task === 'start') started.set(resource, expected.definitions)
    const asStarted = lowering.includes(task) ? (started.get(resource) ?? ['unknown' as const]) : []
    const found = closest(
      task === 'stop' ? asStarted : [...expected.definitions, ...asStarted],
      expected.definitions,
      (one, open) => {
        if (program.input !== undefined) return fenceDeviations(program.input, one, open, undefined)
        return 'OCF_RESOURCE_INSTANCE' in program.env ? ocfDeviations(program, one, open, action) : []
      },
    )
    return found && { deviations: found.deviations, ...(expected.delay && { delay: [expected.delay] }) }
  }

  function compareFencing(action: ObservedAction, { input = '' }: Program): Configured | undefined {
    const fencing = fencings.get(`${action.resource} ${action.target}`)
    if (!fencing || input.startsWith('action=metadata\n')) return undefined
    const { call, definitions } = fencing
    const aimed = action.task === 'list' ? undefined : call
    const found = closest(definitions, [], (one, open) => fenceDeviations(input, one, open, aimed))
    const isPlain = found && definitions.length === 1
    return found && { deviations: found.deviations, ...(isPlain && fenceTimes(input, found.definition, action, call)) }
  }

  const handlers: Readonly<Record<string, (signal: never) => void>> = {
    Planned: (signal: Planned) => (planned = signal.cluster),
    Execute: order,
    [tags.RunAgent]: run,
    [tags.CallFenceAgent]: (call: CallFenceAgent) => {
      // The call of an earlier ring may still wait for its delay.
      const name = `${call.device} ${call.name}`
      const earlier = fencings.get(name)?.definitions.slice(-1) ?? []
      fencings.set(name, { call, definitions: distinct([...earlier, lookUp(call.device, cluster())]) })
    },
  }
  return {
    handlerFor: kind => handlers[kind] as ((signal: Named) => void) | undefined,
    compare: (action, program) => (action.target === undefined ? compareJob : compareFencing)(action, program),
  }
}

/** The candidate with the fewest deviations. A parameter that one of them or of `others` leaves open is not compared. */
function closest(
  candidates: readonly Found[],
  others: readonly Found[],
  deviationsOf: (definition: Definition, open: ReadonlySet<string>) => string[],
): { readonly definition: Definition; readonly deviations: readonly string[] } | undefined {
  if ([...candidates, ...others].includes('unknown') || candidates.includes(undefined)) return undefined
  const open = new Set([...candidates, ...others].flatMap(one => (typeof one === 'object' ? [...one.open] : [])))
  return (candidates as readonly Definition[])
    .map(definition => ({ definition, deviations: deviationsOf(definition, open).slice(0, maxDeviations) }))
    .sort((a, b) => a.deviations.length - b.deviations.length)[0]
}

/** Each version of the CIB has its own objects, also for a definition that has not changed. */
function distinct(all: readonly Found[]): readonly Found[] {
  const textOf = (one: Found): unknown =>
    typeof one === 'object' ? JSON.stringify([one.provider, one.type, [...one.parameters], [...one.open]]) : one
  const objects = [...new Set(all)]
  const kept = objects.length > 1 ? [...new Map(objects.map(one => [textOf(one), one])).values()] : objects
  return kept.length > maxDefinitions ? ['unknown'] : kept
}

function startDelayOf({ task, interval }: Job, definition: Found): number | undefined {
  const operations = typeof definition === 'object' ? definition.operations : []
  const own = operations.filter(({ attributes }) => attributes.name === task)
  const intervals = own.map(({ attributes }) => millisecondsOf(attributes.interval ?? '0'))
  const text = intervals.includes(undefined) ? undefined : own[intervals.indexOf(interval)]?.attributes['start-delay']
  const delay = millisecondsOf(text ?? '')
  return delay && Math.min(delay, longestDelay)
}

const instanceOf = ({ name, number }: Job): string => (number === null ? name : `${name}:${number}`)
