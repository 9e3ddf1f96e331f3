import type { NodeId } from '../../core/machine.ts'
import { memberId } from '../../formats/booth/address.ts'
import type { BoothConf, Member } from '../../formats/booth/booth-conf.ts'
import type { TicketConf } from '../../formats/booth/tickets.ts'
import { type MembersStatus, membersStatus } from '../../runtime/tickets/members/status.ts'
import { viewOf } from '../../runtime/tickets/view.ts'
import { whenRunning } from './hosts/system.ts'
import type { Fault } from './schedule.ts'
import { arbitrator, spareArbitrators } from './setup.ts'
import { endProcess, folders, type Machine, memberOf, violate, type World } from './world.ts'

/** The arbitrators of each booth.conf that an operator may install. The spare ones begin with `five`. */
export const registryFiles: Readonly<Record<string, readonly string[]>> = {
  four: [arbitrator, ...spareArbitrators.slice(0, 1)],
  five: [arbitrator, ...spareArbitrators],
  replaced: spareArbitrators.slice(0, 1),
  /** The second site has a new address too. */
  rebuilt: spareArbitrators.slice(0, 1),
}
const rebuiltAddress = '10.0.6.1'

/** The machines that stand for the members, including the spare arbitrators, each with its entry in this booth.conf, or in its own. */
export function registryHosts(world: World, file?: string): ReadonlyMap<Machine, Member> {
  const listed = world.setup.booth?.conf.members ?? []
  const at = (ip: string, like: Member | undefined): Member => ({
    ...(like as Member),
    address: ip,
    ip,
    id: memberId(ip),
  })
  const entryOf = (host: Machine, i: number): Member =>
    i === 1 && (file ?? host.boothFile) === 'rebuilt'
      ? at(rebuiltAddress, listed[i])
      : (listed[i] ?? at(`10.0.${i + 1}.1`, listed.at(-1)))
  const hosts = world.machines.filter(one => (one.site?.machines[0] ?? one) === one)
  return new Map(hosts.map((host, i) => [host, entryOf(host, i)]))
}

/** The machine behind each address that a member may have in any booth.conf. */
export function registryPeers(world: World): ReadonlyMap<NodeId, Machine> {
  const second = world.sites[1]?.machines[0]
  if (second) second.unusedAddress ??= rebuiltAddress
  const entries = [...registryHosts(world, ''), ...registryHosts(world, 'rebuilt')]
  return new Map(entries.map(([host, { id }]) => [id as NodeId, host]))
}

function listedIn(world: World, file: string): [Machine, Member][] {
  return [...registryHosts(world, file)].filter(
    ([one]) => one.site || (registryFiles[file] ?? [arbitrator]).includes(one.name),
  )
}

function shortened(ticket: TicketConf): TicketConf {
  const written = new Map(ticket.written).set('expire', { at: ticket.at, value: '7' })
  written.delete('acquire-after')
  return { ...ticket, written, expire: 7000, acquireAfter: 0 }
}

/** The booth.conf that a member would read now. All nodes of a site have the same. */
export function fileAt(world: World, host: Machine): BoothConf {
  const first = world.setup.booth?.conf as BoothConf
  const isShorter = world.setup.booth?.unequal && host.site !== world.sites[0]
  const conf = isShorter ? { ...first, tickets: first.tickets.map(shortened) } : first
  const file = host.boothFile ?? (spareArbitrators.includes(host.name) ? 'five' : undefined)
  return file === undefined ? conf : { ...conf, members: listedIn(world, file).map(([, member]) => member) }
}

/** For the first booth.conf and each one that was installed since: the number of its members, and those that exist. */
export function hostsOfEachFile(world: World): { readonly size: number; readonly hosts: readonly Machine[] }[] {
  const edits = [...world.faults, ...world.pastFaults.keys()].filter(one => one.kind === 'edit-members')
  return [...new Set(['', ...edits.map(one => one.subject ?? '')])].map(file => {
    const listed = listedIn(world, file)
    return { size: listed.length, hosts: listed.flatMap(([host, { ip }]) => (host.unusedAddress === ip ? [] : host)) }
  })
}

/** Installs a file that lists this member, and reloads or kills the member. A site with a new address begins without state. */
export function editMembers(
  world: World,
  host: Machine,
  { subject = '', action }: Pick<Fault, 'subject' | 'action'>,
): void {
  if (!host.site && !registryFiles[subject]?.includes(host.name)) return
  const process = memberOf(host).processes.get('booth')
  const addressNow = (): string | undefined => registryHosts(world).get(host)?.ip
  const before = addressNow()
  host.boothFile = subject
  world.wantedBoothFile = subject
  if (before !== undefined && before !== addressNow()) {
    host.unusedAddress = before
    endProcess(world, process)
    host.disk.restore(folders.booth, -1)
    for (const one of world.observers) one.stateLost?.(host, 'booth')
  } else if (action === 'restart') endProcess(world, process)
  else if (process) whenRunning(process, () => void process.daemon?.reload())
}

/** The hosts whose votes a member counts. */
export function votersAt(world: World, host: Machine): Machine[] {
  const status = world.setup.booth?.changes && membersAt(host)
  const addresses = status ? [...status.sites, ...status.arbitrators] : fileAt(world, host).members.map(one => one.ip)
  return [...registryHosts(world)].flatMap(([one, { ip }]) => (addresses.includes(ip) ? [one] : []))
}

/** Once all faults are repaired, the operator installs the last file everywhere. Returns whether its members are in force. */
export function finishMemberChange(world: World, overdue: boolean, force: (site: Machine) => void): boolean {
  const { wantedBoothFile: subject } = world
  if (subject === undefined || world.faults.size > 0) return true
  const listed = listedIn(world, subject).map(([host]) => host)
  const outdated = listed.filter(one => one.boothFile !== subject)
  for (const host of outdated) editMembers(world, host, { subject })
  // The operator may have deleted the resource of a floating member.
  if (!listed.every(membersAt)) return true
  // A member that has refused the reload takes the file at its next start.
  const refusing = listed.filter(one => !hasTakenFile(world, one))
  for (const host of outdated.length === 0 ? refusing : []) editMembers(world, host, { subject, action: 'restart' })
  const waiting = listed.find(one => refusing.includes(one) || membersAt(one)?.pending !== null)
  if (waiting && refusing.length === 0 && awaitsRetiredSite(world)) force(listed.find(one => one.site) as Machine)
  if (waiting && overdue) violate(world, 'membersChange', `${waiting.name} still waits: ${membersAt(waiting)?.pending}`)
  return overdue || (outdated.length === 0 && !waiting)
}

/** Whether a member without state waits for a site whose address is no longer in use. Only the operator knows that it runs nothing. */
function awaitsRetiredSite(world: World): boolean {
  const views = world.machines
    .flatMap(one => one.processes.get('booth')?.host ?? [])
    .map(host => ({ self: host.node.self, ...viewOf(host) }))
  const isGone = (id: NodeId): boolean => views.every(one => one.self !== id)
  return views.some(one => one.blank && one.members.published?.unheard.items.some(isGone))
}

function hasTakenFile(world: World, host: Machine): boolean {
  const running = memberOf(host).processes.get('booth')?.host
  const taken = running && viewOf(running).members.settings.members
  const { members } = fileAt(world, host)
  return taken?.size === members.length && members.every(one => taken.has(one.id as NodeId))
}

function membersAt(host: Machine): MembersStatus | undefined {
  const process = memberOf(host).processes.get('booth')
  return (process?.daemon && process.host && membersStatus(viewOf(process.host), process.host.node.self)) ?? undefined
}
