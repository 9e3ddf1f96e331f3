import type { Configuration, ControllerState } from '../../../../gen/cluster.ts'
import { bare } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import type { Json } from '../../../trace/values.ts'
import type { Handlers } from '../../daemon/service.ts'
import { readRequest } from '../../groups/request.ts'
import { attributesOf } from '../attributes.ts'
import type { Editor } from '../cib/editor.ts'
import { entryIn, nameIn } from '../cluster.ts'
import { machineState } from '../machines.ts'
import type { RequestsOptions } from '../requests.ts'
import { withStatus } from '../status-xml.ts'
import { type Surroundings, seconds } from '../surroundings.ts'
import { exit, ToolError } from './exit.ts'
import { fileTarget, runTool } from './run-tool.ts'
import type { ClusterNode, LiveCluster, Target } from './tool.ts'

/** Adds the request `tool` to `handlers`, through which the tools set attributes. */
export function withTools(
  handlers: Handlers,
  editor: Editor,
  { node, state }: RequestsOptions,
  { cluster, system }: Surroundings,
): Handlers {
  const controller = (): ControllerState => machineState(node, state(), 'Controller') as ControllerState
  const trees = new WeakMap<Configuration, Element>()

  function configuration(): Element {
    const root = trees.get(editor.configuration()) ?? bare(editor.current())
    trees.set(editor.configuration(), root)
    return root
  }

  function check(answer: Json | undefined): void {
    const { error } = answer as { readonly error?: string }
    if (error !== undefined) throw new ToolError(controller().quorate ? exit.error : exit.noQuorum, error)
  }

  /** Names and values have the same limits as on the control socket. */
  async function ask(verb: 'attribute-set' | 'cib-attribute', fields: object, client: number): Promise<void> {
    const request = readRequest(JSON.stringify({ do: verb, ...fields }))
    if ('error' in request) throw new ToolError(exit.usage, request.error)
    check(await handlers[verb]?.(request as never, client))
  }

  function live(client: number): LiveCluster {
    const { members, quorate } = controller()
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
      attributes: () => attributesOf(node, state()),
      setTransient: change => ask('attribute-set', change, client),
      setPermanent: change => ask('cib-attribute', change, client),
      edit: async (summary, change) => check(await editor.edit({ summary, change })),
    }
  }

  return {
    ...handlers,
    tool: (request, client) => {
      const now = seconds(system.clock)
      const target: Target = {
        now,
        configuration,
        withStatus: () => withStatus(configuration(), node, state()),
        cluster: () => live(client),
      }
      return runTool(request, request.cib === undefined ? target : fileTarget(request.cib, now))
    },
  }
}
