import { type Entry, sameHost } from '../timeline/entry.ts'
import { say } from '../timeline/say.ts'
import { ofKind, within } from '../timeline/timeline.ts'
import { type Evidence, hostTrouble, minute } from './answer.ts'

/** The explanation of a node's loss that its own log gives. */
export interface Fate {
  /** Follows "it had left the cluster". */
  readonly clause: string
  readonly entry?: Entry
  readonly unknown: readonly string[]
}

/** `from` is the time of the first symptom of the loss, and `until` the time of the fencing. */
export function fateOf(evidence: Evidence, node: string, from: number, until: number): Fate {
  const own = evidence.timeline.filter(one => sameHost(one.host, node))
  // A node may detect the loss before or after its peers. A stalled node detects it only when it runs again.
  const near = (...kinds: Entry['kind'][]) => within(own, { kinds, from: from - minute / 4, until })
  const trouble = hostTrouble(evidence, node, from + minute / 4).filter(one => one.at <= until)
  const fatal = ofKind(trouble, 'panic', 'daemon-died')
  if (fatal) return { clause: `, after ${say(fatal)}`, entry: fatal, unknown: [askHost(node)] }
  const died = ofKind(trouble, 'corosync-lost')
  if (died)
    return {
      clause: ': corosync had ended there, while the host kept running',
      entry: died,
      unknown: [`Why corosync ended: see \`journalctl -u corosync\` on ${node}.`],
    }
  const [stalled] = near('stalled')
  if (stalled)
    return {
      clause: `, after ${say(stalled)}`,
      entry: stalled,
      unknown: [`What held up ${node}: see its load, and the hypervisor's log of backups, snapshots and migrations.`],
    }
  const [alone] = near('node-lost').filter(one => !sameHost(one.node, node))
  if (alone)
    return {
      clause: '. It kept running and lost the others too, which points to the network',
      entry: alone,
      unknown: [`Where the network failed: see the kernel's log on ${node}, and those of the switches.`],
    }
  const lived = own.some(one => one.at > from + 1000 && one.at < until)
  const silent =
    !lived && own.some(one => one.at <= from && one.at > from - 60 * minute) && near('contact-lost').length === 0
  return silent
    ? {
        clause: '. Its own log has no sign of that, as after a power loss, crash or hang',
        unknown: [
          `Whether it lost power, crashed or hung: see the next boot in the system log of ${node}, or its management controller's event log.`,
        ],
      }
    : { clause: '', unknown: [askHost(node)] }
}

function askHost(node: string): string {
  return `What happened on ${node}: see the end of its own system log, or its management controller's event log.`
}
