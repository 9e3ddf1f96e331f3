import { some } from '../../advise/cib/finding.ts'
import { edgesOf } from '../../advise/cib/graph.ts'
import { shellWord } from '../../core/shell.ts'
import { readFencingEntry } from '../../formats/cib/text/fencing-entry.ts'
import { keepsStopped, noDeviceWarning } from '../../formats/cib/text/status-lines.ts'
import { cloneTroubles } from './clones.ts'
import { failureTroubles } from './failures.ts'
import { fencingTrouble, lastFencings } from './fencings.ts'
import { ailingTroubles, idleTroubles, lacksDevice, pendingTroubles } from './resources.ts'
import { splitIn } from './split.ts'
import { presentViews } from './succession.ts'
import { hasKind, inactive, type Line, ofKind, past, type Trouble, trouble } from './trouble.ts'
import { isAiling, isDevice, isInMaintenance, isIntended, isStopped, uncleanAmong, type View } from './view.ts'

/** Diagnoses and compares the present views, with causes before their effects. `isComplete`: corosync has all its votes. */
export function pacemakerTroubles(views: readonly View[], isComplete: boolean): readonly Trouble[] {
  const split = splitIn(views.slice(-64))
  const isSplit = split.some(({ topic }) => topic !== 'past')
  const present = presentViews(views)
  // The side with quorum decides what happens, so its problems come first.
  const lacksQuorum = ({ coordinator }: View) => Number(isSplit && coordinator?.quorate === false)
  const now = [
    ...split,
    ...present
      .toSorted((a, b) => lacksQuorum(a) - lacksQuorum(b))
      .flatMap(view => troublesOf(view, isSplit, isComplete)),
  ]
  if (
    now.some(({ severity, resource, topic }) => severity !== 'note' || resource || topic !== undefined) ||
    !present.some(isWhole)
  )
    return now
  // A post may show the cluster during a fault and after its recovery.
  const earlier = views.slice(-mostEarlier).filter(view => !present.includes(view))
  const shown = earlier.flatMap(view => troublesOf(view, false, false))
  const fault =
    shown.find(({ severity }) => severity === 'error') ??
    shown.find(({ resource, topic }) => resource && topic !== 'threshold') ??
    shown.find(one => hasKind(one, 'offline', 'standby'))
  return fault ? [past(fault, 'a later output does not show it'), ...now] : now
}

const mostEarlier = 16

function isWhole({ nodes, instances }: View): boolean {
  return nodes.size > 0 && instances.length > 0
}

function troublesOf(view: View, isSplit: boolean, isComplete: boolean): readonly Trouble[] {
  return [
    ...ofUnclean(view, true),
    ...(isSplit ? [] : ofQuorum(view)),
    ...ofUnclean(view, false),
    ...ofNodes(view, isComplete).filter(one => !isSplit || one.severity === 'error'),
    ...ofCluster(view),
    ...ofConnectivity(view),
    ...failureTroubles(view),
    ...ofDevices(view),
    ...ailingTroubles(view),
    ...pendingTroubles(view),
    // What a partition without quorum has stopped may run on the other side.
    ...(isSplit && view.coordinator?.quorate === false ? [] : [...cloneTroubles(view), ...idleTroubles(view)]),
    ...ofReplication(view),
  ]
}

const mostUnclean = 64

