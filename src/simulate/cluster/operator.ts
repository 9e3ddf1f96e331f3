import type { Json } from '../../trace/values.ts'
import type { DryRuns } from './checks/dry-runs.ts'
import { holdersOf } from './checks/oracle.ts'
import type { TextChecks } from './checks/text-checks.ts'
import { editedCib, type Version } from './cib.ts'
import { isDoubted } from './conditions.ts'
import { hasGrant, replicatorAt, ticketAt } from './daemon-state.ts'
import { request } from './hosts/system.ts'
import { createMarks, type Submit } from './marks.ts'
import type { Fault, Unit } from './schedule.ts'
import { dependentsOf } from './setup.ts'
import { createTexts } from './texts.ts'
import { isRunning, type Machine, memberOf, type Site, setInstance, violate, type World } from './world.ts'

/** The simulated administrator, who sends commands to control sockets and records the answers. */
export interface Operator {
  /** Sends a command. For standby and maintenance, it returns a function that undoes the command. */
  readonly command: (fault: Fault, machine: Machine) => (() => void) | undefined
  /** Loads the last CIB again, on a ring that has none of its own. */
  readonly supplyCib: (machine: Machine) => void
  /** Lowers the expected votes to those of this machine's ring. */
  readonly overrideWait: (machine: Machine) => void
  readonly endMaintenance: (site: Site) => void
  readonly forceMembers: (machine: Machine) => void
  /** Tells the member on this machine that the site which holds the ticket is off. */
  readonly confirmSiteOff: (machine: Machine) => void
  /** Whether a replacement was sent after this version was acknowledged, and was acknowledged too, and nothing was rolled back. */
  readonly overwrote: (site: Site, serial: number) => boolean
  readonly version: (site: Site, serial: number) => Version
  /** Whether the answers prove that the machine is in standby. */
  readonly inStandby: (machine: Machine) => boolean
  /** Whether a member has confirmed a grant that was sent after the last revoke. */
  readonly granted: (ticket: string) => boolean
  readonly waiting: () => boolean
  /** Checks what has become of transient attributes. To be called when the cluster is idle. */
  readonly checkMarks: () => void
  /** Whether a restart of a resource was sent to this site. */
  readonly restartedAt: (site: Site) => boolean
}

interface Replacement extends Version {
  readonly site: Site
  readonly sent: number
  acknowledged?: number
}

