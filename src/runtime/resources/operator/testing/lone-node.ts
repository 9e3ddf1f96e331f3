import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Announce } from '../../../../../gen/cluster/messages.ts'
import type { Named } from '../../../../core/machine.ts'
import { initialState, type Node, nodeStep } from '../../../../core/stack.ts'
import { rec, setOf } from '../../../../core/value.ts'
import { controllerStack } from '../../../../spec-loader/stacks.ts'
import { configureNode } from '../../../control/configure.ts'
import { controlPath, openControl } from '../../../control/control.ts'
import { withTools } from '../../../pacemaker-tools/service.ts'
import { installedAgents } from '../../agents/installed.ts'
import { whyMissing } from '../../agents/missing.ts'
import type { ActionResult, Operation } from '../../agents/operation.ts'
import { findIn } from '../../agents/paths.ts'
import { clusterOf } from '../../cluster.ts'
import { stableRingMs } from '../../patience.ts'
import type { RequestsOptions } from '../../requests.ts'
import { createResources, type Resources } from '../../resources.ts'

/** A one-node cluster (alpha) with its control socket. Its ring delivers at once, and its fake agents only track active names. */
export interface LoneNode {
  readonly folder: string
  readonly resources: Resources
  /** Starts and stops, as `start web`. */
  readonly calls: string[]
  /** The latest call of each, and the resources that are active. */
  readonly operations: Map<string, Operation>
  readonly active: Set<string>
  /** Results that replace success, keyed as in `calls`. */
  readonly results: Map<string, Promise<ActionResult>>
  readonly setQuorum: (quorate: boolean) => void
  readonly close: () => Promise<void>
}

const machines = [
  'CibStore',
  'Replicator',
  'Leases',
  'Attributes',
  'FenceScheduler',
  'FenceHistory',
  'Inheritance',
  'Controller',
  'Executor',
]
/** The disk saves at once. */
const diskAnswers: Readonly<Record<string, string>> = { AwaitSave: 'SaveEnded', CheckStored: 'StoredChecked' }
const members = [{ id: 1, name: 'alpha' }]

export async function loneNode(cib: string, options: Pick<RequestsOptions, 'checkCost'> = {}): Promise<LoneNode> {
  const whole = await controllerStack(false)
  const stack = { name: 'Lone', machines: whole.machines.filter(one => machines.includes(one.name)) }
  const initial = clusterOf(cib, 'cib.xml', members).cluster as never
  const { node } = configureNode(stack, 1, { Controller: { initial } }) as {
    node: Node
  }
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-lone-'))
  const paths = {
    find: findIn,
    ocfRoots: [folder],
    fenceFolders: [path.join(folder, 'sbin')],
    ownUnits: [],
    environment: {},
    initFolder: folder,
    path: '',
  }
  let { state } = nodeStep(node, initialState(node), { kind: 'start' })
  const [calls, results, active] = [[] as string[], new Map<string, Promise<ActionResult>>(), new Set<string>()]

  function sendSignal(signal: Named): void {
    const step = nodeStep(node, state, { kind: 'signal', signal: signal as never }, {})
    state = step.state
    if (signal.kind === 'Announced') resources.handlerFor(signal.kind)?.(signal)
    for (const effect of step.parts.flatMap(part => part.effects)) {
      if (effect.kind !== 'emit') continue
      const { signal: emitted } = effect
      if (emitted.kind === 'Announce')
        queueMicrotask(() => sendSignal(rec({ kind: 'Announced', word: (emitted as Announce).word, from: 1 })))
      else if (emitted.kind in diskAnswers)
        queueMicrotask(() => sendSignal(rec({ ...emitted, kind: diskAnswers[emitted.kind] as string, stored: true })))
      else resources.handlerFor(emitted.kind)?.(emitted)
    }
  }

  const operations = new Map<string, Operation>()
  async function run(operation: Operation): Promise<ActionResult> {
    const { task, action = task, resource } = operation
    operations.set(`${task} ${resource}`, operation)
    if (task === 'meta-data') return results.get(`${task} ${resource}`) ?? { status: 0, code: 0 }
    if (task === 'monitor') return { status: 0, code: active.has(resource) ? 0 : 7 }
    calls.push(`${action} ${resource}`)
    const result = (await results.get(`${task} ${resource}`)) ?? { status: 0, code: 0 }
    if (result.code === 0) active[task === 'stop' ? 'delete' : 'add'](resource)
    return result
  }

  const resources: Resources = createResources({
    ...options,
    node,
    state: () => state,
    members: () => members,
    patience: () => stableRingMs,
    folder,
    sendSignal,
    stop: () => undefined,
    withTools,
    log: () => undefined,
    executor: {
      run,
      whyMissing: agent => whyMissing(agent, paths),
      installed: () => installedAgents(paths),
      fence: async () => ({ status: 0, code: 1 }),
      close: async () => undefined,
    },
  })
  const setQuorum = (quorate: boolean): void => sendSignal(rec({ kind: 'QuorumChanged', quorate }))
  const ring = rec({ rep: 1, seq: 1 })
  sendSignal(rec({ kind: 'Regular', ring, members: setOf([1]) }))
  setQuorum(true)
  sendSignal(rec({ kind: 'SyncDone', ring }))
  const control = await openControl(controlPath(folder), {
    answer: (request, client) => resources.requests?.[request.do]?.(request as never, client) ?? null,
    gone: () => undefined,
  })
  await resources.requests?.['resources-wait']?.({ do: 'resources-wait', timeout: undefined }, 0)
  calls.length = 0
  return {
    folder,
    resources,
    calls,
    operations,
    active,
    results,
    setQuorum,
    close: async () => {
      await Promise.all([control.close(), resources.close()])
      rmSync(folder, { recursive: true })
    },
  }
}
