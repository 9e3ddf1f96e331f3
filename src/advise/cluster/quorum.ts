import { isIP } from 'node:net'
import { shellWord } from '../../core/shell.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { satellitesIn } from '../../policy/satellites.ts'
import { namesWithVerb, some } from '../cib/finding.ts'
import { siteOf } from '../cib/search/site.ts'
import { nodelistEntries } from '../cib/voting.ts'
import { watchdogInPair } from '../cib/wording.ts'
import { type ClusterCib, fencingOf, lineIn, type Mismatch, mismatch, propertyOf, secondsOf } from './cluster.ts'

/** Whether the cluster has two nodes that both keep quorum in a split. */
export function isPair({ nodes, quorum }: CorosyncConf): boolean {
  return nodes.length === 2 && quorum.twoNode && !quorum.device && !quorum.autoTieBreaker
}

/** Compares corosync's quorum options with Pacemaker's fencing. */
export function quorumMismatches(conf: CorosyncConf, cib: ClusterCib, hasSbdDisk: boolean): readonly Mismatch[] {
  const { nodes, quorum } = conf
  const fencing = fencingOf(cib)
  const policy = propertyOf(cib, 'no-quorum-policy')
  const ignores = policy?.value.toLowerCase() === 'ignore'
  const option = lineIn(conf, 'quorum.two_node', 'quorum.provider')
  const report = (
    severity: Mismatch['severity'],
    other: Parameters<typeof mismatch>[2][number],
    meaning: string,
    remedy: string,
  ) => [mismatch(severity, 'quorumFitsFencing', [option, other], meaning, remedy)]
  const third = 'add a quorum device (qdevice) or a third node, or fence through a shared disk or a power device'
  if (isPair(conf) && fencing === 'watchdog')
    return hasSbdDisk
      ? report(
          'error',
          secondsOf(cib, 'watchdog-timeout'),
          "No fence device writes to sbd's disk. Under Pacemaker, sbd keeps both nodes running in a split while they reach that disk, and each takes the other for reset. Muster's nodes refuse to start with a watchdog and two_node.",
          'add a fence_sbd device for the disk',
        )
      : report(
          'error',
          secondsOf(cib, 'watchdog-timeout'),
          `This pair cannot fail over: ${watchdogInPair.why}.`,
          watchdogInPair.remedy,
        )
  if (isPair(conf) && fencing === 'none')
    return report(
      'error',
      propertyOf(cib, 'stonith-enabled'),
      'two_node lets both nodes keep quorum in a split, and the CIB shows no fencing that stops one of them.',
      'configure a power or storage fence device, with stonith-enabled=true',
    )
  // Without a disk, sbd resets a minority; the check of the CIB reports that.
  if (ignores && (nodes.length > 2 || quorum.device) && (fencing !== 'watchdog' || hasSbdDisk))
    return report(
      'warning',
      policy,
      'no-quorum-policy=ignore overrides the vote: a minority keeps its resources, and may fence the majority.',
      'remove no-quorum-policy=ignore',
    )
  if (nodes.length !== 2 || quorum.device || quorum.autoTieBreaker) return []
  if (!quorum.twoNode && !ignores && nodes[0]?.votes === nodes[1]?.votes)
    return report(
      'error',
      policy,
      'Two nodes without two_node or a quorum device: the survivor has no quorum, so it neither fences nor takes over.',
      fencing === 'device' ? 'set two_node: 1, or add a quorum device' : third,
    )
  if (fencing === 'device' && (quorum.twoNode || ignores) && hasFenceRace(cib))
    return report(
      'warning',
      undefined,
      'In a split both nodes may fence, and no delay decides the fence race: both may go down.',
      'set pcmk_delay_base for one of the nodes, or pcmk_delay_max, or priority-fencing-delay',
    )
  return []
}

/** Whether two nodes can fence each other at once. With storage fencing they cannot: both stay up, and the storage arbitrates. */
function hasFenceRace({ subject: { document, input } }: ClusterCib): boolean {
  const { levels, priorities } = siteOf(document, input).fencer
  const first = levels.items.map(own => own.items[0]?.items ?? [])
  const reserves = input.resources.some(({ entry }) => /^fence_(?:scsi|mpath)$/.test(entry.type))
  const delays = new Set(first.map(level => level.reduce((sum, one) => sum + one.delay, 0)))
  return (
    !priorities &&
    !reserves &&
    delays.size === 1 &&
    first.every(level => level.length > 0 && !level.some(one => one.random))
  )
}

/** Compares the names of the cluster, its nodes and its satellites. */
export function nameMismatches(conf: CorosyncConf, cib: ClusterCib): readonly Mismatch[] {
  const name = propertyOf(cib, 'cluster-name')
  const own = 'corosync2' in conf && conf.totem.clusterName === 'unnamed' ? '' : conf.totem.clusterName
  const meaning = `The cluster is ${own} in ${conf.file}, and ${name?.value} in ${cib.file}.`
  const renamed = mismatch(
    'warning',
    'sameCluster',
    [lineIn(conf, 'totem.cluster_name'), name],
    meaning,
    'check that the files are of one cluster',
  )
  return [
    ...(name && own !== '' && name.value !== own ? [renamed] : []),
    ...(cib.listsNodes ? nodeMismatches(conf, cib) : []),
    ...unlistedSatellites(conf, cib),
  ]
}