export function createOperator(world: World, dryRuns: DryRuns, textChecks: TextChecks): Operator {
  const { clock } = world
  const replacements = world.sites.map(
    (site): Replacement => ({ site, serial: 0, maintenance: false, sent: -1, acknowledged: -1 }),
  )
  const standbys: { readonly machine: Machine; readonly on: boolean; readonly alone: boolean; done: boolean }[] = []
  const [restarted, rolledBack] = [new Set<Site | undefined>(), new Set<Site | undefined>()]
  /** The member at which a manual ticket may currently be granted. */
  let manualOwner: Machine | undefined
  let grantedByHand: Site | undefined
  let pending = 0
  const commandTimes = new Map<string, { revokedAt: number; grantedAt: number; grantSentAt: number }>()
  const timesOf = (ticket: string) =>
    commandTimes.getOrInsert(ticket, { revokedAt: -1, grantedAt: -1, grantSentAt: -1 })

  const toNode: Submit = (machine, label, body) => attempt(machine, 'node', label, body)
  const marks = createMarks(world, toNode)
  const texts = createTexts(world, toNode, textChecks)

  async function submit(machine: Machine, unit: Unit, label: string, body: object): Promise<Json | undefined> {
    const answer = await attempt(machine, unit, label, body)
    return answer instanceof Error ? undefined : answer
  }

  async function attempt(machine: Machine, unit: Unit, label: string, body: object): Promise<Json | Error> {
    // Any node of the cluster will do.
    const at =
      unit === 'node' && (!isRunning(machine, unit) || world.satellites.includes(machine))
        ? (machine.site?.machines.find(one => isRunning(one, unit)) ?? machine)
        : unit === 'booth'
          ? memberOf(machine)
          : machine
    pending++
    try {
      const answer = await (unit === 'node' ? dryRuns.send(at, body) : request(world, at, unit, body))
      world.log('operator', `${label} on ${at.name}: ${JSON.stringify(answer).slice(0, 200)}`)
      return answer
    } catch (error) {
      world.log('operator', `${label} on ${at.name} fails: ${(error as Error).message}`)
      return error as Error
    } finally {
      pending--
    }
  }

  async function replace(machine: Machine, change: Partial<Version>): Promise<void> {
    const site = machine.site as Site
    const { acknowledged: _, ...last } = replacements.findLast(one => one.site === site) as Replacement
    const next: Replacement = { ...last, ...change, serial: last.serial + 1, sent: clock.now() }
    replacements.push(next)
    const body = { do: 'resources-configure', cib: editedCib(site, next) }
    if (await submit(machine, 'node', `change ${next.serial} of the CIB`, body)) next.acknowledged = clock.now()
  }

  /** Only the operator prevents two owners of a manual ticket, unless the other member knows the owner and refuses. */
  async function setManualTicket(machine: Machine, kind: 'grant' | 'revoke', ticket: string): Promise<void> {
    const known = machine.site && ticketAt(machine.site)
    if (kind === 'grant' && manualOwner && known?.leader && !known.granted && pending === 0)
      return void (await submit(machine, 'booth', kind, { do: 'ticket-grant', ticket }))
    const at = manualOwner ?? machine
    if (kind === 'grant') manualOwner = at
    const sent = clock.now()
    if ((await setTicket(at, kind, ticket)) && kind === 'revoke' && timesOf(ticket).grantSentAt < sent)
      manualOwner = undefined
  }

  /** Resolves with whether a member answered that it succeeded. */
  async function setTicket(machine: Machine, kind: 'grant' | 'revoke', ticket: string): Promise<boolean> {
    if (!world.setup.booth) {
      void submit(machine, 'node', kind, { do: 'resources-ticket', ticket, granted: kind === 'grant' })
      return false
    }
    const sent = clock.now()
    const times = timesOf(ticket)
    times[kind === 'revoke' ? 'revokedAt' : 'grantSentAt'] = sent
    const owner = world.sites.find(site => ticketAt(site, ticket)?.granted)?.machines[0]
    const answer = await submit(machine, 'booth', kind, { do: `ticket-${kind}`, ticket })
    if ((answer as { result?: string } | undefined)?.result !== 'Success') return false
    if (kind === 'grant') times.grantedAt = sent
    // A grant may overtake the answer to a forwarded revoke.
    else if (times.grantSentAt < sent)
      for (const [resource, role] of dependentsOf(world.setup, ticket))
        for (const { name } of holdersOf(owner?.site ?? (machine.site as Site), resource, role === 'Promoted'))
          violate(world, 'revokedIsStopped', `the revoke has succeeded, and ${name} still has ${resource}`)
    return true
  }

  async function standby(machine: Machine, on: boolean): Promise<void> {
    const node = machine.name
    const sent = { machine, on, alone: standbys.every(one => one.machine !== machine || one.done), done: false }
    standbys.push(sent)
    sent.done =
      (await submit(machine, 'node', `standby=${on} of ${node}`, { do: 'resources-standby', node, on })) !== undefined
  }

  /** Confirms fencing only for a machine that is off, and keeps that machine off until the answer arrives. */
  async function confirmFenced(machine: Machine): Promise<void> {
    if (machine.on) return
    const node = machine.name
    const held: Fault = { at: clock.now(), kind: 'power-off', on: [node] }
    world.faults.add(held)
    await submit(machine, 'node', `confirm-fenced ${node}`, { do: 'resources-confirm-fenced', node })
    world.faults.delete(held)
  }

  /** Stops a failed instance by hand, unless an agent is working on it, and confirms that. */
  async function confirmStopped(machine: Machine, resource: string): Promise<void> {
    if (!isDoubted(machine, resource) || [...machine.agents].some(one => one.instance === resource)) return
    machine.revivals.delete(resource)
    setInstance(world, machine, resource, undefined)
    const body = { do: 'resources-confirm-role', resource, node: machine.name, role: 'stopped' }
    await submit(machine, 'node', `confirm-stopped ${resource} ${machine.name}`, body)
  }

  /** A grant by hand needs `--force`, and no other site knows of it. The members are therefore used only once its resources are gone. */
  function mayUseMembers(): boolean {
    const site = grantedByHand
    const isHeld = ([resource, role]: readonly [string, string]): boolean =>
      holdersOf(site as Site, resource, role === 'Promoted').length > 0
    if (
      site &&
      ticketAt(site) &&
      !site.machines.some(one => hasGrant(one)) &&
      ![...(world.setup.booth?.dependents ?? [])].some(isHeld)
    )
      grantedByHand = undefined
    return grantedByHand === undefined
  }

  function editResource(machine: Machine, action: string | undefined, primitive: string): void {
    const resource = machine.site?.primitives.get(primitive)?.top
    const node = action === 'ban' || action === 'move' ? machine.name : undefined
    void submit(machine, 'node', `${action} ${resource}`, { do: 'resources-edit', action, resource, node })
  }

  async function rollBack(machine: Machine): Promise<void> {
    const epoch = replicatorAt(machine)?.loaded.at(0)?.lineage.at(0)?.epoch ?? 0
    if (epoch === 0) return
    rolledBack.add(machine.site)
    await submit(machine, 'node', `rollback to epoch ${epoch - 1}`, { do: 'cib-rollback', to: epoch - 1, epoch })
  }

  function command(fault: Fault, machine: Machine): (() => void) | undefined {
    const { kind, subject = '', action, amount } = fault
    const node = machine.name
    switch (kind) {
      case 'replace':
        return void replace(machine, { edit: { how: action, resource: subject, node } } as Partial<Version>)
      case 'old-export':
        return void replace(machine, { staleNodes: { how: action, node } })
      case 'cleanup':
        return void submit(machine, 'node', kind, { do: 'resources-cleanup', ...cleanupOf(fault, node) })
      case 'attribute':
        return void marks.setAttribute(fault, machine)
      case 'conditional-edit':
        return void marks.editConditionally(machine)
      case 'apply':
      case 'apply-and-die':
      case 'hold':
        pending++
        return void texts(fault, machine).finally(() => pending--)
      case 'confirm-fenced':
        return void confirmFenced(machine)
      case 'confirm-stopped':
        return void confirmStopped(machine, subject)
      case 'grant':
      case 'revoke':
        if (kind === 'grant' && !mayUseMembers()) return undefined
        return void (world.setup.booth?.manual ? setManualTicket : setTicket)(machine, kind, subject)
      case 'grant-by-hand':
        grantedByHand = machine.site
        return void submit(machine, 'node', kind, { do: 'resources-ticket-by-hand', ticket: subject, action: 'grant' })
      case 'fence':
        return void submit(machine, 'node', `fence ${subject}`, { do: 'fence', node: subject })
      case 'fail':
        return void submit(machine, 'node', `fail ${subject}`, { do: 'resources-fail', resource: subject, node })
      case 'resource-edit':
        editResource(machine, action, subject)
        return () => editResource(machine, action === 'disable' ? 'enable' : 'clear', subject)
      case 'rollback':
        return void rollBack(machine)
      case 'restart':
        restarted.add(machine.site)
        return void submit(machine, 'node', kind, { do: 'resources-restart', resource: subject, timeout: 30_000 })
      case 'edit': {
        const values = { note: String(Math.floor(clock.now())) }
        return void submit(machine, 'node', kind, { do: 'resources-edit', action: 'meta', resource: subject, values })
      }
      case 'bid': {
        if (!mayUseMembers()) return undefined
        const body = { do: 'ticket-bid', ticket: subject, value: amount, failback: action === 'failback' }
        return void submit(machine, 'booth', kind, body)
      }
      case 'release':
        return void submit(machine, 'booth', kind, { do: 'ticket-release', ticket: subject })
      case 'standby':
        void standby(machine, true)
        return () => void standby(machine, false)
      case 'maintenance':
        void replace(machine, {
          maintenance: { scope: action ?? 'cluster', name: action === 'resource' ? subject : node },
        })
        return () => void replace(machine, { maintenance: false })
      default:
        return undefined
    }
  }

  return {
    command,
    supplyCib: machine => void replace(machine, {}),
    overrideWait: machine => {
      const votes = replicatorAt(machine)?.ringVotes?.total
      void submit(machine, 'node', `quorum expected ${votes}`, { do: 'set-expected', votes })
    },
    endMaintenance: site => void replace(site.machines[0] as Machine, { maintenance: false }),
    forceMembers: machine =>
      void submit(machine, 'booth', 'force-members', { do: 'ticket-force-members', ticket: 'shop' }),
    confirmSiteOff: machine => void submit(machine, 'booth', 'confirm', { do: 'ticket-confirm', ticket: 'shop' }),
    overwrote: (site, serial) => {
      const done = replacements.filter(one => one.site === site && one.acknowledged !== undefined)
      const since = done.find(one => one.serial === serial)?.acknowledged
      return since !== undefined && !rolledBack.has(site) && done.some(one => one.sent > since)
    },
    version: (site, serial) => replacements.find(one => one.site === site && one.serial === serial) as Version,
    inStandby: machine => {
      const last = standbys.findLast(one => one.machine === machine)
      return last?.done === true && last.on && last.alone
    },
    granted: ticket => timesOf(ticket).grantedAt > timesOf(ticket).revokedAt,
    waiting: () => pending > 0,
    checkMarks: marks.check,
    restartedAt: site => restarted.has(site),
  }
}

/** `failures` and `refresh` stand for `crm_resource --cleanup -r` and `--refresh`. The other scopes are those of `muster resource cleanup`. */
function cleanupOf({ action, subject: resource }: Fault, node: string): object {
  if (action === 'failures') return { resource, refresh: false }
  if (action === 'refresh') return { refresh: true }
  return { resource, ...(action === 'node' && { node }) }
}
