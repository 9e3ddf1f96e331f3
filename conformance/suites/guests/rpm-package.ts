import { buildRpm } from '../../../src/project/rpm.ts'
import { packageVersion } from '../../../src/spec-loader/project.ts'
import type { Guests } from '../../lab/guests/lab.ts'
import { forTests } from '../../lab/packages.ts'
import { address, cib, configure, expectFenced, power, prefer, type Scenario } from './scenario.ts'

const hasAddress = 'ip -o address show eth0'
const pid = 'systemctl show --value -p MainPID muster'
/** On Debian, rpm's database knows no other package. */
const install = (file: string): string => `rpm --upgrade --nodeps /root/${file}.rpm`

/** The RPM's scriptlets. g1 has no Pacemaker and g2 has. */
async function run(lab: Guests): Promise<undefined> {
  const next = `${packageVersion()}+1`
  for (const [name, version] of Object.entries({ first: packageVersion(), next })) {
    const file = buildRpm(forTests(lab.folder, version))
    await Promise.all(lab.ids.map(guest => lab.act('put', guest, file, `/root/${name}.rpm`)))
  }
  await lab.each('dpkg --purge muster-ha; test ! -e /usr/lib/muster-ha')
  await lab.on(1, 'dpkg --purge --force-depends pacemaker-cli-utils')
  const [, besidePacemaker = ''] = await lab.each(install('first'))
  lab.expect("Pacemaker's tools are left in place", /run: muster tools install/.test(besidePacemaker))
  await lab.prints(1, 'systemctl is-active muster-recheck.timer muster', /^active\ninactive$/)

  await configure(lab, cib([power, address], [prefer('address', 50)]))
  await lab.each('systemctl start muster')
  await lab.prints(1, hasAddress, /10\.78\.0\.100/)
  const before = await lab.on(1, pid)
  await lab.on(1, `${install('next')}; rpm -q muster-ha-${next}; systemctl is-active muster`)
  lab.expect('the upgrade has restarted the node', (await lab.on(1, pid)) !== before)
  await lab.prints(2, hasAddress, /10\.78\.0\.100/)
  await lab.prints(1, '/usr/sbin/crm_mon -1', /Online: \[ g1 g2 \]/)

  await lab.on(1, 'rpm --erase muster-ha; test "$(systemctl is-active muster)" = inactive')
  await lab.on(
    1,
    'test ! -e /usr/lib/muster-ha; test ! -e /usr/sbin/cibadmin; test -z "$(find /etc/systemd -name muster.service)"',
  )
  await lab.on(1, 'test -s /var/lib/muster/current-cib.xml; test -s /etc/muster/cib.xml')

  const last = await lab.on(2, pid)
  const { ok, output } = await lab.attempt(2, install('next'))
  lab.expect(`the last node of a pair is not upgraded: ${output}`, !ok && output.includes('not upgraded'))
  lab.expect('its daemon is the same process', (await lab.on(2, pid)) === last)
  await lab.on(2, `rpm -q muster-ha-${packageVersion()}; ${hasAddress} | grep 10.78.0.100`)
  const upgraded = await lab.on(2, `systemctl stop muster; ${install('next')}; test "$(${pid})" = 0`)
  lab.expect(`an upgrade does not repeat the advice on tools: ${upgraded}`, !upgraded.includes('muster tools install'))
  expectFenced(lab)
}

export const rpmPackage: Scenario = { name: 'package_rpm', guests: 2, run }
