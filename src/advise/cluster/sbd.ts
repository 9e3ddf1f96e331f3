import { shortestMsgwait } from '../../../gen/cluster/sbd-fencing.ts'
import { readBoolean, readMs } from '../../formats/cib/data-types.ts'
import { defaultIoTimeout, disksIn, type Given, ioTimeoutIn, type SbdFile, type SbdHeader } from '../../formats/sbd.ts'
import { settingsIn } from '../cib/configured.ts'
import { type Cluster, type ClusterCib, fencingOf, lineIn, type Mismatch, mismatch, secondsOf } from './cluster.ts'

/** The default timeouts, in seconds. */
const defaults = { watchdog: 5, fencing: 60 }

/** Compares sbd's timeouts and devices with those of Pacemaker and corosync. */
export function sbdMismatches(cluster: Cluster): readonly Mismatch[] {
  const { cib, sbd } = cluster
  const headers = sbd.flatMap(one => one.headers)
  const configs = sbd.filter(one => one.settings.size > 0)
  const diskless = configs.filter(one => headers.length === 0 || disksOf(one).length === 0)
  const watchdogs = [...headers.map(one => one.watchdog), ...diskless.map(watchdogOf)]
  return [
    ...headers.flatMap(one => shortMsgwait(one, Math.max(...cluster.sbd.map(ioTimeoutOf)))),
    ...watchdogs.flatMap(one => slowQuorumDevice(one, cluster)),
    ...(cib ? headers.flatMap(one => shortFencing(one, cib)) : []),
    ...(cib ? configs.flatMap(one => [...shortSelfFencing(one, headers, cib), ...devices(one, cib)]) : []),
  ]
}

/** The settings that could not be compared, each with the file that is needed. */
export function sbdGaps(cluster: Cluster): readonly string[] {
  const { cib, conf, sbd } = cluster
  const selfFences = cib !== undefined && fencingOf(cib) === 'watchdog'
  if (hasDisk(cluster) && sbd.every(one => one.headers.length === 0))
    return ["the timeouts on sbd's disk were not compared: add the output of sbd -d DEVICE dump"]
  if (!selfFences || sbd.length > 0) return []
  const device = conf?.quorum.device ? ` (at least sync_timeout, ${conf.quorum.device.syncTimeout / 1000} s)` : ''
  return [`SBD_WATCHDOG_TIMEOUT${device} was not compared: add /etc/sysconfig/sbd or /etc/default/sbd`]
}

export function hasDisk({ cib, sbd }: Cluster): boolean {
  return sbd.some(one => disksOf(one).length > 0) || (cib !== undefined && diskFencers(cib).length > 0)
}

function disksOf({ settings }: SbdFile): readonly string[] {
  return disksIn(settings.get('SBD_DEVICE')?.value)
}

const ioTimeoutOf = ({ settings }: SbdFile): number => ioTimeoutIn(settings.get('SBD_OPTS')?.value)

function watchdogOf({ settings, file }: SbdFile): Given<number> {
  const given = settings.get('SBD_WATCHDOG_TIMEOUT')
  return { file, line: given?.line ?? 1, value: Number.parseInt(given?.value ?? '', 10) || defaults.watchdog }
}

/** Twice the watchdog timeout, as sbd advises. A node that has lost its disk feeds its watchdog for 4 s more (spec/cluster/models/sbd.mu). */
const leastMsgwait = (watchdog: number): number =>
  Math.max(2 * watchdog, shortestMsgwait(watchdog, 1, defaultIoTimeout))

function shortMsgwait({ watchdog, msgwait, loop }: SbdHeader, ioTimeout: number): Mismatch[] {
  const shortest = shortestMsgwait(watchdog.value, loop, ioTimeout)
  const least = Math.max(leastMsgwait(watchdog.value), shortest)
  if (msgwait.value >= least) return []
  const isUnsafe = msgwait.value < shortest
  const effect = isUnsafe
    ? "under Pacemaker, a node may count as fenced before it has reset. Muster's nodes do not fence through such a disk"
    : 'that leaves little margin, under Pacemaker and under Muster'
  const meaning = `msgwait (${msgwait.value} s) is less than ${least === 2 * watchdog.value ? 'twice' : `${least - watchdog.value} s more than`} the watchdog timeout (${watchdog.value} s): ${effect}.`
  const remedy = `with the cluster stopped, create the header again with msgwait ${least} (sbd -4)`
  return [mismatch(isUnsafe ? 'error' : 'warning', 'timeoutsFit', [msgwait, watchdog], meaning, remedy)]
}

function slowQuorumDevice(watchdog: Given<number>, { conf, sbd }: Cluster): Mismatch[] {
  const sync = (conf?.quorum.device?.syncTimeout ?? 0) / 1000
  if (!conf || sync <= watchdog.value) return []
  if (sbd.some(one => readBoolean(one.settings.get('SBD_PACEMAKER')?.value ?? '') === false)) return []
  // A disk's header overrides SBD_WATCHDOG_TIMEOUT, and may have a different value.
  const isGuess = sbd.every(one => one.headers.length === 0) && sbd.some(one => disksOf(one).length > 0)
  const isSet = sbd.some(one => one.settings.has('SBD_WATCHDOG_TIMEOUT'))
  if (isGuess && !isSet) return []
  const given = conf.spans.has('quorum.device.sync_timeout') ? '' : ' by default'
  const meaning = `The quorum device's sync_timeout (${sync} s${given}) exceeds sbd's watchdog timeout (${watchdog.value} s${isGuess ? ", unless the disk's header says more" : ''}): under Pacemaker, sbd distrusts quorum, and a node may reset while it waits for the vote.`
  const remedy = `raise the watchdog timeout to ${Math.ceil(sync) + 5} s, and stonith-watchdog-timeout or msgwait to twice that`
  const location = lineIn(conf, 'quorum.device.sync_timeout', 'quorum.device.model')
  return [mismatch(isGuess ? 'warning' : 'error', 'timeoutsFit', [location, watchdog], meaning, remedy)]
}

