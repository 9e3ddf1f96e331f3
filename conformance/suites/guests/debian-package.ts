import { buildDeb } from '../../../src/project/deb.ts'
import { packageVersion } from '../../../src/spec-loader/project.ts'
import type { Guests } from '../../lab/guests/lab.ts'
import { forTests } from '../../lab/packages.ts'
import { address, cib, configure, corosyncConf, expectFenced, installDropIn, power, type Scenario } from './scenario.ts'

const hasAddress = 'ip -o address show eth0'

/** g1 has no Pacemaker and g2 has. Neither has another Node.js than the package's. */
async function run(lab: Guests): Promise<undefined> {
  await lab.each('dpkg --purge muster-ha; test ! -e /usr/lib/muster-ha; test -z "$(command -v node muster)"')
  await lab.on(1, 'dpkg --purge --force-depends pacemaker-cli-utils')
  const [, besidePacemaker = ''] = await lab.each('dpkg -i /root/muster-ha.deb')
  lab.expect("Pacemaker's tools are left in place", /run: muster tools install/.test(besidePacemaker))
  await lab.on(2, 'head -c 4 /usr/sbin/cibadmin | grep -q ELF')
  await lab.prints(1, 'muster --version; systemctl is-active muster', new RegExp(`^${packageVersion()}\ninactive$`))
  await lab.on(
    1,
    'dpkg -L muster-ha | grep -q man1/muster-resource.1.gz; ! grep -r "npx muster " /usr/lib/muster-ha/src/docs',
  )
  await lab.on(1, `bash -c '. /usr/share/bash-completion/completions/muster; complete -p muster'`)

  await configure(lab, cib([power, address], ['<rsc_location id="prefer" rsc="address" node="g1" score="50"/>']))
  await lab.each('systemctl start muster')
  await lab.prints(1, hasAddress, /10\.78\.0\.100/)
  await lab.on(1, '/usr/sbin/crm_attribute --name kept --update yes')

  const next = `${packageVersion()}+1`
  const file = buildDeb(forTests(lab.folder, next))
  for (const [guest, other] of [
    [1, 2],
    [2, 1],
  ] as const) {
    await lab.act('put', guest, file, '/root/next.deb')
    await lab.on(
      guest,
      `dpkg -i /root/next.deb; dpkg -s muster-ha | grep -Fx 'Version: ${next}'; systemctl is-active muster`,
    )
    await lab.prints(other, hasAddress, /10\.78\.0\.100/)
    await lab.prints(1, '/usr/sbin/crm_mon -1', /Online: \[ g1 g2 \]/)
  }

  await lab.on(2, 'muster tools install')
  for (const guest of [1, 2]) await lab.on(guest, `dpkg --purge muster-ha; ! ${hasAddress} | grep 10.78.0.100`)
  await lab.each('test -s /var/lib/muster/current-cib.xml; test -s /etc/muster/cib.xml; test ! -e /usr/lib/muster-ha')
  await lab.on(1, 'test ! -e /usr/sbin/cibadmin; test -z "$(dpkg-divert --list "/usr/sbin/*")"')
  await lab.on(2, 'head -c 4 /usr/sbin/cibadmin | grep -q ELF')

  await lab.each('dpkg -i /root/next.deb')
  await lab.each('systemctl start muster')
  await lab.prints(1, '/usr/sbin/crm_attribute --name kept --query --quiet', /^yes$/)
  expectFenced(lab)
}

/** Muster runs as corosync.service, below Pacemaker, whose tools keep working behind the wrappers. */
async function belowPacemaker(lab: Guests): Promise<undefined> {
  const pids = 'systemctl show --value -p MainPID corosync pacemaker | xargs'
  await lab.write('/etc/corosync/corosync.conf', corosyncConf(lab.ids))
  await lab.on(1, `${installDropIn}; muster tools install; systemctl start pacemaker`)
  await lab.prints(1, 'crm_mon -1', /Current DC: g1 \(version 2\.1\.5-/)
  const before = (await lab.on(1, pids)).split(' ')
  await lab.on(1, 'test ! -e /var/lib/muster/traces; echo MUSTER_RECORD=256M >>/etc/default/muster')
  await lab.on(1, 'dpkg -i /root/muster-ha.deb')
  const after = (await lab.on(1, pids)).split(' ')
  lab.expect(
    `both have restarted: ${before}, then ${after}`,
    after.every(pid => pid !== '0' && !before.includes(pid)),
  )
  await lab.prints(1, 'crm_mon -1', /Current DC: g1 \(version 2\.1\.5-/)
  const listing = await lab.on(1, 'muster report --output - | tar -tz')
  lab.expect("a report has the traces, in which Pacemaker's messages are masked", listing.includes('/traces/'))
}

export const packageScenarios: readonly Scenario[] = [
  { name: 'package', guests: 2, run },
  { name: 'package_below_pacemaker', guests: 1, run: belowPacemaker },
]
