import { clean } from '../lang/print-diagnostic.ts'
import type { QuorumMember, QuorumStatus } from '../runtime/groups/quorum-info.ts'
import type { SatelliteQuorum } from '../runtime/satellites/follower.ts'

/** The output of `corosync-quorumtool -s`, with the same labels, columns and spacing, so that existing parsers can read it. */
export function quorumText(status: QuorumStatus | SatelliteQuorum, now: Date): string {
  const { quorate } = status
  const head = [
    ...title('Quorum information'),
    `Date:             ${dateText(now)}`,
    `Quorum provider:  ${status.provider}`,
    `Nodes:            ${status.members.length}`,
    `Node ID:          ${status.node}`,
    `Ring ID:          ${status.ring ?? 'none'}`,
    `Quorate:          ${quorate ? 'Yes' : 'No'}`,
    '',
  ]
  if (status.provider !== 'corosync_votequorum') {
    const rows = ['Nodeid', ...status.members.map(one => String(one.node))].map(cell => cell.padStart(10))
    return [...head, ...title('Membership information'), ...rows, ''].join('\n')
  }
  return [
    ...head,
    ...title('Votequorum information'),
    `Expected votes:   ${status.expectedVotes}`,
    `Highest expected: ${status.highestExpected}`,
    `Total votes:      ${status.totalVotes}`,
    `Quorum:           ${status.quorum} ${quorate ? ' ' : 'Activity blocked'}`,
    `Flags:            ${status.flags.map(flag => `${flag} `).join('')}`,
    '',
    ...title('Membership information'),
    ...membership(status),
    '',
  ].join('\n')
}

/** The quorum status on one line, for logging each change. */
export function quorumLine(status: QuorumStatus | SatelliteQuorum): string {
  const head = `Quorate: ${status.quorate ? 'Yes' : 'No'}, Ring ID: ${status.ring ?? 'none'}`
  if (status.provider !== 'corosync_votequorum')
    return `${head}, Members: ${status.members.map(one => one.node).join(' ')}`
  const { quorate, expectedVotes, highestExpected, totalVotes, quorum, flags, members } = status
  const votes = `Expected votes: ${expectedVotes}, Highest expected: ${highestExpected}, Total votes: ${totalVotes}`
  const needed = `Quorum: ${quorum}${quorate ? '' : ' Activity blocked'}`
  const who = members.map(({ node, votes }) => `${node}:${votes ?? '-'}`).join(' ')
  return `${head}, ${votes}, ${needed}, Flags: ${flags.join(' ')}, Members: ${who}`
}

function title(text: string): string[] {
  return [text, '-'.repeat(text.length)]
}

/** The member table. A registered quorum device adds a row, as node 0, and a column. */
function membership({ node: self, members, device }: QuorumStatus): string[] {
  const head = ['Nodeid', 'Votes', ...(device ? ['Qdevice'] : [])]
  const rows = members.map(member => {
    const cells = [String(member.node), String(member.votes ?? '-'), ...(device ? [deviceCell(member)] : [])]
    return `${columns(cells)}${clean(member.name)}${member.node === self ? ' (local)' : ''}`
  })
  if (!device) return [`${columns(head)}Name`, ...rows]
  const casts = members.find(member => member.node === self)?.device?.castsVote === true
  const votes = columns(['0', String(casts ? device.votes : 0)])
  const rest = casts ? '' : ` (votes ${device.votes})`
  return [`${columns(head)}Name`, ...rows, `${votes}${' '.repeat(11)}${clean(device.name)}${rest}`]
}

function deviceCell({ device }: QuorumMember): string {
  if (!device) return 'NR'
  const { alive, castsVote, masterWins } = device
  return `${alive ? 'A' : 'NA'},${castsVote ? 'V' : 'NV'},${masterWins ? 'MW' : 'NMW'}`
}

function columns(cells: readonly string[]): string {
  return cells.map(cell => `${cell.padStart(10)} `).join('')
}

/** As ctime(3) writes it, in local time. */
function dateText(now: Date): string {
  const [day, month, date, year] = now.toDateString().split(' ')
  return `${day} ${month} ${String(Number(date)).padStart(2)} ${now.toTimeString().slice(0, 8)} ${year}`
}
