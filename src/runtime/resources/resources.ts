import type { Answer, Cluster, ControllerState, Order } from '../../../gen/cluster.ts'
import type { Named } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import type { Json } from '../../trace/values.ts'
import { answering, type Service } from '../daemon/service.ts'
import { realSystem, type System } from '../daemon/system.ts'
import { type Listener, together } from '../groups/listeners.ts'
import type { ResourceRequest } from '../groups/request.ts'
import { atMost, every } from '../host/clock.ts'
import type { AgentSystem } from './agents/program.ts'
import type { Executor } from './agents/run.ts'
import { realAgents } from './agents/system.ts'
import { alerting } from './alerts/alerts.ts'
import { createAlertSender } from './alerts/sender.ts'
import type { Member } from './cluster.ts'
import { fencing } from './fencing.ts'
import { jobs } from './jobs.ts'
import { membersFor, nodelistNews } from './nodelist.ts'
import { createOperations } from './operations.ts'
import { replacementOf } from './replacement.ts'
import { resourcesStatus } from './status.ts'
import { seconds } from './surroundings.ts'
import { guarded, unsupportedLog } from './unsupported.ts'

/** Runs for the machine `Controller` what it wants to be run on this node, and asks it for what operators want. */
export interface Resources extends Service {
  readonly hears: Listener['hears']
  readonly ask: (request: ResourceRequest) => Json | Promise<Json>
  /** Lets the resources of this node go elsewhere; settles when they have, or when nobody takes care of that any more. */
  readonly retire: () => Promise<void>
  readonly close: () => Promise<void>
}

export interface ResourcesOptions {
  readonly node: Node
  readonly state: () => NodeState
  readonly hear: (signal: Named) => void
  readonly system?: System & AgentSystem
  readonly executor: Executor
  /** As corosync.conf lists them now. */
  readonly members: () => readonly Member[]
  readonly log: (event: string, text: string) => void
}

/** An order is said again when the ring changed before all had heard it. */
const again = 3_000
const tries = 5
/** Stops take their time, but nobody who ends a node waits for ever. */
const longestRetirement = 120_000
/** How often controllers hear how late it is. */
const tick = 60_000

export function createResources(options: ResourcesOptions): Resources {
  const { node, state, hear, executor, members, log, system = { ...realSystem, ...realAgents } } = options
  const { clock } = system
  const at = node.stack.machines.findIndex(machine => machine.name === 'Controller')
  const operations = createOperations()
  const asked = new Map<number, (done: boolean) => void>()
  const alerts = createAlertSender(text => log('alert', text), system.spawn, system)
  let released: (() => void) | undefined
  let count = 0
  const controller = () => state()[at] as unknown as ControllerState
  const cluster = (): Cluster => controller().replica.cluster
  const nodes = () => membersFor(members(), controller())
  const here = () => cluster().hosts.get(node.self) ?? -1
  const around = { cluster, here, operations, executor: guarded(executor, cluster), hear, log, system }
  const running = jobs(around)
  const stopTicking = every(clock, tick, () => hear(rec({ kind: 'Clock', now: seconds(clock) })))

  /** Also those that were configured once, and may still run. */
  const primitives = () => (resourcesStatus(node, state())?.resources ?? []).map(one => one.name)

  /** `undefined`: nobody has answered. */
  async function order(what: Order): Promise<boolean | undefined> {
    const id = ++count
    for (let i = 0; i < tries; i++) {
      const done = await new Promise<boolean | undefined>(resolve => {
        const cancel = clock.after(again, () => resolve(undefined))
        asked.set(id, answer => {
          cancel()
          resolve(answer)
        })
        hear(rec({ kind: 'Ask', id, order: what }))
      })
      if (done !== undefined) return done
    }
    return undefined
  }

  async function obeyed(what: Order): Promise<Json> {
    const done = await order(what)
    if (done) return { done: true }
    return {
      error: done === undefined ? 'the ring does not come to rest: try again' : 'this partition has no quorum',
    }
  }

  const hearers: Readonly<Record<string, (signal: Named) => void>> = {
    Answer: signal => {
      const { id, done } = signal as unknown as Answer
      asked.get(id)?.(done)
      asked.delete(id)
    },
    Released: () => released?.(),
  }

  const resources: Resources = {
    ...together([
      { hears: kind => hearers[kind] },
      running,
      unsupportedLog(cluster, text => log('cib', text)),
      fencing(around),
      nodelistNews(text => log('nodelist', text)),
      alerting({
        self: node.self,
        clock,
        cluster,
        document: () => operations.documentIn(cluster()),
        send: alerts.send,
      }),
    ]),
    requests: answering(
      ['resources', 'resources-configure', 'resources-cleanup', 'resources-standby', 'resources-ticket'],
      request => resources.ask(request),
    ),
    ask: request => {
      switch (request.do) {
        case 'resources':
          return (resourcesStatus(node, state()) ?? null) as unknown as Json
        case 'resources-configure': {
          const made = replacementOf(request.cib, cluster(), nodes(), system.installedTools?.())
          if ('error' in made) return made
          const { warnings, ...change } = made
          const answer = obeyed(rec({ kind: 'Configure', ...change }) as unknown as Order)
          return warnings.length > 0 ? answer.then(done => ({ ...(done as object), warnings })) : answer
        }
        case 'resources-cleanup': {
          const known = primitives()
          if (!known.includes(request.resource))
            return { error: `there is no primitive ${request.resource}; there are ${known.join(', ') || 'none'}` }
          return obeyed(rec({ kind: 'CleanUp', resource: request.resource }) as unknown as Order)
        }
        case 'resources-standby': {
          const { node: name, on } = request
          const id = nodes().find(one => one.name === name || String(one.id) === name)?.id
          if (id === undefined) return { error: `there is no node ${name}` }
          return obeyed(rec({ kind: 'SetStandby', node: id, on }) as unknown as Order)
        }
        case 'resources-ticket': {
          const { ticket, granted } = request
          return obeyed(rec({ kind: 'SetTicket', ticket, granted, standby: false }) as unknown as Order)
        }
      }
    },
    retire: async () => {
      const gone = atMost(clock, longestRetirement, new Promise<void>(resolve => (released = resolve)))
      if (await order(rec({ kind: 'Retire' }) as unknown as Order)) await gone
    },
    shutdown: hurried => {
      log('leaving', 'resources go elsewhere first; stop again to leave at once')
      return Promise.race([resources.retire(), hurried])
    },
    close: async () => {
      stopTicking()
      running.close()
      released?.()
      await Promise.all([executor.close(), alerts.close()])
    },
  }
  return resources
}
