import path from 'node:path'
import { type Guests, imageFolder } from '../../lab/guests/lab.ts'
import { blocksOf } from '../installed/page.ts'
import { expectFenced, type Scenario, serviceAddress } from './scenario.ts'

const mostCommands = 15

/** The page's example values, and those of the lab. */
const values: readonly (readonly [RegExp, string])[] = [
  [/^apt install .*/m, 'dpkg -i /root/muster-ha.deb'],
  [/\balpha\b/g, 'g1'],
  [/\bbeta\b/g, 'g2'],
  [/192\.0\.2\./g, '10.78.0.'],
  [/\/dev\/sdb/g, '/dev/own'],
  [/fence_ipmilan/g, 'fence_guest'],
]

/** Removes what the image has of a cluster, and lets g1 reach g2 by ssh. */
async function empty(lab: Guests): Promise<void> {
  await lab.each(
    'dpkg --purge muster-ha; dpkg --purge --force-depends pacemaker-cli-utils; rm -rf /etc/corosync /etc/muster',
  )
  await lab.act('put', 1, path.join(imageFolder, 'key'), '/root/.ssh/id_ed25519')
  await lab.write('/root/.ssh/config', 'StrictHostKeyChecking no\n', [1])
}

async function run(lab: Guests): Promise<string> {
  let commands = 0
  async function follow(heading: string, only?: number): Promise<string> {
    let printed = ''
    for (const { everywhere, script } of blocksOf('start.md', heading)) {
      commands += script
        .replace(/<<'END'\n.*?^END$/gms, '')
        .trim()
        .split('\n').length
      const adapted = values.reduce((text, [example, ours]) => text.replace(example, ours), script)
      printed += await lab.each(adapted, only ? [only] : everywhere ? lab.ids : [1])
    }
    return printed
  }
  await empty(lab)
  for (const heading of ['Install', 'Replicate the disk', 'Form the cluster']) await follow(heading)
  await lab.prints(1, 'muster resource status --wait >/dev/null && crm_mon -1', /Online: \[ g1 g2 \]/)
  lab.expect('curl prints the page', (await follow('Add the service')).includes('Welcome to nginx'))

  await lab.prints(1, 'cat /proc/drbd', /ro:Primary\/Secondary ds:UpToDate\/UpToDate/)
  // The test is faster than the kernel's writeback of the files that it has just made, which a person is not.
  await lab.each('sync')
  await follow('Try a failover', 2)
  await lab.prints(2, `findmnt /var/www/html && curl -s http://${serviceAddress}/`, /drbd0.*Welcome to nginx/s)
  await lab.prints(2, 'cat /proc/drbd', /ro:Primary\/Secondary ds:UpToDate\/UpToDate/)
  expectFenced(lab, 'g1')
  lab.expect(`the page has at most ${mostCommands} commands; it has ${commands}`, commands <= mostCommands)
  const remark = `${commands} commands`

  await lab.prints(1, 'muster resource status --wait >/dev/null && crm_mon -1', /Online: \[ g1 g2 \]/)
  const printed = await follow('Change and restore it')
  lab.expect(
    `the page is served again: ${printed}`,
    /\+ +op monitor interval=20s.*Deleted: site.*Welcome to nginx/s.test(printed),
  )
  await lab.prints(1, 'muster cib apply shop.crm', /^No change/)
  expectFenced(lab, 'g1')
  return remark
}

/** Runs "From two empty machines to a web server" in src/docs/start.md. */
export const firstCluster: Scenario = { name: 'first_cluster', guests: 2, run }
