import type { ControllerState } from '../../../gen/cluster/controller.ts'
import type { Configuration } from '../../../gen/cluster/messages.ts'
import { rec } from '../../core/value.ts'
import { bare } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { type Author, keepingLabels, withOverridesRecorded, withoutLabels } from '../../policy/edits/authorship.ts'
import type { Json } from '../../trace/values.ts'
import type { Handlers } from '../daemon/service.ts'
import { quorumReport } from '../groups/quorum-info.ts'
import { awaitWithTimeout } from '../host/clock.ts'
import { readRequest } from '../protocol/request.ts'
import { attributesOf, offlineAttributesOf } from '../resources/attributes.ts'
import { byHand } from '../resources/by-hand.ts'
import type { EditRequest, Refused } from '../resources/cib/editor.ts'
import { entryIn, nameIn } from '../resources/cluster.ts'
import { type ResourceContext, seconds } from '../resources/context.ts'
import { fenceHistoryOf } from '../resources/fencing/fence-history.ts'
import { failedPlanNotes } from '../resources/log/failed-plans.ts'
import { machineState } from '../resources/machines.ts'
import type { Requests, RequestsOptions } from '../resources/requests.ts'
import { isIdle } from '../resources/status/status.ts'
import { withStatus } from '../resources/status-xml.ts'
import { exit, ToolError } from './exit.ts'
import { toolStateOf } from './reader.ts'
import { fileTarget, runTool } from './run-tool.ts'
import { ownProperties } from './stack-details.ts'
import { timeText } from './time-text.ts'
import type { ClusterNode, LiveCluster, Output, Target } from './tool.ts'

/**
 * Adds the request `tool`, which runs one of Pacemaker's command-line tools inside the node. A script starts `client.cts` (for agents) or
 * `wrapper.ts` (for pcs and crmsh), which sends the command line over the control socket. `run-tool.ts` selects the tool, and each tool
 * has its own file. Tools change the cluster through `handlers` and `editor`.
 */
export function withTools(
  handlers: Handlers,
  { editor, order }: Pick<Requests, 'editor' | 'order'>,
  { node, state }: RequestsOptions,
  context: ResourceContext,
  clusterName: () => string = () => '',
): Handlers {
  const { cluster, system } = context
  const manual = byHand(context)
  const controller = (): ControllerState => machineState(node, state(), 'Controller') as ControllerState
  const started = seconds(system.clock)
  const trees = new WeakMap<Configuration, Element>()

  function configuration(): Element {
    const root = trees.get(editor.configuration()) ?? bare(editor.current())
    trees.set(editor.configuration(), root)
    return root
  }

  /** A CIB that was never changed counts as written at the start of the node, since ha_cluster_exporter needs a time. */
  function current(root: Element, parameters?: 'masked'): Element {
    const last = editor.configuration().edits.history.at(0)
    const written = {
      'cib-last-written': timeText(last?.remark.at ?? started),
      ...(last && { 'update-origin': nameIn(cluster(), last.origin) }),
    }
    return withStatus({ ...root, attributes: { ...root.attributes, ...written } }, node, state(), parameters)
  }

  function checked(answer: Json | undefined): Json {
    const { error, code, incomplete } = answer as Partial<Refused>
    if (error === undefined) return answer as Json
    if (code === 'timeout' || incomplete) throw new ToolError(exit.timeout, error)
    if (!controller().quorate) throw new ToolError(exit.noQuorum, error)
    if (code === 'stale') throw new ToolError(exit.old, error)
    // A validation error of a CIB begins with its line and column.
    throw new ToolError(/^\d+:\d+: /.test(error) ? exit.badConfiguration : exit.error, error)
  }

  /** Names and values have the same limits as on the control socket. */
  async function ask(given: Parameters<LiveCluster['ask']>[0], client: number): Promise<Json> {
    const request = readRequest(JSON.stringify(given))
    if ('error' in request) throw new ToolError(exit.usage, request.error)
    return checked(await handlers[given.do]?.(request as never, client))
  }

  async function edit(request: EditRequest): Promise<Output> {
    const change: EditRequest['change'] = root => {
      const result = request.change(root)
      return 'error' in result ? result : withOverridesRecorded(root, keepingLabels(root, result))
    }
    const { warnings = [] } = checked(await editor.edit({ ...request, change })) as {
      readonly warnings?: readonly string[]
    }
    return { code: exit.ok, stdout: '', stderr: warnings.map(one => `warning: ${one}\n`).join('') }
  }

  async function within<T>(ms: number | undefined, work: Promise<T>): Promise<T> {
    if (ms === undefined) return work
    const ended = work.then(
      result => () => result,
      error => () => Promise.reject(error),
    )
    const outcome = await awaitWithTimeout(system.clock, ms, ended)
    if (!outcome) throw new ToolError(exit.timeout, `timed out after ${ms} ms. A change may still take effect`)
    return outcome()
  }

  async function setFailCount(name: string, entry: Parameters<LiveCluster['setFailCount']>[1]): Promise<void> {
    const { members } = controller()
    const id = members.items.find(one => nameIn(cluster(), one) === name)
    if (id === undefined)
      throw new ToolError(exit.unimplemented, `${name} is no member of the ring: use crm_resource --cleanup or --fail`)
    checked(await order('SetFailCount', { node: id, entry: rec({ ...entry, last: null, reason: '' }) }))
  }

  function live(client: number, author: Author): LiveCluster {
    const { members, quorate } = quorumReport(node, state())?.verdict ?? controller()
    const nodeOf = (id: number): ClusterNode => ({
      id,
      name: nameIn(cluster(), id),
      // Between two rings the controller has no members.
      member: members.size > 0 ? members.has(id) : id === node.self || Boolean(entryIn(cluster(), id)?.peer?.member),
    })
    return {
      self: nodeOf(node.self),
      nodes: cluster().hosts.keys.map(nodeOf),
      quorate,
      settled: () => isIdle(controller()),
      roundTrip: async () => void checked(await order('Barrier', {})),
      within,
      lastRingsOf: id => {
        const { lastShared, lastFenced } = machineState(node, state(), 'Attributes') ?? {}
        return { lastShared: lastShared?.get(id) ?? null, lastFenced: lastFenced?.get(id) ?? null }
      },
      attributes: () => [...attributesOf(node, state()), ...offlineAttributesOf(node, state())],
      setTransient: async change => void (await ask({ do: 'attribute-set', offline: true, ...change }, client)),
      setFailCount,
      setPermanent: async change => void (await ask({ do: 'cib-attribute', ...change, author }, client)),
      author,
      edit,
      byHand: manual,
      ask: request => ask(request, client),
    }
  }

  function targetFor(client: number, author: Author): Target {
    return {
      now: seconds(system.clock),
      configuration,
      withStatus: () => current(configuration()),
      verbatim: ({ status }) => {
        const root = withoutLabels(editor.current())
        return status ? current(root) : root
      },
      fencings: () => fenceHistoryOf(node, state()),
      cluster: () => live(client, author),
      ownProperties: () => ownProperties(clusterName()),
      failedPlan: () => failedPlanNotes(controller()),
    }
  }

  return {
    ...handlers,
    tool: (request, client) => {
      const target = targetFor(client, request.instance ? 'agent' : 'tool')
      return runTool(request, request.cib === undefined ? target : fileTarget(request.cib, target.now))
    },
    'tool-state': (_, client) => {
      const cib = current(bare(withoutLabels(editor.current())), 'masked')
      return toolStateOf(targetFor(client, 'tool'), cib) as unknown as Json
    },
  }
}