function shortFencing({ watchdog, msgwait }: SbdHeader, cib: ClusterCib): Mismatch[] {
  const least = Math.ceil((msgwait.value * 6) / 5)
  // The remedy must still fit once that of `shortMsgwait` is applied.
  const advised = Math.max(least, Math.ceil((leastMsgwait(watchdog.value) * 6) / 5))
  const after = advised > least ? `, for a msgwait of ${leastMsgwait(watchdog.value)} s` : ''
  return diskFencers(cib).flatMap(({ id, parameters }) => {
    const name = `pcmk_${cib.subject.options.get('stonith-action')?.value === 'off' ? 'off' : 'reboot'}_timeout`
    const own = parameters.get(name)
    const given = own ? { ...own, file: cib.file, value: (readMs(own.value) ?? 0) / 1000 } : secondsOf(cib, 'timeout')
    const [what, seconds] = [own ? `${name} of ${id}` : 'stonith-timeout', given?.value ?? defaults.fencing]
    if (seconds >= least) return []
    const fails = seconds <= msgwait.value
    const meaning = `${what} (${seconds} s${given ? '' : ' by default'}) ${fails ? 'does not exceed' : 'is less than 20 % above'} sbd's msgwait (${msgwait.value} s): under Pacemaker and under Muster, fencing ${fails ? 'times' : 'may time'} out before the node counts as fenced.`
    return mismatch(
      fails ? 'error' : 'warning',
      'timeoutsFit',
      [given, msgwait],
      meaning,
      `set ${what} to at least ${advised} s${after}`,
    )
  })
}

/** Pacemaker checks stonith-watchdog-timeout against SBD_WATCHDOG_TIMEOUT, but a node with a disk resets after the disk's timeout. */
function shortSelfFencing(config: SbdFile, headers: readonly SbdHeader[], cib: ClusterCib): Mismatch[] {
  const wait = secondsOf(cib, 'watchdog-timeout')
  if (!wait || wait.value <= 0) return []
  const variable = watchdogOf(config)
  const longest = headers.reduce((most, one) => (one.watchdog.value > most.value ? one.watchdog : most), variable)
  if (wait.value >= 2 * longest.value) return []
  const report = (severity: Mismatch['severity'], other: Given<number>, relation: string, effect: string) => {
    const name = other === variable ? 'SBD_WATCHDOG_TIMEOUT' : "the disk's watchdog timeout"
    const meaning = `stonith-watchdog-timeout (${wait.value} s) is ${relation} ${name} (${other.value} s): ${effect}.`
    return [
      mismatch(severity, 'timeoutsFit', [wait, other], meaning, `set stonith-watchdog-timeout=${2 * longest.value}`),
    ]
  }
  if (wait.value < variable.value) return report('error', variable, 'shorter than', 'Pacemaker shuts down')
  if (wait.value <= longest.value)
    return report(
      'error',
      longest,
      'not longer than',
      'under Pacemaker, resources may be recovered before the node has reset',
    )
  return report('note', longest, 'less than twice', 'under Pacemaker, that leaves little margin')
}

function devices(config: SbdFile, cib: ClusterCib): Mismatch[] {
  const disks = disksOf(config)
  const location = config.settings.get('SBD_DEVICE') ?? { file: config.file, line: 1 }
  const watchdog = config.settings.get('SBD_WATCHDOG_DEV')
  const found = diskFencers(cib).flatMap(({ id, line, parameters }) => {
    const written = (parameters.get('devices') ?? parameters.get('sbd_device'))?.value.split(/[,;\s]+/) ?? []
    const places = [{ file: cib.file, line }, location]
    const remedy = 'name the same disks in SBD_DEVICE and in the fence device'
    if (disks.length === 0)
      return mismatch(
        'error',
        'sbdFits',
        places,
        `${id} fences through a disk, but SBD_DEVICE is not set: under Pacemaker and under Muster, no node reads the message.`,
        remedy,
      )
    const other = written.filter(one => one !== '' && !disks.includes(one))
    const meaning = `${id} writes to ${other.join(' and ')}, which SBD_DEVICE does not name: unless that is another path to the same disk, no node reads the message, under Pacemaker or under Muster.`
    return other.length === 0 ? [] : mismatch('warning', 'sbdFits', places, meaning, remedy)
  })
  if (watchdog?.value !== '/dev/null' || (found.length === 0 && fencingOf(cib) === 'none')) return found
  const meaning =
    'sbd runs without a watchdog: under Pacemaker and under Muster, a node that hangs counts as fenced, and is not.'
  return [...found, mismatch('error', 'sbdFits', [watchdog], meaning, 'set SBD_WATCHDOG_DEV to a watchdog device')]
}

function diskFencers({ subject: { document, resources } }: ClusterCib) {
  return [...resources.values()]
    .filter(({ element }) => /^(?:fence_sbd|external\/sbd)$/.test(element.attributes.type ?? ''))
    .map(({ id, element }) => ({
      id,
      line: element.line,
      parameters: settingsIn(document, element, 'instance_attributes'),
    }))
}
