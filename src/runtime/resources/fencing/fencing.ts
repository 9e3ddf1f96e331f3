import { succeeded } from '../../../../gen/cluster/agent-calls.ts'
import { type Abilities, agentActionOf, consentLasts, isQuery } from '../../../../gen/cluster/fence-devices.ts'
import { isFabric, levelsOf, maySupport, type Topology } from '../../../../gen/cluster/fence-levels.ts'
import type { ConsentAsked, FencingFailed } from '../../../../gen/cluster/fence-scheduler.ts'
import type {
  CallFenceAgent,
  CallRevoked,
  FencingOver,
  FencingPostponed,
  FencingWanted,
  LeftSwitchedOff,
  QueryTopology,
  SelfFencing,
} from '../../../../gen/cluster/fencer.ts'
import { selfReset } from '../../../../gen/cluster/fencer.ts'
import type { Announced, ApplyRequest } from '../../../../gen/cluster/messages.ts'
import { mayCallSbd, type SbdDaemon } from '../../../../gen/cluster/sbd-fencing.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { List, rec, type SortedSet } from '../../../core/value.ts'
import { Intractable } from '../../../policy/intractable.ts'
import { reporting } from '../../daemon/reporting.ts'
import { combineListeners, type Listener } from '../../groups/listeners.ts'
import { withReading } from '../../host/readings.ts'
import { traitsIn } from '../agents/fence-traits.ts'
import { type Fencing, statuses } from '../agents/operation.ts'
import type { Executor } from '../agents/run.ts'
import { isSbdDevice } from '../agents/sbd.ts'
import { entryIn, nameIn } from '../cluster.ts'
import { treeOf } from '../configuration.ts'
import type { ResourceContext } from '../context.ts'
import { fencingCause } from '../log/log-texts.ts'
import { parametersOf } from '../operations.ts'
import { fencingIn } from '../second-reading/fencing.ts'
import { type AbilitiesOf, topologyOf } from './topology.ts'

const noDevices: Topology = rec({ levels: new List([]), devices: new List([]) })

