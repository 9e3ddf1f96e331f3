import { some } from '../../advise/cib/finding.ts'
import { dateIn } from './dates.ts'
import { about, followedBy, type Line, ofKind, type Trouble, trouble } from './trouble.ts'

/** One output of corosync-quorumtool, `pvecm status` or corosync-qdevice-tool. A number that it lacks is NaN. */
interface Votes {
  readonly at: Line
  readonly lines: readonly Line[]
  readonly field: (name: string) => string
  readonly node: string
  readonly time: number
  readonly total: number
  readonly expected: number
  readonly needed: number
  readonly quorate: boolean | undefined
  /** The output is that of `muster status`, which has no flags. */
  readonly isOfMuster: boolean
  /** The name or address of each member, by its id. */
  readonly members: ReadonlyMap<number, string>
}

/** An excerpt may begin anywhere, so an output ends where a field repeats, or the heading of the next follows. */
function split(all: readonly Line[]): readonly (readonly Line[])[] {
  const found: Line[][] = []
  let seen = new Set<string>()
  for (const line of all) {
    const [, name = ''] = /^(Date|Nodes|Node ID|Quorate|Expected votes|Flags):/.exec(line.text) ?? []
    const isNext = seen.has(name) || (seen.has('Flags') && name !== '')
    if (isNext || found.at(-1)?.[0]?.file !== line.file) {
      found.push([])
      seen = new Set()
    }
    found.at(-1)?.push(line)
    if (name) seen.add(name)
  }
  return found
}

function votesIn(all: readonly Line[]): readonly Votes[] {
  return split(all).flatMap(lines => {
    const at = lines.find(({ text }) => /^(?:Quorate|Expected votes): /.test(text))
    if (!at) return []
    const field = (name: string) =>
      lines
        .find(one => one.text.startsWith(`${name}:`))
        ?.text.slice(name.length + 1)
        .trim() ?? ''
    const [total = 0, expected = 0, needed = 0] = ['Total votes', 'Expected votes', 'Quorum'].map(name =>
      Number.parseInt(field(name), 10),
    )
    const shown = field('Quorate')
    const isCounted = !Number.isNaN(total + needed)
    const quorate = shown
      ? shown.startsWith('Yes')
      : isCounted
        ? total >= needed && !field('Quorum').includes('blocked')
        : undefined
    return {
      at,
      lines,
      field,
      node: field('Node ID'),
      time: dateIn(field('Date')) ?? Number.NaN,
      total,
      expected,
      needed,
      quorate,
      isOfMuster: lines.some(({ text }) => /^phase \w+$/.test(text)),
      members: new Map(
        lines.flatMap(({ text }) => {
          const [, id, name] = /^(0x[\da-f]+|\d+) \d+ (?:\S+ )??(\S+)(?: \(local\))?$/.exec(text) ?? []
          return name && Number(id) > 0 ? [[Number(id), name] as const] : []
        }),
      ),
    }
  })
}

/** Two clusters usually have the same ids, but for other members. */
function isSameCluster(a: Votes, b: Votes): boolean {
  return [...a.members].every(([id, name]) => (b.members.get(id) ?? name) === name)
}

/** last_man_standing lowers the expected votes by itself. */
function isComplete({ total, expected, field }: Votes): boolean {
  return total > 1 && total >= expected && !field('Flags').includes('LastMan')
}

/** Whether outputs are given, and all show every expected vote. */
export function hasAllVotes(lines: readonly Line[]): boolean {
  const all = votesIn(lines)
  return all.length > 0 && all.every(isComplete)
}

/** Whether the last output lists more voters than it has votes. Until a ring is synchronised, the tools show its old members. */
export function listsLostMembers(lines: readonly Line[]): boolean {
  const last = votesIn(lines).at(-1)
  const voters = last?.lines.filter(({ text }) => /^(?:0x0*)?[1-9a-f][\da-f]* [1-9]\d* \S/.test(text)) ?? []
  return last !== undefined && voters.length > last.total
}

/** Returns the members of the last output, if it has quorum and no other output without it may be as new. */
export function quorateMembers(lines: readonly Line[]): { at: Line; node: string; time: number; areAll: boolean }[] {
  const all = votesIn(lines)
  const last = all.at(-1)
  if (!last?.quorate || !all.every(one => isSameCluster(one, last) && (one.quorate || one.time < last.time))) return []
  if (listsLostMembers(lines)) return []
  const isAddress = (name: string) => /^[\d.,]+$|:/.test(name)
  return [...last.members].map(([id, name]) => ({
    at: last.at,
    node: isAddress(name) ? `node ${id}` : name,
    time: last.time,
    areAll: isComplete(last),
  }))
}

