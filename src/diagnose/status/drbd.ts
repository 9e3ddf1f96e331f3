import { some } from '../../advise/cib/finding.ts'
import { shellWord } from '../../core/shell.ts'
import { distinctBy, groupedBy } from '../grouped.ts'
import type { Peer, Replica, Side } from './drbd-replicas.ts'
import { stuckExchanges, unsyncedBlocks } from './drbd-replication.ts'
import { blockedWrites } from './drbd-suspensions.ts'
import { entry, isConnected, isCurrent, isSameHost, peerFor, type Volume, volumesIn } from './drbd-volumes.ts'
import {
  contradicted,
  followedBy,
  type Problem,
  type ProblemKind,
  type StatusText,
  type Trouble,
  trouble,
} from './trouble.ts'

/** A disk, with the peers that its own output has, or else with the replica whose peer it is. */
type Copy = Side & { readonly peers: readonly Peer[]; readonly seenBy?: Replica }

/** Diagnoses each resource of DRBD across the outputs of all hosts. Causes come before their effects. */
export function drbdTroubles(texts: readonly StatusText[]): readonly Trouble[] {
  const volumes = volumesIn(texts)
  const hasSeveralFiles = new Set(volumes.flat().map(({ at }) => at.file)).size > 1
  const found = volumes.flatMap(replicas => {
    const [first] = replicas
    if (!first) return []
    const resource = first.resource ? `resource ${first.resource}` : `device ${first.minor}`
    const name = first.resource && first.volume !== '0' ? `${resource}/${first.volume}` : resource
    const volume: Volume = {
      replicas,
      resource: `DRBD ${resource}`,
      name: `DRBD ${name}`,
      word: first.resource ? shellWord(first.resource) : 'RESOURCE',
      nodes: (...sides) => nodesOf(sides, replicas, hasSeveralFiles),
    }
    const unnamed = troublesOf({ ...volume, resource: '', name: '' })
    return troublesOf(volume).map(({ problem, isOfResource }, i) => ({
      problem,
      subject: isOfResource ? resource : name,
      shape: unnamed[i]?.problem.meaning,
    }))
  })
  return folded(distinctBy(found, ({ problem }) => problem.meaning))
}

const diagnoses = [lostDisks, stuckExchanges, connections, blockedWrites, staleDisks, unsyncedBlocks, roles]
/** These concern all volumes of a resource alike. */
const ofResources = [connections, blockedWrites, roles]

function troublesOf(volume: Volume): { readonly problem: Trouble; readonly isOfResource?: boolean }[] {
  const all = qualified(volume)
  const current = volume.replicas.filter(({ disk }) => disk === 'UpToDate')
  if (all.length > 0 || !current[0]) return all
  return [
    {
      problem: trouble('note', current[0].at, `The disk of ${volume.name} on ${volume.nodes(...current)} is UpToDate.`),
    },
  ]
}

/** Diagnoses a volume. If its last output shows nothing wrong, the problems that this would have shown may be over. */
function qualified(volume: Volume): ReturnType<typeof troublesOf> {
  const { replicas } = volume
  const last = replicas.at(-1)
  const hosts = new Set(replicas.flatMap(({ host }) => host?.toLowerCase() ?? []))
  const alone = { ...volume, replicas: replicas.slice(-1) }
  const isWell = last?.peers[0] && diagnoses.every(diagnose => diagnose(alone).every(one => one.severity === 'note'))
  return diagnoses.flatMap(diagnose =>
    diagnose(volume)
      .map(problem => {
        if (!isWell || !last || last.table) return problem
        const own = replicas.findLast(({ at }) => at.file === problem.file && at.line <= problem.line + 1)
        if (!own || own === last) return problem
        if (problem.severity === 'note') {
          const hasFinished = diagnose === staleDisks && diagnose(alone).length === 0 && last.peers.length === 1
          const end = ` The output in ${last.at.file}:${last.at.line} shows both disks UpToDate.`
          return hasFinished && isCurrent(last) && last.peers.every(isCurrent)
            ? { ...problem, meaning: problem.headline + end }
            : problem
        }
        if (isSameHost(own, last)) return followedBy(problem, last.at)
        // The only peer of a node shows its connection and its disk too. DRBD 8 does not name it, so it may be of another pair.
        const isOfDisk = diagnose === staleDisks && last.peers.every(isCurrent) && isCurrent(last)
        const isShared = last.peers.length === 1 && (diagnose === connections || isOfDisk)
        const mayBePeer = !own.host || (peerFor(last, own) && hosts.size <= 2)
        return isShared && mayBePeer
          ? contradicted(problem, `The output in ${last.at.file}:${last.at.line} does not show that`)
          : problem
      })
      .map(problem => ({ problem, isOfResource: ofResources.includes(diagnose) })),
  )
}

