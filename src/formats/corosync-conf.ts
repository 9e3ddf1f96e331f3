import type { Diagnostic, Span } from '../core/diagnostic.ts'
import { type ConfSection, parseConf } from './conf-tree.ts'
import { type KnetConf, readKnet } from './knet-options.ts'
import { checkLinks, linksOf } from './links.ts'
import { type LoggingConf, readLogging } from './logging-options.ts'
import { nearest } from './nearest.ts'
import { exceedsNodeLimit, listNodes, type NodeConf, readNodes } from './nodelist-options.ts'
import { type Context, options, type Spans } from './options.ts'
import { type QuorumConf, readQuorum } from './quorum-options.ts'
import { type Report, report as reportOn } from './report.ts'
import { readSatellites, type SatellitesConf } from './satellite-options.ts'
import { readSystem, type SystemConf } from './system-options.ts'
import type { Reader } from './totem-crypto.ts'
import { readTotem, type TotemConf } from './totem-options.ts'
import { checkRoot, rejectUnknownKeys } from './unknown-names.ts'
import { nodelistWords, resourcesWords, rootWords, uidgidWords, watchedWords } from './vocabulary.ts'

export type { NodeConf } from './nodelist-options.ts'
export type { DeviceConf, QuorumConf } from './quorum-options.ts'
export type { TotemConf } from './totem-options.ts'

/** A corosync.conf, with corosync's defaults and derivations filled in. Plain data; times are milliseconds. */
export interface CorosyncConf {
  readonly file: string
  readonly totem: TotemConf
  /** The address families that `ip_version` allows, the preferred one first. */
  readonly families: readonly (4 | 6)[]
  /** Present if the transport is knet. */
  readonly knet?: KnetConf
  /** In the order of the file; at least one. Ids are unique; addresses need not be. */
  readonly nodes: readonly NodeConf[]
  /** `nodelist.dynamic`: the nodes of the CIB follow the nodelist. */
  readonly dynamic?: true
  /** The paths of the keys in `resources` with which corosync resets or ends an unhealthy node. */
  readonly guards?: readonly string[]
  readonly satellites?: SatellitesConf
  readonly quorum: QuorumConf
  readonly logging: LoggingConf
  readonly system: SystemConf
  /**
   * The span of each value in the file, by path: `totem.token`, `quorum.two_node`, `nodelist.node.0.nodeid`. The path `quorum` gives
   * the name of that section, even if it is misspelt.
   */
  readonly spans: ReadonlyMap<string, Span>
}

/**
 * Reads a corosync.conf as corosync 3.1 does. `conf-tree.ts` parses it, `vocabulary.ts` lists the valid keys, and the `*-options.ts`
 * files interpret the sections. All errors are reported in one pass, and settings that corosync silently ignores give warnings. Never
 * throws; with any error, `conf` is undefined. The reader 'Muster' accepts some settings, such as encryption over udpu, that corosync
 * rejects.
 */
export function readCorosyncConf(
  text: string,
  file: string,
  reader: Reader = 'corosync',
): { readonly conf: CorosyncConf | undefined; readonly diagnostics: readonly Diagnostic[] } {
  const report = reportOn(file, reader === 'Muster' ? corosyncOnlyCodes : [])
  const root = parseConf(text, report)
  // After a syntax error, further findings would only be noise.
  const conf = report.all().some(one => one.severity === 'error') ? undefined : interpret(root, file, reader, report)
  const diagnostics = report.all()
  return { conf: diagnostics.some(one => one.severity === 'error') ? undefined : conf, diagnostics }
}

/** Errors that stop only corosync from starting: a missing required setting, and conflicting settings. */
const corosyncOnlyCodes = ['CF023', 'CF024']

function interpret(root: ConfSection, file: string, reader: Reader, report: Report): CorosyncConf | undefined {
  const spans: Spans = new Map()
  const context = { report, spans }
  const named = (name: string): ConfSection[] => root.sections.filter(section => section.name === name)
  if (exceedsNodeLimit(named('nodelist'), report)) return undefined
  checkRoot(root, report)
  const dynamic = options('nodelist', named('nodelist'), nodelistWords, context).flag('dynamic')
  const listed = listNodes(named('nodelist'), root.nameSpan, context)
  const count = listed.filter(node => node.options.given('ring0_addr')).length
  const totem = readTotem(named('totem'), { nodes: count, root: root.nameSpan, reader }, context)
  const { conf, interfaces, families } = totem
  const { transport, clearNodeHighBit } = conf
  // `pcs cluster link remove 0` leaves such a file; corosync then finds the local node by its name.
  const byName = transport === 'knet' && listed.every(node => node.options.given('name'))
  const links = byName ? listed.flatMap(linksOf) : []
  const firstLink = links.length > 0 ? Math.min(...links) : 0
  const nodes = readNodes(listed, { transport, clearNodeHighBit, families, firstLink }, context)
  const clusterName = spans.has('totem.cluster_name') ? conf.clusterName : undefined
  checkLinks({ transport, interfaces, nodes: listed, clusterName }, report)
  const satellites = readSatellites(named('satellites'), { listed, nodes }, context)
  const quorum = readQuorum(named('quorum'), context)
  const quorumSection = named('quorum')[0] ?? root.sections.find(isMisspeltQuorum)
  if (quorumSection) spans.set('quorum', quorumSection.nameSpan)
  // Errors in sections that Muster nodes do not depend on are only warnings for them.
  const lenient = reader === 'Muster' ? { report: { ...report, error: report.warn }, spans } : context
  const guards = checkUnusedSections(named, lenient)
  return {
    file,
    totem: conf,
    families,
    ...(transport === 'knet' && { knet: readKnet(totem, listed) }),
    nodes,
    ...(dynamic && { dynamic }),
    ...(guards.length > 0 && { guards }),
    ...(satellites && { satellites }),
    quorum,
    logging: readLogging(named('logging'), lenient),
    system: readSystem(named('system'), lenient),
    spans,
  }
}

function isMisspeltQuorum({ name }: ConfSection): boolean {
  return !rootWords.sections.includes(name) && nearest(name.toLowerCase(), ['quorum']) !== undefined
}

/** Checks the sections that Muster does not use, because corosync may reject them. Returns the `guards`. */
function checkUnusedSections(named: (name: string) => ConfSection[], context: Context): string[] {
  rejectUnknownKeys('uidgid', named('uidgid'), uidgidWords, context.report)
  const resources = named('resources')
  const device = options('resources', resources, resourcesWords, context).text('watchdog_device')
  const guards = device && device !== 'off' ? ['resources.watchdog_device'] : []
  function check(path: string, sections: readonly ConfSection[]): void {
    const recovery = options(path, sections, watchedWords, context).text('recovery')
    if (recovery && recovery !== 'none') guards.push(`${path}.recovery`)
  }
  for (const name of resourcesWords.sections) {
    const watched = resources.flatMap(one => one.sections.filter(inner => inner.name === name))
    check(`resources.${name}`, watched)
    for (const what of watchedWords.sections) {
      const inner = watched.flatMap(one => one.sections.filter(section => section.name === what))
      check(`resources.${name}.${what}`, inner)
    }
  }
  return guards
}