function ofCluster({ coordinator, lines, nodes, instances }: View): readonly Trouble[] {
  const unclean = new Set(uncleanAmong(nodes))
  const fenced = lastFencings(lines)
  const mentions = edgesOf(
    lines.flatMap(at => [...new Set(at.text.split(/[^\w.-]+/))].map(word => [word, at] as const)),
  )
  const hasDevice = instances.some(isDevice)
  const stopsAll = lines.some(({ text }) => text === keepsStopped)
  return lines.flatMap(at => {
    if (at.text === keepsStopped)
      return inactive(
        at,
        'All resources are disabled by stop-all-resources.',
        'once they are to run, reset stop-all-resources',
      )
    if (/^\*+ Resource management is DISABLED/.test(at.text) && !stopsAll)
      return ofKind(
        'maintenance-mode',
        inactive(
          at,
          'Resource management is disabled: nothing is recovered.',
          'once the maintenance is over, reset maintenance-mode',
        ),
      )
    if (noDeviceWarning.test(at.text) && hasDevice)
      return trouble(
        'note',
        at,
        'pcs warns that there is no fence device, but the status lists one. Some versions overlook a device in a group.',
      )
    if (noDeviceWarning.test(at.text))
      return ofKind(
        'no-fence-device',
        trouble(
          'error',
          at,
          'Fencing is enabled and there is no fence device, so by default nothing starts. Without one, the cluster could not recover a resource safely.',
          'configure a fence device',
        ),
      )
    const [, daemon] = /^(corosync|pacemaker|sbd): (?:inactive|failed)\//.exec(at.text) ?? []
    if (daemon && daemon !== 'sbd' && coordinator && at.text.includes('inactive'))
      return trouble(
        'note',
        at,
        `The unit ${daemon} is inactive though the cluster answers, as on a remote node or after a start outside systemd.`,
      )
    if (daemon)
      return trouble(
        'open',
        at,
        `systemd does not run ${daemon}. It has failed, or was stopped or never started.`,
        `journalctl -u ${daemon}`,
      )
    const [, host, answer] = /^([\w.-]+)(?: \(\S+\))?: (Offline|Unable to authenticate)$/.exec(at.text) ?? []
    if (host && nodes.get(host)?.state.startsWith('online')) {
      const next =
        answer === 'Offline'
          ? `systemctl status pcsd on ${host}; look at the firewall (TCP 2224)`
          : `pcs host auth ${shellWord(host)}`
      return trouble(
        'note',
        at,
        `pcs cannot use pcsd on ${host}. That hinders some commands of pcs, but not the cluster.`,
        next,
      )
    }
    const entry = readFencingEntry(at.text)
    if (!entry) return []
    const { target, result } = entry
    if (
      result === 'failed' &&
      coordinator &&
      nodes.size > 0 &&
      !nodes.has(target) &&
      !nodes.has(target.toLowerCase()) &&
      (mentions.get(target)?.length ?? 0) < 2
    )
      return trouble(
        'open',
        at,
        `Fencing of ${target} failed. This status has no node of that name, so the request was mistaken, or the node was removed.`,
        `stonith_admin --history ${shellWord(target)} --verbose`,
      )
    const fencing = fencingTrouble(at, entry, unclean.has(target), fenced.get(target))
    if (fencing && result === 'successful' && nodes.get(target)?.state.startsWith('offline'))
      return { ...fencing, severity: 'open' as const, meaning: `${fencing.meaning} It is still offline.` }
    // A history alone does not show that all is well again.
    return fencing?.severity === 'note' && nodes.size === 0
      ? { ...fencing, severity: 'open' as const }
      : (fencing ?? [])
  })
}

