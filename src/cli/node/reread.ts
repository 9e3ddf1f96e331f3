import { loadCorosyncConf, readConfText } from '../../advise/corosync/file.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import type { NodeId } from '../../core/machine.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { printCorosyncConf } from '../../formats/print-conf.ts'
import { machineConfigs, settingsOf } from '../../runtime/control/configure.ts'
import type { Configuration, ConfSource, LoadedConf, Reread, TransportConfig } from '../../runtime/control/reload.ts'
import type { Nodes } from '../../runtime/node/peers.ts'
import { listingOf } from '../../runtime/resources/nodes/nodelist.ts'
import { type Log, usableKnet } from '../../runtime/ring/knet/settings.ts'
import { resolveAddresses } from '../../runtime/ring/resolve.ts'
import { withKey } from '../../runtime/satellites/listing.ts'
import { membersOf } from '../shared/load-cib.ts'
import { newLinkError, refusedChange, unenforcedGuard } from './refusals.ts'
import { satellitesOf } from './satellites.ts'
import { unsafeForWatchdog } from './watchdog.ts'
import { wireOf } from './wire.ts'

export interface Running {
  readonly first: LoadedConf<Nodes>
  readonly self: NodeId
  /** The value of `--authkey`. */
  readonly authkey?: readonly string[] | undefined
  readonly resources: boolean
  /** The watchdog's lease was computed from Totem's timers, so a reload does not change them. */
  readonly watchdog: boolean
  /** Set if the node was started with satellites; `file` is the value of `--satellites`. */
  readonly satellites?: { readonly file: string | undefined }
  /** Returns the reason why the node would have refused to start with these nodes. */
  readonly objection: (conf: CorosyncConf, addresses: Nodes['addresses']) => string | undefined
  readonly log: Log
}

export function loaded(source: ConfSource, addresses: Nodes['addresses'], wire: TransportConfig): LoadedConf<Nodes> {
  const { conf } = source
  const { peers: _, ...totem } = machineConfigs(conf).Evs
  const names = new Map(conf.nodes.flatMap(({ id, name }) => (name === undefined ? [] : [[id, name] as const])))
  const nodes = { listing: listingOf(conf), addresses, names, members: listedMembers(conf) }
  return { source, settings: settingsOf(conf), totem, nodes, wire }
}

export function listedMembers(conf: CorosyncConf): Nodes['members'] {
  return membersOf(conf).map(one => (conf.dynamic ? { ...one, unseen: true } : one))
}

/** The reloadable corosync.conf of a running node. A reload may add and remove nodes and links, but not change addresses. */
export function reloadableConfiguration(running: Running): Configuration<Nodes> {
  return { first: running.first, reread: (current, text) => reread(running, current, text) }
}

async function reread(running: Running, current: LoadedConf<Nodes>, given: string | undefined): Promise<Reread<Nodes>> {
  const { first, log } = running
  const { file } = first.source.conf
  const { conf, diagnostics, text } =
    given === undefined ? await loadCorosyncConf(file, 'Muster') : readConfText(given, file, 'Muster')
  if (!conf)
    return { refused: diagnostics.flatMap(one => (one.severity === 'error' ? diagnosticLine(one) : [])).join('; ') }
  const linkError = newLinkError(current.source, conf, diagnostics)
  if (linkError) return { refused: diagnosticLine({ ...linkError, severity: 'error' }) }
  if (given === undefined) for (const one of diagnostics) log('reload', diagnosticLine(one), 'warning')
  const overKnet = first.wire.knet !== undefined && usableKnet(conf) !== undefined
  const wire = overKnet ? await reloadedWire(running, current, conf) : current.wire
  const read = loaded({ conf, text }, await addressesOf(current, conf, overKnet ? wire : undefined), wire)
  const refused =
    refusedChange(current, read, running) ??
    unenforcedGuard(conf, running.watchdog) ??
    (running.watchdog ? unsafeForWatchdog(conf) : undefined) ??
    running.objection(conf, read.nodes.addresses)
  if (refused !== undefined) return { refused }
  const satellites = running.satellites && satellitesOf(conf, running.satellites.file)
  if (satellites && 'wrong' in satellites) return { refused: satellites.wrong.join('; ') }
  const later = needingRestart(running, conf, overKnet ? wire : undefined)
  if (given === undefined) for (const line of later) log('reload', `${file}: takes effect after a restart: ${line}`)
  else {
    const known = needingRestart(running, current.source.conf, overKnet ? current.wire : undefined)
    const line = later.find(one => !known.includes(one))
    if (line !== undefined) return { refused: `${line} needs a restart` }
  }
  const nodes = { ...read.nodes, ...(satellites && { satellites: withKey(satellites) }) }
  return { ...read, nodes, ...(running.watchdog && { totem: first.totem }) }
}

