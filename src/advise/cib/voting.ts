import { defaultVoting, type Voting } from '../../../gen/survival/quorum.ts'
import { expectedOf, votesOfDevice } from '../../../gen/votequorum/messages.ts'
import { List, mapOf, rec, setOf } from '../../core/value.ts'
import type { ListedQuorum } from '../../formats/cib/assumption.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import type { QuorumConf } from '../../formats/quorum-options.ts'
import type { Subject } from './subject.ts'

type Entry = CorosyncConf['nodes'][number]

/** Finds the entry of the nodelist for each cluster node: by its name, else by that without a domain, else by its id. */
export function nodelistEntries(nodelist: readonly Entry[], subject: Subject): Map<number, Entry> {
  const { nodeElements, clusterNodes } = subject
  const keysOf = (name: string, id: unknown) => [
    name.toLowerCase(),
    name.toLowerCase().replace(/(?<=^[a-z][^.]*)\..*/, ''),
    `${id}`,
  ]
  const entries = new Map<number, Entry>()
  for (const by of [0, 1, 2]) {
    const taken = new Set(entries.values())
    const free = new Map(
      nodelist.filter(one => !taken.has(one)).map(one => [keysOf(one.name ?? one.address, one.id)[by], one]),
    )
    for (const host of clusterNodes.filter(one => !entries.has(one))) {
      const name = subject.node(host)
      const key = keysOf(name, nodeElements.get(name)?.attributes.id)[by]
      const entry = free.get(key)
      if (entry && free.delete(key)) entries.set(host, entry)
    }
  }
  return entries
}

/** The quorum settings of a corosync.conf. A node that only its nodelist has is absent, and one that only the CIB has does not vote. */
export function votingOfConf({ nodes, quorum }: Pick<CorosyncConf, 'nodes' | 'quorum'>, subject: Subject): Voting {
  // Without a provider every partition is quorate, as if each had the only vote.
  if (quorum.provider === undefined)
    return rec({ ...defaultVoting(setOf<number>([])), device: 1, deviceVotesForAll: true })
  const entries = nodelistEntries(nodes, subject)
  const taken = new Set(entries.values())
  const free = nodes.filter(one => !taken.has(one))
  for (const host of subject.clusterNodes.filter(one => !entries.has(one))) {
    const entry = free.shift()
    if (entry) entries.set(host, entry)
  }
  const { device, expectedVotes = null, twoNode } = quorum
  const settings = rec({
    votes: mapOf(nodes.map(({ id, votes }) => [id, votes] as const)),
    expectedVotes,
    twoNode,
    device: device
      ? rec({ votes: device.votes ?? null, timeout: device.timeout, syncTimeout: device.syncTimeout })
      : null,
  })
  // votequorum ignores the tie-breaker for an odd number of votes, unless wait_for_all is set.
  const isOdd = nodes.reduce((sum, { votes }) => sum + votes, 0) % 2 === 1
  const breaksTies = quorum.autoTieBreaker && (!isOdd || (quorum.waitForAll ?? twoNode))
  const ids = new Map([...entries].map(([host, { id }]) => [id, host]))
  return rec({
    votes: mapOf([...entries].map(([host, { votes }]) => [host, votes] as const)),
    device: votesOfDevice(settings) ?? 0,
    deviceVotesForAll: device?.algorithm === 'test',
    expected: expectedOf(settings),
    twoNode: twoNode && !device,
    lastManStanding: quorum.lastManStanding,
    tieBreakers: new List(breaksTies ? inOrderOf(quorum.autoTieBreakerNode, ids) : []),
    decider: null,
  })
}

/** The quorum settings that pcs writes for the options in a text. */
export function votingOfText(options: ListedQuorum, subject: Subject): Voting {
  const hosts = subject.clusterNodes
  const isOn = (name: string) => options.get(name) === '1'
  const device = options.has('model') ? (options.get('algorithm') === 'lms' ? hosts.length - 1 : 1) : 0
  const breaksTies = isOn('auto_tie_breaker') && (hosts.length % 2 === 0 || isOn('wait_for_all'))
  const { nodeElements } = subject
  const ids = new Map(hosts.map(host => [Number(nodeElements.get(subject.node(host))?.attributes.id), host]))
  return rec({
    ...defaultVoting(setOf(hosts)),
    device,
    expected: hosts.length + device,
    twoNode: hosts.length === 2 && device === 0,
    lastManStanding: isOn('last_man_standing'),
    tieBreakers: new List(breaksTies ? inOrderOf('lowest', ids) : []),
  })
}

function inOrderOf(choice: QuorumConf['autoTieBreakerNode'], hosts: ReadonlyMap<number, number>): number[] {
  const ids =
    typeof choice === 'string' ? [...hosts.keys()].sort((a, b) => (choice === 'lowest' ? a - b : b - a)) : choice
  return ids.flatMap(id => hosts.get(id) ?? [])
}