function unlistedSatellites(conf: CorosyncConf, { file, subject }: ClusterCib): readonly Mismatch[] {
  // Without the section, the satellites may have a file of their own.
  if (!conf.satellites) return []
  const listed = new Map(conf.satellites.nodes.map(one => [one.id, one]))
  return satellitesIn(subject.document.configuration).flatMap(({ id, name, at }) => {
    const own = listed.get(id)
    const here = { file, line: at.line }
    if (!own) {
      const meaning = `The satellite ${name} has the id ${id} in ${file}, which no satellite of ${conf.file} has. It never reports, and counts as lost.`
      return [mismatch('error', 'sameCluster', [here], meaning, 'give it its nodeid for an id, or list it')]
    }
    if (own.name === undefined || own.name.toLowerCase() === name.toLowerCase()) return []
    const meaning = `Satellite ${id} is ${own.name} in ${conf.file}, and ${name} in ${file}. Fencing goes by the name in the CIB, and may hit another machine.`
    const places = [here, { file: conf.file, line: own.line }]
    return [mismatch('warning', 'sameCluster', places, meaning, 'use the same name in both')]
  })
}

function nodeMismatches(conf: CorosyncConf, { file, subject }: ClusterCib): readonly Mismatch[] {
  const inCib = subject.input.nodes.filter(one => one.kind === 'cluster').map(one => one.name)
  const inConf = conf.nodes.map(one => one.name ?? one.address)
  const section = subject.document.configuration?.children.find(one => one.name === 'nodes')
  const lineOf = (name: string) => section?.children.find(one => one.attributes.uname === name)?.line ?? 1
  // Without a name in the nodelist a node goes by its host name, which no file shows.
  const areAddressesNames = conf.nodes.some(one => inCib.includes(one.address))
  const isNamed = conf.nodes.every(one => one.name !== undefined || (isIP(one.address) === 0 && areAddressesNames))
  const ids = new Set(conf.nodes.map(one => String(one.id)))
  const idOf = (name: string) => section?.children.find(one => one.attributes.uname === name)?.attributes.id ?? ''
  // The ids tell which node is left over, if they fit for all the others.
  const leftOver = inCib.filter(name => !ids.has(idOf(name)))
  if (!isNamed && leftOver.length > 0 && inCib.length - leftOver.length === ids.size)
    return leftOver.map(name =>
      mismatch(
        'error',
        'sameCluster',
        [{ file, line: lineOf(name) }],
        `The node lists differ: ${name} (id ${idOf(name)}) is only in ${file}, as after a start with the package's default configuration. Such a node cannot join, and Pacemaker wants it fenced.`,
        `remove it with crm_node --force --remove ${shellWord(name)}`,
      ),
    )
  if (!isNamed) {
    const entries = nodelistEntries(conf.nodes, subject)
    const paired = new Set(entries.values())
    const only = (names: readonly string[], where: string) =>
      names.length > 0 ? ` Only in ${where}: ${some(names)}.` : ''
    const ofConf = conf.nodes.filter(one => !paired.has(one)).map(one => `${one.name ?? one.address} (id ${one.id})`)
    const ofCib = subject.clusterNodes.filter(host => !entries.has(host)).map(host => subject.node(host))
    const meaning = `The node lists differ: ${conf.file} has ${inConf.length} nodes, and ${file} has ${inCib.length}.${only(ofConf, conf.file)}${only(ofCib, file)}`
    const places = [lineIn(conf, 'nodelist.node.0.ring0_addr'), { file, line: lineOf(inCib[0] ?? '') }]
    return inConf.length === inCib.length
      ? []
      : [mismatch('error', 'sameCluster', places, meaning, 'list the same nodes in both')]
  }
  const lacks = (names: readonly string[]) => (name: string) =>
    !names.some(one => one.toLowerCase() === name.toLowerCase())
  const [onlyCib, onlyConf] = [inCib.filter(lacks(inConf)), inConf.filter(lacks(inCib))]
  const found: Mismatch[] = []
  if (onlyCib.length > 0)
    found.push(
      mismatch(
        'error',
        'sameCluster',
        onlyCib.map(name => ({ file, line: lineOf(name) })),
        `The node lists differ: ${namesWithVerb(onlyCib, 'is', 'are')} in ${file} but not in the nodelist of ${conf.file}. Such a node cannot join, and Pacemaker wants it fenced.`,
        'add it to the nodelist under the same name, or remove it with crm_node --remove',
      ),
    )
  if (onlyConf.length > 0)
    found.push(
      mismatch(
        'warning',
        'sameCluster',
        onlyConf.map(name =>
          lineIn(conf, ...['name', 'ring0_addr'].map(key => `nodelist.node.${inConf.indexOf(name)}.${key}`)),
        ),
        `The node lists differ: ${namesWithVerb(onlyConf, 'is', 'are')} in the nodelist of ${conf.file} but not in ${file}. Its vote is expected, and the check of the CIB counts it as absent.`,
        'start the cluster on it, or remove it from the nodelist',
      ),
    )
  return found
}