const mostAlike = 2

/** Reports a problem that many resources have once, since they usually share its cause. Such problems have the same `shape`. */
function folded(all: readonly { problem: Trouble; subject: string; shape: string | undefined }[]): Trouble[] {
  return [...groupedBy(all, ({ shape }) => shape).values()].flatMap(alike => {
    const [first, ...others] = alike
    if (!first || others.length < mostAlike) return alike.map(({ problem }) => problem)
    return {
      ...first.problem,
      meaning: `${first.problem.meaning} The same holds for ${some(others.map(one => one.subject))}.`,
    }
  })
}

function nodesOf(
  sides: readonly (Side & Partial<Copy>)[],
  replicas: readonly Replica[],
  hasSeveralFiles: boolean,
): string {
  const names = sides.map(({ host, at, seenBy }) => {
    const others = replicas.filter(one => one.at.file === at.file)
    const output = others.length > 1 ? `${at.file}:${at.line}` : at.file
    if (host || !seenBy) return host ?? (replicas.length > 1 || hasSeveralFiles ? `the node of ${output}` : 'this node')
    return seenBy.host ? `the peer of ${seenBy.host}` : 'the peer'
  })
  return some(names)
}

const isAlone = (peer?: Peer): boolean => peer?.connection === 'StandAlone'
const isWaiting = (peer?: Peer): boolean => /^(?:WFConnection|Connecting)$/.test(peer?.connection ?? '')
const isPrimary = ({ role }: Side): boolean => role === 'Primary'

/** Returns the disk of each output, and those of connected peers that have no output of their own. */
function copiesOf(replicas: readonly Replica[]): Copy[] {
  const copies: Copy[] = [...replicas]
  for (const seenBy of replicas)
    for (const peer of seenBy.peers.filter(one => isConnected(one) && one.disk)) {
      const isKnown = peer.host
        ? copies.some(one => isSameHost(one, peer))
        : replicas.some(one => seenBy.host && one.host && peerFor(seenBy, one))
      if (!isKnown) copies.push({ ...peer, seenBy, peers: [{ ...peer, disk: seenBy.disk }] })
    }
  return copies
}

function lostDisks({ replicas, name, word, nodes }: Volume): Trouble[] {
  const copies = copiesOf(replicas)
  const without = copies.filter(({ disk, client }) => /^(?:Diskless|Failed)$/.test(disk ?? '') && !client)
  const isOld = ({ peers }: Copy) => peers.some(({ host, client }) => !host && client === false)
  const lost = without.filter(one => one.client === false || one.disk === 'Failed' || isOld(one))
  const unsure = without.filter(one => !lost.includes(one))
  const mayBeMeant = replicas.some(({ table }) => table)
  return [
    ...entry(
      'error',
      lost,
      `${name} has no disk on ${nodes(...lost)}, so no copy of the data is written there. Usually DRBD detached the disk after an I/O error, or could not attach it at the start.`,
      `find the cause in the kernel's log there and repair the disk, then drbdadm adjust ${word}`,
    ),
    ...entry(
      mayBeMeant ? 'note' : 'open',
      unsure,
      `${name} is Diskless on ${nodes(...unsure)}. That is intended for a client or tiebreaker; otherwise the disk was detached, usually after an I/O error, or could not be attached.`,
      `drbdsetup status --verbose ${word} there shows client:yes if it is intended`,
    ),
  ]
}