function ofQuorum({ coordinator, nodes, instances, lines }: View): readonly Trouble[] {
  if (coordinator?.name === 'NONE') {
    const meaning =
      'No DC is elected, so nothing is decided. That is normal only for a short time, as for some 20 s after a start, when all nodes are also shown as unclean. If it lasts, corosync usually forms no stable ring, or the controller keeps failing.'
    return [
      ofKind(
        'no-dc',
        trouble('error', coordinator.at, meaning, 'corosync-quorumtool -s; journalctl -b -u corosync -u pacemaker'),
      ),
    ]
  }
  if (coordinator?.quorate && nodes.get(coordinator.name)?.state.startsWith('offline')) {
    const meaning = `${coordinator.name} is the DC, and is shown as offline. That lasts a moment during its start or shutdown. If it stays, its controller is stuck, and the cluster may decide nothing.`
    return [
      trouble(
        'open',
        coordinator.at,
        meaning,
        `crmadmin --status ${shellWord(coordinator.name)}, and the log of that node`,
      ),
    ]
  }
  if (coordinator?.quorate !== false) return []
  const absent = [...nodes].flatMap(([name, { state, isRemote }]) =>
    state.includes('offline') && !isRemote ? name : [],
  )
  const members = [...nodes.values()].filter(({ isRemote }) => !isRemote).length
  const waiting =
    members === 2
      ? ' With two_node, a node that starts alone waits for the other.'
      : 2 * absent.length < members
        ? ' The others are a majority of those listed, so wait_for_all is set, or corosync expects more votes.'
        : ''
  const cause =
    absent.length > 0
      ? `It does not see ${some(absent)}: the cluster does not run there, or its packets do not get through.${waiting}`
      : !lines.some(({ text }) => text.toLowerCase().startsWith(`${nodes.size} node`))
        ? 'Too many nodes are missing: the cluster does not run there, or its packets do not get through.'
        : 'No node is shown as offline, so corosync expects more votes than these nodes have: of a node that has never joined or was removed, or of a quorum device.'
  const runs = instances.some(
    one => !isDevice(one) && !isStopped(one) && one.nodes.some(node => nodes.get(node)?.state.startsWith('online')),
  )
  const effect = runs
    ? ', but still runs resources. They are about to stop, or no-quorum-policy is not stop'
    : ': by default it runs no resources and fences no node'
  const meaning = `The partition of ${coordinator.name} has no quorum${effect}. ${cause}`
  const next = 'corosync-quorumtool -s; start the missing nodes, or look at the firewall (UDP 5405 by default)'
  return [ofKind('inquorate', trouble('error', coordinator.at, meaning, next))]
}

function ofNodes(view: View, isComplete: boolean): readonly Trouble[] {
  const doubled = view.doubled.map(({ at, node }) => {
    const meaning = `${node} is listed twice, in different states. Usually its node id has changed, as with a new address, and the CIB still has the old entry.`
    return trouble('error', at, meaning, 'crm_node -l and cibadmin -Q -o nodes; remove the entry with the old id')
  })
  const byNode = edgesOf(
    view.instances.flatMap(one => (isStopped(one) ? [] : one.nodes.map(node => [node, one] as const))),
  )
  const justFenced = new Set(view.lines.map(({ text }) => /^(\S+) has been fenced\. /.exec(text)?.[1]))
  const listed = [...view.nodes].flatMap(([name, { at, state, isRemote }]) => {
    if (state.includes('unclean')) return []
    if (state.includes('health is red')) {
      const meaning = `The health of ${name} is red. A health agent has set that, and node-health-strategy may then keep resources off the node.`
      return trouble('open', at, meaning, 'crm_mon -1A shows its #health attributes')
    }
    // The containers of bundles are guest nodes, and their bundle tells of them.
    if (isRemote && /-bundle-\d+$/.test(name)) return []
    const active = byNode.get(name) ?? []
    const left = active.map(one => one.resource)
    if (state.startsWith('offline') && left.length > 0 && isRemote && !active.some(isIntended)) {
      const meaning = `${name} is offline, but is still shown with ${some(left)}. The connection to that node or its guest has failed, and its recovery has not finished.`
      return trouble(
        'open',
        at,
        meaning,
        `take the status again; if it stays, see the log of Pacemaker Remote on ${name}`,
      )
    }
    if (state.startsWith('offline') && justFenced.has(name)) {
      const meaning = `${name} has just been fenced. What ran there is recovered when the new ring has formed.`
      return trouble('open', at, meaning, 'take the status again in some seconds')
    }
    if (state.startsWith('offline') && left.length > 0) {
      const meaning = `${name} is offline, but is still shown with ${some(left)}. The cluster does not know what runs there, and does not recover what it does not manage.`
      return trouble('open', at, meaning, `see on ${name} what runs, before it is managed again`)
    }
    if (state.includes('offline') && isComplete && !isRemote) {
      const meaning = `${name} is offline. corosync misses no vote, so only Pacemaker is stopped there, or the expected votes were lowered, or this is the entry of a former node.`
      return inactive(
        at,
        meaning,
        `crm_node -l; only if corosync.conf no longer has it, crm_node --force -R ${shellWord(name)}`,
      )
    }
    if (state.includes('offline'))
      return ofKind('offline', inactive(at, `${name} is offline.`, `systemctl status pacemaker on ${name}`))
    const log = 'crm_mon -1rf lists the failure; remove its cause, then crm_resource --cleanup'
    if (state.includes('on-fail'))
      return trouble(
        'error',
        at,
        `${name} is in standby because an action failed there. That action has on-fail=standby.`,
        log,
      )
    const held = active.filter(one => !isIntended(one))
    if (state.includes('standby') && held.length > 0) {
      const meaning = `${name} is in standby, but still runs ${some(held.map(one => one.resource))}. Either the move is not finished, or a stop is blocked.`
      return trouble('open', at, meaning, 'take the status again; if it stays, crm_simulate -L shows what is blocked')
    }
    const [mode] = /standby|maintenance|pending/.exec(state) ?? []
    if (mode === 'pending') return trouble('note', at, `${name} has not joined yet.`)
    return mode ? ofKind(mode === 'standby' ? mode : 'maintenance', inactive(at, `${name} is in ${mode}.`), [name]) : []
  })
  return [...doubled, ...listed]
}