/** Resolves the links again; a bound link keeps its port. Throws if a name on a new or active link does not resolve. */
async function reloadedWire(
  { authkey, log }: Running,
  current: LoadedConf<Nodes>,
  conf: CorosyncConf,
): Promise<TransportConfig> {
  const bound = (link: number) => current.wire.knet?.links.find(one => one.link === link)
  const unused = current.source.conf.knet?.links.filter(({ link }) => !bound(link)).map(one => one.link) ?? []
  const { keyfiles, knet } = await wireOf(conf, authkey, log, {
    optional: link => unused.includes(link),
    current: current.wire.knet,
  })
  const links = knet?.links.map(one => ({ ...one, port: bound(one.link)?.port ?? one.port })) ?? []
  return { keyfiles, knet: knet && { ...knet, links } }
}

/** With udpu only new names are resolved, so that a reload works while the name server is down. */
async function addressesOf(
  current: LoadedConf<Nodes>,
  conf: CorosyncConf,
  wire?: TransportConfig,
): Promise<Nodes['addresses']> {
  const overKnet = wire?.knet?.links[0]?.addresses
  if (overKnet) return overKnet
  const { source, nodes } = current
  const known = conf.nodes.map(({ id, address }) => {
    const unchanged = source.conf.nodes.some(one => one.id === id && one.address === address)
    return { id, address: (unchanged && nodes.addresses.get(id)) || address }
  })
  return resolveAddresses(known, conf.families)
}

/** The options of votequorum(5) that can change at run time. `timeout` and `sync_timeout` belong to the quorum device. */
const quorumOptions = 'votes quorum_votes expected_votes two_node model timeout sync_timeout config_version dynamic'
const totemOptions =
  'token token_retransmit hold join consensus merge fail_recv_const seqno_unchanged_const window_size max_messages ' +
  'miss_count_const cancel_token_hold_on_retransmit'
const knetOptions = 'crypto_cipher crypto_hash keyfile mcastport'

/** Lists the options that changed since startup and need a restart. `wire` is given only for knet. */
function needingRestart(
  { first, watchdog, satellites }: Running,
  now: CorosyncConf,
  wire: TransportConfig | undefined,
): string[] {
  const before = first.source.conf
  const applied = ['ring0_addr name', quorumOptions, !watchdog && totemOptions, wire && knetOptions]
  const changeable = applied.flatMap(names => (names ? names.split(' ') : []))
  const options = (conf: CorosyncConf) =>
    printCorosyncConf({ ...conf, nodes: conf.nodes.filter(({ id }) => before.nodes.some(one => one.id === id)) })
      .split('\n')
      .map(line => line.trim())
  const old = new Set(options(before))
  const ports = (now.knet?.links ?? [])
    .filter(({ link, port }) => wire?.knet?.links.some(one => one.link === link && one.port !== port))
    .map(({ link, port }) => `mcastport: ${port} of link ${link}`)
  const section = now.satellites && !satellites ? ['the satellites section'] : []
  const changed = options(now).filter(line => line.includes(':') && !old.has(line))
  return [...changed.filter(line => !changeable.includes(line.slice(0, line.indexOf(':')))), ...ports, ...section]
}

function diagnosticLine({ file, span, severity, code, message }: Diagnostic): string {
  return `${file}:${span.line}:${span.column}: ${severity} ${code}: ${message}`
}