/** Diagnoses the votes of each output, and compares the outputs of different nodes and times. */
export function quorumTroubles(lines: readonly Line[]): readonly Trouble[] {
  const all = votesIn(lines).slice(-256)
  if (all.length === 0) return ofDevice(lines, false)
  const laterOf = (one: Votes) =>
    all.findLast(
      other => other.node === one.node && other.node !== '' && other.time > one.time && isSameCluster(one, other),
    )
  const present = all.filter(one => !laterOf(one) && !all.some(other => saysMore(other, one)))
  const isProxmox = lines.some(({ text }) => /^(?:Config Version: |Secure auth: |Node ID: 0x)/.test(text))
  const past = all.flatMap(one => {
    const later = laterOf(one)
    if (!later || one.quorate !== false || !later.quorate) return []
    const what = `Node ${Number(one.node)} had no quorum, with ${one.total} of ${one.expected} votes, and has it in a later output.`
    if (!(later.expected < one.expected)) return about('past', trouble('note', one.at, what))
    return lowered(one.at, later.expected, `${what} `)
  })
  const commanded = past.some(({ severity }) => severity === 'open') ? [] : ofCommand(lines, all)
  const last = present.at(-1)
  const qualified = (problems: readonly Trouble[], ...outputs: readonly Votes[]) =>
    last && outputs.every(one => restores(last, one)) ? problems.map(one => followedBy(one, last.at)) : problems
  const alone = present.filter(({ node, field, expected }) => node !== '' && field('Nodes') === '1' && expected > 1)
  const own = present.flatMap(one => qualified(ofQuorum(one, isProxmox), one))
  return [...qualified(ofSplit(alone), ...alone), ...past, ...commanded, ...own]
}

/** Whether an output has the same votes as one of `muster status` on its node, and also the flags. */
function saysMore(other: Votes, one: Votes): boolean {
  const same = (['node', 'total', 'expected', 'quorate'] as const).every(key => other[key] === one[key])
  return same && one.isOfMuster && !other.isOfMuster
}

/** Whether an output has quorum with all the votes that an earlier one expected and lacked. */
function restores(last: Votes, votes: Votes): boolean {
  // A quorum device may vote for one node, and be out of reach of another.
  const mayDiffer = votes.field('Flags').includes('Qdevice') && (votes.node === '' || votes.node !== last.node)
  const isComplete = last.quorate === true && last.total >= votes.expected && votes.total < votes.expected
  return isComplete && !mayDiffer && !(last.time <= votes.time) && isSameCluster(last, votes)
}

function lowered(at: Line, expected: number, before = ''): Trouble {
  const meaning = `${before}The expected votes were lowered to ${expected}. That is safe only while the missing nodes are off, or have been removed.`
  return trouble('open', at, meaning, 'make sure that the missing nodes do not run on their own')
}