function between(kind: ProblemKind, replicas: readonly Replica[]): Problem {
  return { kind, names: replicas.flatMap(one => [one, ...one.peers]).flatMap(({ host }) => host ?? []) }
}

function connections({ replicas, resource, word, nodes }: Volume): Trouble[] {
  const pairs = replicas.flatMap(a => replicas.map(b => ({ a, b, there: peerFor(a, b), back: peerFor(b, a) })))
  const split = pairs.filter(({ a, b, there, back }) => {
    if (![there, back].every(one => isAlone(one) || isWaiting(one)) || !isCurrent(a) || !isCurrent(b)) return false
    return (isPrimary(a) && isPrimary(b)) || (isAlone(there) && isAlone(back))
  })
  const sides = [...new Set(split.map(({ a }) => a))]
  const covered = new Set(split.map(({ there }) => there))
  const links = (test: (peer: Peer) => boolean) =>
    replicas.flatMap(one => {
      const peers = one.peers.filter(peer => !covered.has(peer) && test(peer))
      return peers[0] ? { ...one, at: peers[0].link, peers } : []
    })
  const peersOf = (of: readonly Replica[]) =>
    some(of.flatMap(({ peers }) => peers.map(({ host }) => host ?? 'its peer')))

  const alone = links(isAlone)
  const awaiting = pairs.filter(({ there, back }) => isWaiting(there) && isAlone(back) && !covered.has(there))
  for (const { there } of awaiting) covered.add(there)
  const waiting = links(isWaiting)
  const isMutual = pairs.some(
    ({ a, b, there, back }) => a.host && b.host && !covered.has(there) && isWaiting(there) && isWaiting(back),
  )
  const down = links(({ connection }) => connection === 'Unconfigured')
  const others = links(
    one => !isConnected(one) && !isAlone(one) && !isWaiting(one) && one.connection !== 'Unconfigured',
  )

  const hasOtherPeer = replicas.some(one => one.disk === 'Diskless' && one.peers.some(isConnected))
  const isUnattached =
    !hasOtherPeer && alone.every(({ disk, client, table }) => disk === 'Diskless' && !client && !table)
  const mayBeSplit = alone.some(isCurrent) && awaiting.every(({ a }) => a.disk !== 'Inconsistent')
  const cause = isUnattached
    ? 'It has no disk there either, so usually its start failed at attaching the disk, before it came to connect'
    : mayBeSplit
      ? 'Usually it gave up after finding a split brain, or else it was disconnected by hand or refused the peer'
      : "Usually it refused the peer's data or settings at the handshake, or was disconnected by hand"
  const wasSyncing = waiting.some(one => isCurrent(one) && one.peers.some(({ disk }) => disk === 'Inconsistent'))
  const unfinished = wasSyncing
    ? ' Its disk was Inconsistent when it was last seen, so its resync has not finished.'
    : ''
  const waiters = new Set(awaiting.map(({ a }) => nodes(a)))
  const effect = `, while ${some([...waiters])} ${waiters.size > 1 ? 'wait' : 'waits'} for it`
  const state = sides.every(isPrimary)
    ? 'Primary'
    : sides.every(one => one.peers.some(isAlone))
      ? 'StandAlone'
      : 'disconnected'
  const that = sides.every(({ host }) => host) ? 'That' : 'If these are different nodes, that'
  return [
    ...entry(
      'error',
      sides,
      `${resource} is ${state} and UpToDate on ${nodes(...sides)}, with no replication between them. ${that} is usually a split brain: each side has changed its data without the other.${state === 'StandAlone' ? ' A failure to bind its address at the start has the same effect.' : ''}`,
      `look for "Split-Brain" in the kernel's log, and choose whose changes to discard; there, back them up, demote and disconnect, then drbdadm connect --discard-my-data ${word}; on the other node, drbdadm connect ${word}`,
      state === 'StandAlone' ? between('drbd-standalone', sides) : {},
    ),
    ...entry(
      'error',
      alone,
      `${resource} on ${nodes(...alone)} is StandAlone and does not try to connect${awaiting[0] ? effect : ` to ${peersOf(alone)}`}. ${cause}.`,
      isUnattached
        ? `check the backing device there with lsblk, then drbdadm adjust ${word}, which prints the error`
        : `read DRBD's lines in the kernel's log on ${nodes(...alone)}; unless they report a split brain or unrelated data, drbdadm connect ${word} there`,
      between('drbd-standalone', alone),
    ),
    ...entry(
      isMutual ? 'error' : 'open',
      waiting,
      isMutual
        ? `${resource} on ${nodes(...waiting)} waits for a connection, and nodes that wait for each other do not replicate. Usually a firewall, a failed link or a wrong address keeps them apart.`
        : `${resource} on ${nodes(...waiting)} waits for ${peersOf(waiting)}. If that lasts, the peer is usually down, StandAlone or out of reach.${unfinished}`,
      isMutual ? `test the addresses and ports of drbdadm dump ${word} from both sides` : 'drbdadm status on the peer',
      between('drbd-disconnected', waiting),
    ),
    ...entry(
      'open',
      others,
      `${resource} on ${nodes(...others)} is in the connection state ${some(others.flatMap(({ peers }) => peers.map(one => one.connection)))}. That usually lasts only a moment, while a connection is made or closed.`,
      "repeat the command; if the state stays, read DRBD's lines in the kernel's log on both sides",
      between('drbd-disconnected', others),
    ),
    ...entry(
      'open',
      down,
      `${resource} on ${nodes(...down)} is Unconfigured. It is not in use, or has been taken down.`,
    ),
  ]
}

