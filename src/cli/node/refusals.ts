import { readConfText } from '../../advise/corosync/file.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import type { NodeId } from '../../core/machine.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import type { ConfSource, LoadedConf } from '../../runtime/control/reload.ts'
import type { Nodes } from '../../runtime/node/peers.ts'

/** Link errors that corosync refuses, but with which a Muster node starts after a warning. */
const linkErrorCodes = ['CF023', 'CF024']

/** Finds a new link error caused by a change of nodes or links. The ring's corosync nodes would refuse that reload. */
export function newLinkError(
  before: ConfSource,
  conf: CorosyncConf,
  diagnostics: readonly Diagnostic[],
): Diagnostic | undefined {
  const wiring = ({ spans }: CorosyncConf): string => `${[...spans.keys()].filter(path => /_addr$/.test(path)).sort()}`
  if (wiring(before.conf) === wiring(conf)) return undefined
  const known = readConfText(before.text, conf.file, 'Muster').diagnostics.map(one => one.message)
  return diagnostics.find(one => linkErrorCodes.includes(one.code) && !known.includes(one.message))
}

/** Returns the reason why a running node cannot change from one configuration to the other, if there is one. */
export function refusedChange(
  before: LoadedConf<Nodes>,
  now: LoadedConf<Nodes>,
  { self, resources }: { readonly self: NodeId; readonly resources: boolean },
): string | undefined {
  const { conf } = now.source
  if (!now.nodes.listing.ids.has(self))
    return `${conf.file}: the local node ${self} is no longer in the nodelist; stop it`
  return (
    changedTransport(before.source.conf, conf) ??
    movedNode(before, now) ??
    (resources ? (sharedName(conf) ?? refusedWithResources(before.nodes, now)) : undefined)
  )
}

function changedTransport(before: CorosyncConf, conf: CorosyncConf): string | undefined {
  const changed = conf.knet?.links.find(({ link, sctp }) =>
    before.knet?.links.some(one => one.link === link && one.sctp !== sctp),
  )
  if (!changed) return undefined
  const position = positionOf(conf, `totem.interface.${changed.link}.knet_transport`)
  return `${position}: a reload cannot change the knet_transport of link ${changed.link}; ${inTwoSteps('the link')}`
}

/** Refuses a changed address. A new spelling of the same address, or a name that now resolves differently, is no change. */
function movedNode(before: LoadedConf<Nodes>, now: LoadedConf<Nodes>): string | undefined {
  const { conf } = now.source
  for (const [i, { id }] of conf.nodes.entries())
    for (const [link, to] of addressesOf(now, id)) {
      const from = addressesOf(before, id).get(link)
      if (!from || from.written === to.written || from.resolved === to.resolved) continue
      const advice = inTwoSteps(now.wire.knet ? 'the link or the node' : 'the node')
      const change = `the address of node ${id} on link ${link} from ${from.written} to ${to.written}`
      return `${positionOf(conf, `nodelist.node.${i}.ring${link}_addr`)}: a reload cannot change ${change}; ${advice}`
    }
  return undefined
}

interface Address {
  readonly written: string
  readonly resolved: string | undefined
}

/** Returns a node's address on each link. */
function addressesOf({ source: { conf }, nodes, wire }: LoadedConf<Nodes>, id: NodeId): ReadonlyMap<number, Address> {
  const links = wire.knet && conf.knet ? conf.knet.links : [{ link: 0, addresses: conf.nodes }]
  return new Map(
    links.flatMap(({ link, addresses }) => {
      const written = addresses.find(one => one.id === id)?.address
      const resolved = wire.knet ? wire.knet.links.find(one => one.link === link)?.addresses : nodes.addresses
      return written === undefined ? [] : [[link, { written, resolved: resolved?.get(id) }] as const]
    }),
  )
}

/** With resources, the CIB must follow changes of the nodelist, and a removed node keeps its address until it has stopped. */
function refusedWithResources(before: Nodes, { source: { conf }, nodes }: LoadedConf<Nodes>): string | undefined {
  const added = conf.nodes.findIndex(({ id }) => !before.listing.ids.has(id))
  const position = (node: number): string => positionOf(conf, `nodelist.node.${node}.nodeid`)
  if (!conf.dynamic && (added >= 0 || conf.nodes.length !== before.listing.ids.items.length))
    return `${position(added)}: with --cib, a reload adds or removes nodes only if the nodelist has \`dynamic: 1\``
  const owners = new Map([...before.addresses].map(([id, address]) => [address, id]))
  const renumbered = conf.nodes.findIndex(
    ({ id }) => !before.listing.ids.has(id) && owners.has(nodes.addresses.get(id) ?? ''),
  )
  return renumbered < 0
    ? undefined
    : `${position(renumbered)}: a reload cannot change the nodeid of a node; ${inTwoSteps('it')}`
}

/** The CIB and the fence devices know a machine by its name alone, in any case of letters. */
export function sharedName(conf: CorosyncConf): string | undefined {
  const names = conf.nodes.map(({ name, address }) => (name ?? address).toLowerCase())
  const second = names.findIndex((name, i) => names.indexOf(name) < i)
  if (second < 0) return undefined
  return `${positionOf(conf, `nodelist.node.${second}.name`)}: two nodes are called ${names[second]}; with resources, each needs its own name`
}

/** Refuses the options with which corosync guards the machine, since a Muster node would give no such protection. */
export function unenforcedGuard(conf: CorosyncConf, hasWatchdog: boolean): string | undefined {
  const device = 'resources.watchdog_device'
  const path = conf.guards?.find(one => one !== device || !hasWatchdog)
  if (path === undefined) return undefined
  const remedy = path === device ? 'give the device to --watchdog or to sbd, or write off' : 'remove it, or write none'
  return `${positionOf(conf, path)}: Muster does not enforce ${path}; ${remedy}`
}

function inTwoSteps(what: string): string {
  return `remove ${what} with one reload, and add it with the next`
}

function positionOf({ file, spans }: CorosyncConf, path: string): string {
  const span = spans.get(path)
  return span ? `${file}:${span.line}:${span.column}` : file
}
