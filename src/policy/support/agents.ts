import type { Element } from '../../formats/cib/xml.ts'
import { differs, type Limitation, type Pair, unsafe } from './limitation.ts'

/** A primitive, with what its template, its parents and the defaults add. */
export interface Primitive {
  readonly element: Element
  readonly parameters: readonly Pair[]
  readonly promotable: boolean
  /** A node attribute or a constraint of the CIB gives it a promotion score. */
  readonly scored: boolean
}

/** The tools of Pacemaker that an installed OCF agent calls. */
export type ToolsOf = (provider: string, type: string) => readonly string[]

const named = (all: string): ReadonlySet<string> => new Set(all.split(/\s+/))
const classes = named('ocf systemd lsb service stonith')
/** Providers whose agents are known by name. */
const providers = named('heartbeat pacemaker linbit suse rabbitmq')

/** Their purpose is to read or write the CIB or node attributes, or they keep their state there. */
const needTools = named(`ping pingd ethmonitor ovsmonitor ifspeed attribute SysInfo HealthCPU HealthIOWait HealthSMART
  storage-mon NodeUtilization ClusterMon lxd-info machine-info openstack-info openstack-cinder-volume openstack-floating-ip
  openstack-virtual-ip azure-events azure-events-az rabbitmq-cluster rabbitmq-server-ha galera pgsqlms sg_persist
  mpathpersist SAPHana SAPHanaController SAPHanaTopology booth-site`)
/** Only the agent knows which replica has the data, so a fixed promotion score does not do. */
const replicate = named('redis pgsql mysql mariadb db2 SAPInstance drbd')
/** They need the tools for their promotion score alone. */
const score = named('Stateful conntrackd')
/** They use corosync's libraries, which cannot connect to a node. */
const needCorosync = named('controld o2cb clvm')
const setUtilization = named('VirtualDomain Xen')

const absent = "Pacemaker's tools (crm_attribute, attrd_updater and others), which do not work with Muster"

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

function ofOcf({ element, parameters, promotable, scored }: Primitive, toolsOf: ToolsOf): readonly Limitation[] {
  const { id = '', provider = '', type = '' } = element.attributes
  const agent = `${id}: ocf:${provider}:${type}`
  const known = providers.has(provider) ? type : ''
  const streams = parameters.some(({ name, value }) => name === 'rep_mode' && /^a?sync$/.test(value))
  if (needCorosync.has(known)) return [unsafe(element, `${agent} needs the corosync daemon`, id)]
  if (needTools.has(known)) return [unsafe(element, `${agent} needs ${absent}`, id)]
  if (replicate.has(known))
    return promotable || streams ? [unsafe(element, `${agent} manages replication through ${absent}`, id)] : []
  if (setUtilization.has(known))
    return [differs(element, `${agent} cannot update its utilization: that needs ${absent}`)]
  const tools = score.has(known) ? ['crm_attribute'] : toolsOf(provider, type)
  const calls = `${agent} calls ${tools.join(', ')}, and Pacemaker's tools do not work with Muster`
  if (!promotable || scored) return tools.length > 0 ? [differs(element, calls)] : []
  const remedy = `set the node attribute master-${id}`
  return tools.length > 0
    ? [unsafe(element, `${calls}: no instance is promoted unless you ${remedy}`)]
    : [differs(element, `${id} has no promotion score, and agents cannot set one: ${remedy}`)]
}

function ofDevice({ element, parameters }: Primitive): readonly Limitation[] {
  const { id = '', type = '' } = element.attributes
  if (type === 'fence_watchdog') return [unsafe(element, `${id}: watchdog fencing is not supported`, id)]
  if (!type.startsWith('fence_'))
    return [unsafe(element, `${id}: the Linux-HA plugin ${type} is not supported, only fence_* agents`, id)]
  // The agent reports success once its message is on the disk, whether or not a daemon is there to read it.
  const sbd = `${id}: fence_sbd is safe only while sbd runs on every node, and Muster neither starts nor checks it`
  if (type === 'fence_sbd') return [unsafe(element, sbd, id)]
  return parameters
    .filter(({ name, value }) => name === 'pcmk_action_limit' && value !== '1')
    .map(({ at }) => differs(at, `pcmk_action_limit is ignored: ${id} fences one node at a time`))
}