function staleDisks(volume: Volume): Trouble[] {
  const { replicas, name, word, nodes } = volume
  const copies = copiesOf(replicas)
  const isSeen = (from: Replica, peer: Peer) =>
    isConnected(peer) ? peer.disk : replicas.some(one => one.host && peerFor(from, one) === peer)
  const isWhole = replicas.every(one => !one.table && one.peers[0] && one.peers.every(peer => isSeen(one, peer)))
  const isUnusable = ({ disk }: Side) => /^(?:Inconsistent|Outdated|Diskless|Failed)$/.test(disk ?? '')
  if (!isWhole || !copies.every(isUnusable) || replicas.some(({ peers }) => peers.some(isCurrent)))
    return copies.flatMap(one => staleDisk(one, volume))
  const disks = some(copies.map(one => `${one.disk} on ${nodes(one)}`))
  const isNew = copies.every(({ disk, client }) => disk === 'Inconsistent' || client)
  return entry(
    'error',
    copies,
    `${name} has no UpToDate copy: it is ${disks}. ${isNew ? 'Usually the resource is new, and its first sync was never started' : 'Usually the last current disk was lost or detached, or the nodes have not yet compared their data'}. Unless it is forced, no node becomes primary.`,
    `${isNew ? 'if the resource is new' : 'attach and connect all disks; only if the latest data is lost for good'}, drbdadm primary --force ${word} on the one node whose data is to overwrite the others`,
  )
}

const diskStates = new Map(
  Object.entries({
    Inconsistent: 'Usually a resync has not finished, and until one does, this copy is of no use alone',
    Outdated:
      'It may have missed writes, usually while it was disconnected, and is not promoted without an UpToDate peer',
    Consistent: 'DRBD has not yet learnt from a peer whether this data is the latest',
    Unknown: "Usually LINSTOR's controller has no contact with the satellite there",
  }),
)

