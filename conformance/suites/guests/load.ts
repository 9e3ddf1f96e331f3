import type { Guests } from '../../lab/guests/lab.ts'
import {
  cib,
  configure,
  corosyncConf,
  expectFenced,
  installDropIn,
  journalOf,
  power,
  primitive,
  type Scenario,
} from './scenario.ts'

const diskLatencyMs = 100
const loads = ['cpu 60', 'memory 60', `disk 60 ${diskLatencyMs}`]
/** Corosync's default: 3 s. */
const defaultToken = ''

/** Applies each load to all guests at once, and expects the same ring afterwards. */
async function keepsRing(lab: Guests, ring: () => Promise<string>, meanwhile?: () => Promise<unknown>): Promise<void> {
  const before = await ring()
  for (const load of loads) {
    const [outputs] = await Promise.all([lab.each(`lab-load ${load}`), meanwhile?.()])
    const after = await ring()
    lab.expect(`the ring stays ${before} under the load "${load}"; it is ${after}`, after === before)
    if (load.startsWith('memory'))
      lab.expect(
        `the guests have swapped: ${outputs}`,
        outputs.every(one => /pswpout \d{5}/.test(one)),
      )
  }
}

/** g1 runs corosync, and g2 Muster in its place. Corosync's own tool is the observer. */
async function besideCorosync(lab: Guests): Promise<undefined> {
  await lab.write('/etc/corosync/corosync.conf', corosyncConf(lab.ids, defaultToken))
  await lab.on(2, installDropIn)
  await lab.each('lab-load prepare; systemctl start corosync')
  await lab.prints(1, 'corosync-quorumtool -s', /Nodes: +2\n.*Quorate: +Yes/s)
  await lab.prints(2, journalOf('corosync'), /node 2: quorate/)
  await keepsRing(lab, () => lab.on(1, "corosync-quorumtool -s | awk '/^Ring ID/ { print $3 }'"))
}

/** A ring with a corosync node runs no resources, so both nodes are Muster's. Each load is joined by a change of the CIB. */
async function manyResources(lab: Guests): Promise<string> {
  const resources = Array.from({ length: 500 }, (_, i) => primitive(`r${i}`, 'ocf:lab:Cheap', {}, ['interval="60s"']))
  await configure(lab, cib([power, ...resources]), lab.ids, defaultToken)
  await lab.each('lab-load prepare')
  await lab.each('systemctl start muster')
  const running = async (): Promise<number> =>
    (await lab.each('find /run -maxdepth 1 -name "lab-agent.*" | wc -l')).reduce((sum, one) => sum + Number(one), 0)
  await lab.until('500 resources run', async () => (await running()) === 500, 600_000)
  await lab.on(1, '/var/lib/muster/tools/crm_resource --wait')
  let changes = 0
  const change = (): string => `/var/lib/muster/tools/crm_resource -r r${changes++} --meta -p target-role -v Stopped`
  await keepsRing(
    lab,
    () => lab.on(1, `${journalOf()} | grep -c 'formed ring'`),
    () => lab.on(1, `sleep 15; ${change()}`),
  )
  await lab.until('each change has stopped a resource', async () => (await running()) === 500 - changes)
  expectFenced(lab)

  // The guest has one processor. An ordinary process notes the longest time for which it did not get it.
  const clock = `now=\${EPOCHREALTIME/.}; ((now - last > most)) && most=$((now - last)); last=$now`
  const watcher = `most=0 last=\${EPOCHREALTIME/.}; while kill -0 $! 2>/dev/null; do ${clock}; done; echo $((most / 1000))`
  const pause = Number(await lab.on(1, `(${change()}; sleep 5) >/dev/null & ${watcher}`))
  return `during a transition, an ordinary process waited for at most ${pause} ms`
}

export const loadScenarios: readonly Scenario[] = [
  { name: 'load_beside_corosync', guests: 2, run: besideCorosync },
  { name: 'load_500_resources', guests: 2, run: manyResources },
]
