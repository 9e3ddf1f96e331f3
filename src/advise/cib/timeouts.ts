import { readMs } from '../../formats/cib/data-types.ts'
import { operationsOf } from './configured.ts'
import { type CibFinding, finding, some } from './finding.ts'
import type { Subject } from './subject.ts'

const tasks = ['start', 'stop', 'monitor', 'promote', 'demote']

/** Seconds for each of `tasks`, from the meta-data of common OCF agents. A table, so that the answer is the same on every machine. */
const advised: ReadonlyMap<string, readonly number[]> = new Map(
  Object.entries({
    IPaddr2: [20, 20, 20],
    Filesystem: [60, 60, 40],
    LVM: [30, 30, 30],
    'LVM-activate': [90, 90, 90],
    lvmlockd: [90, 90, 90],
    ZFS: [60, 60, 30],
    apache: [40, 60, 20],
    nginx: [40, 60, 30],
    tomcat: [60, 120, 30],
    named: [60, 60, 30],
    nfsserver: [40, 20, 20],
    exportfs: [40, 120, 20],
    mysql: [120, 120, 30, 120, 120],
    pgsql: [120, 120, 30, 120, 120],
    galera: [120, 120, 30, 300, 120],
    redis: [120, 120, 60, 120, 120],
    db2: [120, 120, 60, 120, 120],
    oracle: [120, 120, 30],
    oralsnr: [120, 120, 30],
    SAPInstance: [180, 240, 60, 320, 320],
    SAPDatabase: [1800, 1800, 60],
    VirtualDomain: [90, 90, 30],
    Xen: [60, 40, 30],
    docker: [90, 90, 30],
    podman: [90, 90, 30],
    ping: [60, 20, 60],
    controld: [90, 100, 20],
  }),
)

/** Finds explicit timeouts that are shorter than the agent advises. */
export function timeoutFindings({ document, resources }: Subject): readonly CibFinding[] {
  const short = [...resources.values()].flatMap(one => {
    const { class: standard, type = '' } = one.element.attributes
    return operationsOf(document, one).flatMap(({ attributes: { name = '', timeout = '' }, line }) => {
      const [given, least] = [(readMs(timeout) ?? 0) / 1000, advised.get(type)?.[tasks.indexOf(name)] ?? 0]
      return standard === 'ocf' && given > 0 && given < least
        ? { line, text: `${name} of ${one.id} (${given} s, advised ${least} s)` }
        : []
    })
  })
  if (short.length === 0) return []
  const meaning = `Timeouts are shorter than the agent advises: ${some(short.map(one => one.text))}.`
  return [
    finding(
      'note',
      'patient',
      short.map(one => one.line),
      meaning,
      'increase them: a timeout counts as a failure',
    ),
  ]
}