function staleDisk(copy: Copy, { replicas, name, word, nodes }: Volume): Trouble[] {
  const { disk, peers, seenBy } = copy
  // Seen from its source, the replication has the opposite state.
  const receiving = seenBy ? /Source$|[a-z]S$|Ahead/ : /Target$|[a-z]T$|UUID|Behind/
  const syncs = peers.filter(({ replication = '' }) => receiving.test(replication) && !replication.startsWith('Verify'))
  const sync = syncs.find(({ replication }) => !replication?.startsWith('Paused')) ?? syncs[0]
  const resync = `The resync of ${name} on ${nodes(copy)}`
  const done = sync?.done ? ` at ${sync.done}%` : ''
  const reconnect = `drbdadm disconnect ${word}, then drbdadm connect ${word}, on the node with the Inconsistent disk`
  const say = (severity: Trouble['severity'], text: string, next?: string) =>
    entry(severity, [sync ?? copy], text, next)
  if (sync && replicas.some(one => one.peers.some(({ stalled }) => stalled)))
    return say(
      'error',
      `${resync} has stalled${done}. Usually the network drops large packets, or a disk is stuck.`,
      `check the MTU and the kernel's log on both nodes; ${reconnect}`,
    )
  if (/^Paused|Ahead|Behind/.test(sync?.replication ?? ''))
    return say(
      'open',
      `${resync} is held back${done} (${sync?.replication}). Usually it waits for another resync or for a congested link, or was paused by hand.`,
      `drbdsetup status --verbose ${word} gives the reason for a pause as resync-suspended`,
    )
  if (/BitMap|UUID|Starting/.test(sync?.replication ?? ''))
    return say(
      'open',
      `${resync} has not yet begun (${sync?.replication}). That usually takes seconds; if it lasts, the network drops large packets or DRBD is stuck.`,
      "repeat the command; if the state stays, check the MTU and the kernel's log on both nodes",
    )
  if (sync && !sync.done)
    return say(
      'open',
      `${resync} shows no progress. If the output is complete and stays so, the resync is stuck.`,
      `repeat the command; if nothing changes, ${reconnect}`,
    )
  const headline = `${resync} is running${done}.`
  if (sync)
    return entry(
      'note',
      [sync],
      `${headline} Until it ends, that disk is Inconsistent and cannot stand alone. It is stuck only if a later output shows no progress.`,
      undefined,
      { headline },
    )
  if (!disk || /^(?:UpToDate|Diskless|Failed)$/.test(disk)) return []
  const hasSource = peers.some(one => isConnected(one) && isCurrent(one))
  // A third node may be the source, which only the target's own output shows.
  const isIdle =
    peers.every(one => !isConnected(one) || one.replication === 'Established') && (seenBy?.peers.length ?? 1) === 1
  if (disk === 'Inconsistent' && hasSource && isIdle)
    return say(
      'error',
      `The disk of ${name} on ${nodes(copy)} is Inconsistent, and no resync is running although an UpToDate peer is connected. Usually a resync was aborted or got stuck, or blocks could not be read or written.`,
      `read the kernel's log on both nodes; ${reconnect}`,
    )
  const text = `The disk of ${name} on ${nodes(copy)} is ${disk}.${diskStates.has(disk) ? ` ${diskStates.get(disk)}.` : ''}`
  return say('open', text, `drbdadm status ${word} on all nodes shows which disk is UpToDate`)
}

function roles({ replicas, resource, word, nodes }: Volume): Trouble[] {
  const used = replicas.filter(isPrimary)
  const listed = used.filter(one => one.table && used.some(other => other !== one && other.table === one.table))
  const dual = used.filter(({ peers }) => peers.some(one => isConnected(one) && isPrimary(one)))
  const idle = replicas.filter(
    one =>
      one.peers.length > 0 &&
      one.peers.every(isConnected) &&
      [one, ...one.peers].every(({ role }) => role === 'Secondary') &&
      [one, ...one.peers].some(isCurrent),
  )
  const risk = 'Only a live migration or a cluster filesystem makes that safe; otherwise two writers corrupt the data.'
  return [
    ...entry(
      'open',
      listed,
      `${resource} is in use on ${nodes(...listed)} at once. ${risk}`,
      `drbdadm status ${word} on these nodes; unless a migration is running, stop all users but one`,
    ),
    ...entry('note', dual, `${resource} is Primary on ${nodes(...dual.slice(0, 1))} and on a connected peer. ${risk}`),
    ...entry(
      'note',
      idle,
      `${resource} is Secondary on ${nodes(...idle)} and on every peer, so no node is Primary. DRBD promotes no node by itself, not even one that was Primary before a reboot; a command, a cluster manager or, with auto-promote, a mount does.`,
      `if no cluster manager controls it, drbdadm primary ${word} on the node that is to use it`,
    ),
  ]
}
