import { memberId } from '../../formats/booth/address.ts'
import type { BoothConf, Member } from '../../formats/booth/booth-conf.ts'
import type { MemberStatus } from '../../runtime/tickets/member.ts'
import type { MembersStatus } from '../../runtime/tickets/members/status.ts'
import type { Fault } from './schedule.ts'
import { arbitrator, spareArbitrators } from './setup.ts'
import { whenRunning } from './system.ts'
import { endProcess, type Machine, memberOf, type Process, violate, type World } from './world.ts'

/** The arbitrators of each booth.conf that an operator may install. The spare ones begin with `five`. */
export const registryFiles: Readonly<Record<string, readonly string[]>> = {
  four: [arbitrator, ...spareArbitrators.slice(0, 1)],
  five: [arbitrator, ...spareArbitrators],
  replaced: spareArbitrators.slice(0, 1),
}

/** The machines that stand for the members, including the spare arbitrators, each with its entry in a booth.conf. */
export function registryHosts(world: World): ReadonlyMap<Machine, Member> {
  const listed = world.setup.booth?.conf.members ?? []
  const spare = (i: number): Member => {
    const ip = `10.0.${i + 1}.1`
    return { ...(listed.at(-1) as Member), address: ip, ip, id: memberId(ip) }
  }
  const hosts = world.machines.filter(one => (one.site?.machines[0] ?? one) === one)
  return new Map(hosts.map((host, i) => [host, listed[i] ?? spare(i)]))
}

/** The booth.conf that a member would read now. All nodes of a site have the same. */
export function fileAt(world: World, host: Machine): BoothConf {
  const conf = world.setup.booth?.conf as BoothConf
  const arbitrators = registryFiles[host.boothFile ?? (spareArbitrators.includes(host.name) ? 'five' : '')]
  if (!arbitrators) return conf
  const listed = [...registryHosts(world)].filter(([one]) => one.site || arbitrators.includes(one.name))
  return { ...conf, members: listed.map(([, member]) => member) }
}

/** The processes that have reloaded another list of members than they started with. */
const edited = new WeakSet<Process>()

/** Installs a file that lists this member, and reloads or kills the member. */
export function editMembers(
  world: World,
  host: Machine,
  { subject = '', action }: Pick<Fault, 'subject' | 'action'>,
): void {
  if (!host.site && !registryFiles[subject]?.includes(host.name)) return
  const process = memberOf(host).processes.get('booth')
  if (process && host.boothFile !== subject) edited.add(process)
  host.boothFile = subject
  world.wantedBoothFile = subject
  if (action === 'restart') endProcess(world, process)
  else if (process) whenRunning(process, () => void process.daemon?.reload())
}

/**
 * Whether a grant or bid would break the assumption that `MembersFoundedTwice` is about. A member that has lost its state during a
 * change of members, and has seen no edit since, may have no way to tell its registry from a new one.
 */
export function mayFoundSecondRegistry(world: World, host: Machine): boolean {
  const process = memberOf(host).processes.get('booth')
  return world.wantedBoothFile !== undefined && membersAt(host)?.agreed === false && !(process && edited.has(process))
}

/** The hosts whose votes a member counts. */
export function votersAt(world: World, host: Machine): Machine[] {
  const status = world.setup.booth?.changes && membersAt(host)
  const addresses = status ? [...status.sites, ...status.arbitrators] : fileAt(world, host).members.map(one => one.ip)
  return [...registryHosts(world)].flatMap(([one, { ip }]) => (addresses.includes(ip) ? [one] : []))
}

/** Once all faults are repaired, the operator installs the last file everywhere. Returns whether its members are in force. */
export function finishMemberChange(world: World, overdue: boolean): boolean {
  const { wantedBoothFile: subject } = world
  if (subject === undefined || world.faults.size > 0) return true
  const listed = [...registryHosts(world).keys()].filter(one => one.site || registryFiles[subject]?.includes(one.name))
  const outdated = listed.filter(one => one.boothFile !== subject)
  for (const host of outdated) editMembers(world, host, { subject })
  // The operator may have deleted the resource of a floating member.
  if (!listed.every(membersAt)) return true
  const waiting = listed.find(one => membersAt(one)?.pending !== null)
  if (waiting && overdue) violate(world, 'membersChange', `${waiting.name} still waits: ${membersAt(waiting)?.pending}`)
  return overdue || (outdated.length === 0 && !waiting)
}

function membersAt(host: Machine): MembersStatus | undefined {
  const status = memberOf(host).processes.get('booth')?.daemon?.status() as MemberStatus | undefined
  return status?.tickets[0]?.members ?? undefined
}
