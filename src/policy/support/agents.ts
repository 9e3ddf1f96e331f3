import type { Element } from '../../formats/cib/xml.ts'
import { differs, type Limitation, type Pair, unsafe } from './limitation.ts'

/** A primitive, with the settings that it inherits from its template, its parents and the defaults. */
interface Primitive {
  readonly element: Element
  readonly parameters: readonly Pair[]
  readonly promotable: boolean
  /** A node attribute or a constraint of the CIB gives it a promotion score. */
  readonly scored: boolean
}

/** The tools of Pacemaker that an installed OCF agent calls, and that would not reach Muster. */
export type ToolsOf = (provider: string, type: string) => readonly string[]

const named = (all: string): ReadonlySet<string> => new Set(all.split(/\s+/))
const classes = named('ocf systemd lsb service stonith')
/** Providers whose agents are known by name. */
const providers = named('heartbeat pacemaker')

/** Agents that need more than the tools which Muster gives them. */
const unserved: readonly (readonly [agents: ReadonlySet<string>, why: string])[] = [
  [named('o2cb'), "needs ocfs2_controld, a client of Pacemaker's daemons"],
  [named('pingd'), 'needs the pingd daemon: use ocf:pacemaker:ping'],
  [named('ClusterMon'), 'needs crm_mon as a daemon, which Muster does not provide'],
  [named('booth-site'), 'needs crm_ticket, which Muster does not provide'],
]

/** These agents, or their hooks, call tools only in /usr/sbin, and would take a failed call for an attribute that is not set. */
const needingWrappers = named('rabbitmq-server-ha SAPHana SAPHanaController')

export function agentLimitations(primitive: Primitive, toolsOf: ToolsOf): readonly Limitation[] {
  const { element } = primitive
  const { id = '', class: standard = '' } = element.attributes
  if (!classes.has(standard))
    return [
      unsafe(element, `${id}: resource class "${standard}" is not supported, only ${[...classes].join(', ')}`, id),
    ]
  if (standard === 'stonith') return ofDevice(primitive)
  if (standard === 'ocf') return ofOcf(primitive, toolsOf)
  return primitive.promotable ? [unsafe(element, `${id}: a ${standard} resource cannot be promoted`, id)] : []
}

function ofOcf({ element, promotable, scored }: Primitive, toolsOf: ToolsOf): readonly Limitation[] {
  const { id = '', provider = '', type = '' } = element.attributes
  const agent = `${id}: ocf:${provider}:${type}`
  const known = providers.has(provider) ? type : ''
  const why = unserved.find(([agents]) => agents.has(known))?.[1]
  if (why !== undefined) return [unsafe(element, `${agent} ${why}`, id)]
  const tools = toolsOf(provider, type)
  if (tools.length === 0) return []
  const neverPromoted = promotable && !scored && tools.some(tool => /crm_(master|attribute)$/.test(tool))
  const lack = tools.every(tool => tool.startsWith('/'))
    ? "which is not Muster's on this machine: run muster tools install on every node"
    : 'which Muster does not provide'
  return [
    (neverPromoted || needingWrappers.has(type) ? unsafe : differs)(
      element,
      `${agent} calls ${tools.join(', ')}, ${lack}`,
    ),
  ]
}

function ofDevice({ element, parameters }: Primitive): readonly Limitation[] {
  const { id = '', type = '' } = element.attributes
  if (type === 'fence_watchdog') {
    const instead = 'stonith-watchdog-timeout applies to every node that runs with --watchdog'
    return [unsafe(element, `${id}: fence_watchdog is not supported; ${instead}`, id)]
  }
  if (type === 'null')
    return [differs(element, `${id}: the plugin null reports success without fencing, so it is only for tests`)]
  if (!type.startsWith('fence_') && !type.startsWith('external/'))
    return [
      unsafe(
        element,
        `${id}: the Linux-HA plugin ${type} is not supported, only fence_* agents and external/* plugins`,
        id,
      ),
    ]
  const limits = parameters
    .filter(({ name, value }) => name === 'pcmk_action_limit' && value !== '1')
    .map(({ at }) => differs(at, `pcmk_action_limit is ignored: ${id} fences one node at a time`))
  if (type !== 'fence_scsi' || parameters.some(({ name }) => name === 'key')) return limits
  const need = 'reads its keys from corosync-cmapctl, so every node needs --corosync-ipc, or else unfencing fails'
  return [...limits, differs(element, `${id}: fence_scsi ${need}`)]
}