const lowering = /(?:^|[#$] )(?:sudo )?(?:pvecm e(?:xpected)?|corosync-quorumtool -e) ?(\d+)\b/

/** Finds a command of a transcript that has lowered the expected votes, as the last output shows. */
function ofCommand(lines: readonly Line[], all: readonly Votes[]): readonly Trouble[] {
  const at = lines.findLast(({ text }) => lowering.test(text))
  const expected = Number(lowering.exec(at?.text ?? '')?.[1])
  const last = all.findLast(one => one.at.file === at?.file)
  const isLower = expected === 1 || all.some(one => one.expected > expected)
  return at && last?.quorate && last.at.line > at.line && last.expected === expected && isLower
    ? [lowered(at, expected)]
    : []
}

function ofSplit(alone: readonly Votes[]): readonly Trouble[] {
  const nodes = [...new Set(alone.map(({ node }) => `${Number(node)}`))]
  if (!alone[0] || nodes.length < 2) return []
  const meaning = `Nodes ${some(nodes)} are each alone in a ring. If the outputs are of the same time, corosync runs on them but does not get through: usually a firewall or an address is wrong, or their corosync.conf or authkey differs.${alone.every(one => one.quorate) ? ' Each has quorum, so only fencing keeps them from running the same resources.' : ''}`
  return [
    trouble(
      'error',
      alone[0].at,
      meaning,
      'corosync-cfgtool -s on each; compare their corosync.conf and authkey, and look at the firewall (UDP 5405 by default)',
    ),
  ]
}

const links = 'corosync-cfgtool -s here, and systemctl status corosync on the missing nodes'

function ofQuorum(output: Votes, isProxmox: boolean): readonly Trouble[] {
  const { at, lines, field, total, expected, needed, quorate } = output
  const isVoting = field('State') === 'Connected' && field('Last poll call').endsWith('(cast vote)')
  if (quorate && isVoting && Number.isNaN(total))
    return [trouble('note', at, 'Quorate: corosync-qdevice is connected to qnetd, and casts its vote.')]
  const device = ofDevice(lines, field('Flags').includes('Qdevice'))
  if (Number.isNaN(total + expected + needed)) return [ofIncompleteCount(output), ...device]
  if (!quorate) return [ofLostQuorum(output, { isProxmox, hasDeviceTrouble: device.length > 0 }), ...device]
  const votes = countText(output)
  if (total >= expected) return [trouble('note', at, `Quorate: ${votes}.${pairRemark(output)}`), ...device]
  const margin = total === needed && isByMajority(output) ? ', so the loss of one more vote ends quorum' : ''
  const cause = device.length > 0 ? '' : ' The other voters are down or out of reach.'
  // The device comes first, as the cause of a missing vote.
  return [
    ...device,
    ofKind(
      'votes-missing',
      trouble('error', at, `Quorate, but only ${votes}${margin}.${cause}`, device.length > 0 ? undefined : links),
    ),
  ]
}

function ofIncompleteCount({ at, total, quorate }: Votes): Trouble {
  const cause = 'Too many voters are down or out of reach, or wait_for_all still waits for one.'
  const meaning =
    quorate === undefined
      ? 'The output of the votes is incomplete.'
      : `${quorate ? 'Quorate' : 'No quorum'}; ${Number.isNaN(total) ? 'the number of votes present is not shown' : `the total of the votes is ${total}, and the rest of the count is incomplete`}.`
  return ofKind(
    quorate === false ? 'inquorate' : undefined,
    trouble(
      quorate === false ? 'error' : 'open',
      at,
      quorate === false ? `${meaning} ${cause}` : meaning,
      'corosync-quorumtool -s',
    ),
  )
}

function ofLostQuorum(
  output: Votes,
  { isProxmox, hasDeviceTrouble }: { isProxmox: boolean; hasDeviceTrouble: boolean },
): Trouble {
  const { at, field, total, expected, needed } = output
  const votes = countText(output)
  const blocked = `No quorum, so activity is blocked${isProxmox ? ', /etc/pve is read-only and no guest starts' : ''}: ${votes}`
  const report = (rest: string, next = links) =>
    about('no-quorum', { ...trouble('error', at, blocked + rest, next), kind: 'inquorate', detail: votes + rest })
  if (field('Flags').includes('WaitForAll') && total >= needed)
    return report(
      ', but wait_for_all withholds it until all nodes have been seen together. That applies after each start, and two_node switches it on.',
    )
  if (total >= needed)
    return report('. The votes would suffice, so an option such as wait_for_all withholds it, or the ring is changing.')
  const cause = `The other voters are down or out of reach${field('Nodes') === '1' && expected > 2 ? ', or this node is cut off' : ''}.`
  if (hasDeviceTrouble)
    return report(
      `. ${cause} The quorum device gives no vote either: ${field('State') === 'Connected' ? 'qnetd has withheld it, usually for another partition' : 'it is out of reach, or has voted for another partition'}.`,
    )
  const rest = `. ${cause}${pairRemark(output)} If the cluster should not have ${expected} votes, look for a removed node in corosync.conf.`
  const lower = isProxmox ? `pvecm expected ${total}` : `corosync-quorumtool -e ${total}`
  return report(rest, `${links}; only if those are surely off, ${lower}`)
}

function countText({ total, expected, needed }: Votes): string {
  return `${total} of ${expected} votes are present, and quorum needs ${needed}`
}

function isByMajority({ isOfMuster, field }: Votes): boolean {
  return !isOfMuster && !/LastManStanding|AutoTieBreaker/.test(field('Flags'))
}

function pairRemark(output: Votes): string {
  return output.expected === 2 && output.needed === 2 && isByMajority(output)
    ? ' With two votes, neither node has quorum alone: that needs a third vote, as of a quorum device.'
    : ''
}

/** The column Qdevice has A or NA (the daemon is alive), V or NV (it votes), or NR (not registered). */
function ofDevice(lines: readonly Line[], flagged: boolean): readonly Trouble[] {
  const rows = lines.flatMap(at => {
    const [, flags, name = ''] = /^(?:0x[\da-f]+|\d+) \d+ (NR|N?A,N?V,N?MW) (\S+)/.exec(at.text) ?? []
    return flags === undefined ? [] : { at, flags, name }
  })
  const of = (pattern: RegExp, meaning: string, next: string, cause = '') => {
    const all = rows.filter(one => pattern.test(one.flags))
    return all[0] ? [trouble('error', all[0].at, `${meaning} ${some(all.map(one => one.name))}.${cause}`, next)] : []
  }
  const daemon = 'systemctl status corosync-qdevice there'
  return [
    ...(flagged || rows.some(one => one.flags !== 'NR')
      ? of(
          /^NR/,
          'No quorum device is registered (NR) on',
          daemon,
          ' corosync-qdevice does not run there, or has not connected to corosync.',
        )
      : []),
    ...of(
      /^NA/,
      'corosync-qdevice does not answer (NA), and gives no vote, on',
      daemon,
      ' Usually it has exited, or cannot connect to qnetd.',
    ),
    ...of(
      /^A,NV/,
      'The quorum device gives no vote (NV) to',
      'corosync-qdevice-tool -sv; look at the firewall of qnetd (TCP 5403 by default) and its certificates',
      ' Usually qnetd is out of reach, or it prefers another partition.',
    ),
  ]
}