/** Calls the devices that the machine `Fencer` names, and logs the results. */
export function fencing(
  { cluster, here, executor, sendSignal, log, system }: ResourceContext,
  lastSbdOf: (node: NodeId) => SortedSet<SbdDaemon>,
): Listener {
  const abilitiesOf = readingMetadata(executor)
  const nameOf = (node: NodeId): string => nameIn(cluster(), node)
  const assumedReset = (node: NodeId): string => `${nameOf(node)} is assumed to have been reset by its watchdog`
  let selfFencing: SelfFencing['nodes'] | undefined
  const ordered = new Set<NodeId>()
  /** The latest call for each target. */
  const calls = new Map<NodeId, AbortController>()
  /** For each target, the time by which the next call of `on` has to start. */
  const consentEnds = new Map<NodeId, number>()

  async function survey({ node }: QueryTopology): Promise<void> {
    const target = entryIn(cluster(), node)
    const tree = treeOf(cluster().source)
    let topology = noDevices
    try {
      if (target) topology = await topologyOf(cluster(), here(), target, abilitiesOf)
    } catch (error) {
      if (!(error instanceof Intractable)) throw error
      // No device is tried: without the levels, cutting one of two power supplies would count as a successful fencing.
      log('fencing', `fencing-topology: ${error.message.replace('rsc-pattern', 'target-pattern')}`, 'error')
    }
    if (levelsOf(topology, 'off').size === 0 && !selfFencing?.has(node))
      log('fencing', `no fence device or level is configured for ${nameOf(node)}`, 'error')
    for (const { name } of topology.devices.items.filter(one => isFabric(one) && !maySupport(one, 'on')))
      log('fencing', `${name} cannot unfence, because the metadata of its agent lacks the action on`, 'warning')
    const result = rec({ kind: tags.TopologyResult, node, topology })
    const isRead = target && tree && topology !== noDevices
    sendSignal(isRead ? withReading(result, 'fencing', fencingIn(tree, target.name)) : result)
  }

  async function shoot({ device, node: id, name, action, timeout, undelayed }: CallFenceAgent): Promise<void> {
    const parameters = parametersOf(cluster(), here(), device)
    const type = cluster().cib.resources.items.find(one => one.name === device)?.type ?? ''
    if (isSbdDevice(type) && !mayCallSbd(action, lastSbdOf(id))) {
      log(
        'fencing',
        `${device} could not fence ${name}: it ran no sbd with a watchdog when a member last saw it`,
        'warning',
      )
      return sendSignal(rec({ kind: tags.FenceAgentResult, device, node: id, done: false, inconclusive: false }))
    }
    const query = isQuery(action)
    const target = action === 'on' || ordered.has(id) ? undefined : entryIn(cluster(), id)
    if (!query)
      log('fencing', `${action} of ${name} by ${device}${target ? `, since ${fencingCause(target)}` : ''}`, 'warning')
    const call = new AbortController()
    calls.set(id, call)
    const {
      status,
      code,
      reason,
      inconclusive = false,
    } = await executor.fence({
      device: { resource: device, type, parameters },
      target: { name, id },
      timeout,
      action: agentActionOf(action) as Fencing['action'],
      revoked: call.signal,
      undelayed,
      ...(isSbdDevice(type) && { sbd: lastSbdOf(id).items }),
      startBy: action === 'on' ? consentEnds.get(id) : undefined,
    })
    const done = succeeded(status, code)
    const failure = query
      ? inconclusive
        ? 'has no list in which to find'
        : 'is not eligible to fence'
      : action === 'on'
        ? 'could not unfence'
        : 'could not fence'
    if (!done) log('fencing', `${device} ${failure} ${name}${reason ? `: ${reason}` : ''}`, 'warning')
    sendSignal(rec({ kind: tags.FenceAgentResult, device, node: id, done, inconclusive }))
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    SelfFencing: signal => {
      selfFencing = (signal as SelfFencing).nodes
    },
    ConsentAsked: signal => void consentEnds.set((signal as ConsentAsked).node, system.clock.now() + consentLasts),
    Regular: () => ordered.clear(),
    [tags.QueryTopology]: signal => void survey(signal as QueryTopology),
    [tags.CallFenceAgent]: signal => void shoot(signal as CallFenceAgent),
    CallRevoked: signal => calls.get((signal as CallRevoked).node)?.abort(),
    FencingFailed: signal => void ordered.delete((signal as FencingFailed).node),
    [tags.ApplyRequest]: signal => {
      const { order } = signal as ApplyRequest
      if ((order.kind === 'Fence' || order.kind === 'FenceAtOnce') && order.action !== 'on') ordered.add(order.node)
    },
  }
  const logLines: typeof signalHandlers = {
    FencingWanted: signal => {
      const { name, delay, barred } = (signal as FencingWanted).request
      if (delay > 0) log('fencing', `fencing of ${name} waits ${delay / 1000} s: priority-fencing-delay`)
      if (barred.size > 0) log('fencing', `fence devices that are disabled or banned here: ${barred.items.join(', ')}`)
    },
    FencingPostponed: signal =>
      log(
        'fencing',
        `fencing of ${nameOf((signal as FencingPostponed).node)} waits for a call that switches it on to end or time out`,
        'warning',
      ),
    FencingOver: signal => {
      const { node, action, done, succeeded } = signal as FencingOver
      if (done && succeeded.has(selfReset)) log('fencing', assumedReset(node), 'warning')
      else if (done)
        log(
          'fencing',
          `${nameOf(node)} is ${action === 'on' ? 'unfenced' : 'fenced'}`,
          action === 'on' ? 'info' : 'warning',
        )
    },
    LeftSwitchedOff: signal => {
      const { node, devices } = signal as LeftSwitchedOff
      const outcome = `${devices.items.join(', ')} stays switched off until the next reboot by fencing, or until you switch it on`
      log('fencing', `fencing of ${nameOf(node)} was abandoned because the membership changed: ${outcome}`, 'error')
    },
    Announced: signal => {
      const { word, from } = signal as Announced
      if (word.kind === tags.ResetWaitRequest)
        log('fencing', `waiting ${word.time / 1000} s for the watchdog of ${nameOf(word.node)} to reset it`, 'warning')
      if (word.kind === 'Fenced' && word.done && cluster().hosts.get(from) !== here())
        log(
          'fencing',
          word.succeeded.has(selfReset) ? assumedReset(word.node) : `${nameOf(from)} has fenced ${nameOf(word.node)}`,
          'warning',
        )
    },
    FencingFailed: signal => {
      const { node, action, fencers, retry } = signal as FencingFailed
      const what = `${action === 'on' ? 'Unfencing' : 'Fencing'} of ${nameOf(node)}`
      const next = retry > 0 ? `. Next attempt in ${retry / 1000} s` : ''
      log('fencing', `${what} failed on ${fencers.items.map(nameOf).join(', ')}${next}`, 'error')
    },
    [tags.ApplyRequest]: signal => {
      const { order, from } = signal as ApplyRequest
      if (order.kind === 'ConfirmFenced')
        log('fencing', `the operator on ${nameOf(from)} confirms that ${nameOf(order.node)} is off`)
      if (order.kind !== 'Fence' && order.kind !== 'FenceAtOnce') return
      log('fencing', `the operator on ${nameOf(from)} requests fencing (${order.action}) of ${nameOf(order.node)}`)
    },
  }
  return combineListeners([
    { handlerFor: kind => signalHandlers[kind] },
    reporting<Listener>(log, { handlerFor: kind => logLines[kind] }),
  ])
}

const metadataTimeout = 10_000

/** Caches the abilities of each fence agent. The metadata is read again until it lists an action. */
export function readingMetadata(executor: Executor): AbilitiesOf {
  const known = new Map<string, Abilities>()
  return async type => {
    if (known.has(type)) return known.get(type)
    const { status, output = '' } = await executor.run({
      resource: `stonith:${type}`,
      standard: 'stonith',
      provider: '',
      type,
      task: 'meta-data',
      interval: 0,
      timeout: metadataTimeout,
      parameters: new Map(),
      meta: new Map(),
    })
    const { abilities } = traitsIn(output)
    if (abilities.actions.size > 0) known.set(type, abilities)
    return status === statuses.done ? abilities : undefined
  }
}
