import path from 'node:path'
import { type Guests, imageFolder } from '../../lab/guests/lab.ts'
import { address, cib, corosyncConf, expectFenced, journalOf, power, type Scenario } from './scenario.ts'

/** Runs the commands that `muster setup` prints. */
async function follow(lab: Guests, command: string): Promise<void> {
  const printed = await lab.on(1, command)
  for (const [, line = ''] of printed.slice(printed.indexOf('Next, on')).matchAll(/^ {5}(\S.*)$/gm))
    await lab.on(1, line)
}

/** g2 has only the package. `muster setup` makes it a satellite of g1, and removes it again. */
async function run(lab: Guests): Promise<string> {
  await lab.on(2, 'dpkg --purge muster-ha; rm -rf /etc/corosync /etc/muster; dpkg -i /root/muster-ha.deb')
  await lab.act('put', 1, path.join(imageFolder, 'key'), '/root/.ssh/id_ed25519')
  await lab.write('/root/.ssh/config', 'StrictHostKeyChecking no\n', [1])
  await lab.write('/etc/corosync/corosync.conf', corosyncConf([1]), [1])
  await lab.write('/etc/muster/cib.xml', cib([power, address], [], { 'satellite-grace': '60s' }), [1])
  await lab.on(1, 'systemctl enable --now muster')
  await lab.prints(1, 'ip -o address show eth0', /10\.78\.0\.100/)

  await follow(lab, 'muster setup add --satellite g2=10.78.0.2')
  await lab.on(1, 'muster resource move address g2 --wait --timeout 300')
  await lab.prints(2, 'ip -o address show eth0', /10\.78\.0\.100/)
  await lab.on(2, 'muster status && systemctl reload muster-satellite && systemctl start muster-recheck')
  await lab.prints(2, journalOf('muster-recheck'), /accepted up to/)
  await lab.on(
    1,
    'muster report --output r.tar.gz || test $? = 2; tar -xf r.tar.gz; ls */g2/state/traces/*/*; grep -q "start of address" */g2/muster.log',
  )
  const verdict = /^accepted.*/m.exec(await lab.on(1, 'muster conform r.tar.gz'))?.[0] ?? ''

  await lab.on(2, 'dpkg -i /root/muster-ha.deb; systemctl is-active muster-satellite')
  await lab.prints(2, 'ip -o address show eth0', /10\.78\.0\.100/)
  await follow(lab, 'muster setup remove g2')
  await lab.prints(1, 'ip -o address show eth0', /10\.78\.0\.100/)
  await lab.on(1, '! muster cib show | grep "^node.*g2" && ! muster satellite list | grep g2')
  expectFenced(lab)
  return verdict
}

export const satellite: Scenario = { name: 'satellite', guests: 2, run }
