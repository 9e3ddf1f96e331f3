import { isDeepStrictEqual } from 'node:util'
import { loadCorosyncConf } from '../../advise/corosync/file.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import type { NodeId } from '../../core/machine.ts'
import type { CorosyncConf, NodeConf } from '../../formats/corosync-conf.ts'
import { printCorosyncConf } from '../../formats/print-conf.ts'
import { settingsOf } from '../../runtime/control/configure.ts'
import type { Reread } from '../../runtime/control/reload.ts'
import type { Nodes } from '../../runtime/node/peers.ts'
import type { Member } from '../../runtime/resources/cluster.ts'
import { listingOf } from '../../runtime/resources/nodelist.ts'
import { spokenKnet } from '../../runtime/ring/knet/settings.ts'
import { resolveAddresses } from '../../runtime/ring/resolve.ts'
import { membersOf } from '../shared/load-cib.ts'
import { wireOf } from './wire.ts'

export interface Running {
  readonly conf: CorosyncConf
  readonly self: NodeId
  /** `--authkey` */
  readonly authkey?: readonly string[] | undefined
  /** Only a node that runs resources can follow a dynamic nodelist. */
  readonly resources: boolean
  /** Why it would not have started with these nodes. */
  readonly objection: (conf: CorosyncConf, addresses: Nodes['addresses']) => string | undefined
  readonly log: (event: string, text: string) => void
}

/** Reads the corosync.conf of a running node anew. Nodes come and go only in a dynamic nodelist, and keep their addresses. */
export function rereading({
  conf: first,
  self,
  authkey,
  resources,
  objection,
  log,
}: Running): () => Promise<Reread<Nodes>> {
  let listed = first.nodes
  return async () => {
    const { conf, diagnostics } = await loadCorosyncConf(first.file, 'Muster')
    if (!conf) return { refused: diagnostics.filter(isError).map(shortly).join('; ') }
    for (const one of diagnostics) log('reload', shortly(one))
    const dynamic = resources && conf.dynamic
    const changed = dynamic ? movedNode(listed, conf, self) : changedNode(listed, conf)
    if (changed !== undefined) return { refused: changed }
    const addresses = await resolveAddresses(dynamic ? conf.nodes : [], spokenKnet(first)?.family)
    const refused = objection(conf, addresses)
    if (refused !== undefined) return { refused }
    const wire = spokenKnet(first) && spokenKnet(conf) && (await wireOf(conf, authkey, log))
    const later = wire ? waitingOverKnet(first, conf) : waiting(first, conf)
    for (const line of later) log('reload', `${conf.file}: takes effect after a restart: ${line}`)
    listed = conf.nodes
    const nodes = { listing: listingOf(conf), addresses, members: listedMembers(conf) }
    return { settings: settingsOf(conf), ...(resources && { nodes }), ...(wire && { wire }) }
  }
}

export function listedMembers(conf: CorosyncConf): readonly Member[] {
  return membersOf(conf).map(one => (conf.dynamic ? { ...one, unseen: true } : one))
}

function changedNode(before: readonly NodeConf[], conf: CorosyncConf): string | undefined {
  const other = conf.nodes.findIndex(({ id, address }) => !before.some(one => one.id === id && one.address === address))
  if (other < 0 && conf.nodes.length === before.length) return undefined
  const hint = 'with --cib, `dynamic: 1` in the nodelist allows it'
  return `${placeOf(conf, Math.max(0, other))}: nodes and addresses cannot change while nodes run; restart them (${hint})`
}

function movedNode(before: readonly NodeConf[], conf: CorosyncConf, self: NodeId): string | undefined {
  if (!conf.nodes.some(one => one.id === self))
    return `${conf.file}: the local node ${self} is no longer in the nodelist; stop it`
  const moved = conf.nodes.findIndex(({ id, address }) =>
    before.some(one => (one.id === id) !== (one.address === address)),
  )
  if (moved < 0) return undefined
  return `${placeOf(conf, moved)}: a reload cannot change the nodeid or address of a node; remove it with one reload, and add it with the next`
}

function placeOf(conf: CorosyncConf, node: number): string {
  const { line, column } = conf.spans.get(`nodelist.node.${node}.ring0_addr`) ?? { line: 1, column: 1 }
  return `${conf.file}:${line}:${column}`
}

/** votequorum(5): these change at run time; `timeout` and `sync_timeout` are the device's. */
const changeable = /^(votes|quorum_votes|expected_votes|two_node|model|timeout|sync_timeout|config_version|dynamic):/

/** The options that say something else now and are not heard before a restart. */
function waiting(before: CorosyncConf, now: CorosyncConf): string[] {
  const options = (conf: CorosyncConf) =>
    printCorosyncConf({ ...conf, nodes: conf.nodes.filter(({ id }) => before.nodes.some(one => one.id === id)) })
      .split('\n')
      .map(line => line.trim())
  const old = new Set(options(before))
  return options(now).filter(line => line.includes(':') && !old.has(line) && !changeable.test(line))
}

/** Key and cipher change at once, links do not. */
function waitingOverKnet(before: CorosyncConf, now: CorosyncConf): string[] {
  const stays = ({ id }: { readonly id: NodeId }) => [before, now].every(conf => conf.nodes.some(one => one.id === id))
  const links = ({ knet }: CorosyncConf) => ({
    ...{ ...knet, crypto: undefined, key: undefined },
    links: knet?.links.map(one => ({ ...one, addresses: one.addresses.filter(stays) })),
  })
  const lines = waiting(before, now).filter(line => !/^(crypto_cipher|crypto_hash|keyfile):/.test(line))
  return isDeepStrictEqual(links(before), links(now)) ? lines : [...lines, 'knet links and options']
}

function isError({ severity }: Diagnostic): boolean {
  return severity === 'error'
}

function shortly({ file, span, severity, code, message }: Diagnostic): string {
  return `${file}:${span.line}:${span.column}: ${severity} ${code}: ${message}`
}