/** A cluster that has tried to fence a node is not held up by a lack of quorum, so such nodes come before that. */
function ofUnclean(view: View, wasTried: boolean): readonly Trouble[] {
  const tried = new Set(
    view.lines
      .flatMap(({ text }) => readFencingEntry(text) ?? [])
      .flatMap(one => (one.result === 'successful' ? [] : one.target)),
  )
  // Before the first election, no node has been seen.
  if (view.coordinator?.name === 'NONE' && uncleanAmong(view.nodes).length === view.nodes.size) return []
  return [...view.nodes]
    .filter(([name, { state }]) => state.includes('unclean') && tried.has(name) === wasTried)
    .slice(0, mostUnclean)
    .map(([name, { at, state }]) => uncleanTrouble(name, at, state.includes('online'), wasTried, view))
}

export const leftUncleanly = 'It left without shutting down, or has not been seen since the cluster started.'

function uncleanTrouble(name: string, at: Line, isOnline: boolean, wasTried: boolean, view: View): Trouble {
  const stop = view.failures.find(({ task, node }) => task === 'stop' && node === name)
  const cause =
    view.nodes.get(name)?.isRemote && !stop
      ? 'The connection to this remote node has failed: its host is down, Pacemaker Remote has ended there, or the network is in the way.'
      : stop
        ? `${isOnline ? 'It is online, and the' : 'The'} stop of ${stop.resource} failed there, which by default requires its fencing.`
        : !isOnline
          ? leftUncleanly
          : 'It is online, so an action such as a stop failed there, or its fencing was requested.'
  const kind = isOnline || stop || view.nodes.get(name)?.isRemote ? 'unclean' : 'lost'
  const hasNoDevice =
    lacksDevice(view) || (view.lines.some(({ text }) => noDeviceWarning.test(text)) && !view.instances.some(isDevice))
  const bySsh = view.instances.some(({ agent = '' }) => /^stonith:(?:external\/)?ssh$/.test(agent))
  const usually =
    bySsh && !isOnline
      ? 'because ssh cannot fence a node that does not answer'
      : 'because no device lists it under that name, or the device is out of reach'
  const entries = view.lines.flatMap(({ text }) => (text.includes(` of ${name} `) && readFencingEntry(text)) || [])
  const isOnlyPending = wasTried && !entries.some(({ result }) => result === 'failed')
  const obstacle = hasNoDevice
    ? 'No fence device is listed.'
    : isOnlyPending
      ? 'Its fencing is in progress. If that lasts beyond any configured delay, the device usually does not answer.'
      : wasTried
        ? `Its fencing was tried, and has not succeeded, usually ${usually}.`
        : view.coordinator?.quorate === false
          ? 'Without quorum the cluster by default does not fence it.'
          : `If it stays unclean, its fencing is probably failing, usually ${usually}.`
  if (!wasTried && !hasNoDevice && isInMaintenance(view)) {
    const held = `${name} is unclean: until it is fenced, what it ran is not started elsewhere. ${cause} The cluster fences no node while maintenance-mode is on.`
    return ofKind(
      kind,
      trouble('error', at, held, `to have ${name} fenced and its resources recovered, reset maintenance-mode`),
    )
  }
  const word = shellWord(name)
  const look = hasNoDevice
    ? 'configure a fence device'
    : `stonith_admin --history ${word} --verbose; stonith_admin --list ${word}`
  const meaning = `${name} is unclean: until it is fenced, what it ran is not started elsewhere. ${cause} ${obstacle}`
  return ofKind(
    kind,
    trouble('error', at, meaning, `${look}; only once it is surely off, stonith_admin --confirm ${word}`),
  )
}

function ofConnectivity({ attributes }: View): readonly Trouble[] {
  const lost = attributes.filter(
    ({ at, name, value }) =>
      at.text.includes('Connectivity is lost') || (value === '0' && /(?:^|[_-])ping/i.test(name)),
  )
  return [...edgesOf(lost.map(one => [one.name, one] as const))].flatMap(([name, all]) => {
    const meaning = `${name} is 0 on ${some(all.map(one => one.node))}: no ping target is reached from there. If a location rule tests ${name}, it may keep resources off such a node.`
    return all[0]
      ? trouble('error', all[0].at, meaning, "ping the addresses in the ping resource's host_list from there")
      : []
  })
}

/** The agents of SAP HANA and of PostgreSQL publish the state of the replication. */
function ofReplication({ attributes }: View): readonly Trouble[] {
  return attributes
    .filter(({ name, value }) => /(?:sync_state|srHook\w*) SFAIL$|-data-status DISCONNECT$/.test(`${name} ${value}`))
    .map(({ at, node, name, value }) =>
      trouble(
        'open',
        at,
        `${name} is ${value} on ${node}: its replica is not in sync, so its agent allows no takeover there. Usually the database there is stopped, cannot reach the primary, or is a former primary that has not been made a replica again.`,
        "see the database's own replication status",
      ),
    )
}

/** A stopped device can still fence, unless it is disabled or its start has failed everywhere. */
function ofDevices({ instances, nodes, coordinator }: View): readonly Trouble[] {
  const devices = instances.filter(isDevice)
  const [first] = devices
  if (!first || coordinator?.name === 'NONE' || !devices.every(one => isAiling(one) || isStopped(one))) return []
  // Without quorum the devices are stopped like all resources.
  if (coordinator?.quorate === false && !devices.some(isAiling)) return []
  const names = some([...new Set(devices.map(one => one.resource))])
  const next = `stonith_admin --query ${shellWord(first.resource)}, and the agent's lines in the log of the fencer`
  const unclean = uncleanAmong(nodes)
  if (unclean.length > 0)
    return [
      trouble(
        'error',
        first.at,
        `No fence device runs (${names}), so ${some(unclean)} ${devices.some(isAiling) ? 'probably cannot' : 'may not'} be fenced. A stopped device still fences, unless it is disabled, is out of reach, or refuses the credentials.`,
        next,
      ),
    ]
  if (instances.some(one => !isStopped(one)) && devices.every(one => isStopped(one) && !isIntended(one))) {
    const meaning = `No fence device is started (${names}), so a node that fails may not be fenced. Usually no constraint allows it on an online node, or a start has failed because the device is out of reach or refuses the credentials.`
    return [trouble('open', first.at, meaning, next)]
  }
  if (!devices.some(({ agent = '' }) => /fence_(?:scsi|mpath)$/.test(agent)) || !instances.every(isStopped)) return []
  const meaning = `${names} fences by storage and is stopped. If it provides unfencing, no resource starts on a node until it has unfenced that node.`
  return [trouble('open', first.at, meaning, "stonith_admin --history '*' --verbose")]
}
