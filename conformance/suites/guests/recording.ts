import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { type Guests, imageFolder } from '../../lab/guests/lab.ts'
import { address, cib, configure, expectFenced, journalOf, primitive, type Scenario } from './scenario.ts'

const password = 'correct-horse-battery'
const power = primitive('power', 'stonith:fence_guest', { pcmk_host_list: 'g1 g2', password }, [])
const boothConf = 'site = 10.78.0.1\nsite = 10.78.0.2\narbitrator = 10.78.0.9\nticket = shop\nacquire-after = 60\n'
const memberStatus = 'muster status --state /var/lib/muster-ticket'
const recheck = 'systemctl start muster-recheck'
const pidOfNode = 'systemctl show --value -p MainPID muster'

/** No setting asks for a recording. g2 loses its power while it has the address, and the arbitrator does not exist. */
async function run(lab: Guests): Promise<string> {
  await lab.each('systemctl is-active muster-recheck.timer; mkdir -p /etc/booth')
  await lab.act('put', 1, path.join(imageFolder, 'key'), '/root/.ssh/id_ed25519')
  await lab.write('/root/.ssh/config', 'StrictHostKeyChecking no\n', [1])
  await lab.write(
    '/etc/default/muster',
    'MUSTER_OPTIONS="--metrics 9664"\nMUSTER_TICKET_OPTIONS="--ticket-command true --plaintext"\n',
  )
  await lab.write('/etc/booth/booth.conf', boothConf)
  await configure(lab, cib([power, address], ['<rsc_location id="prefer" rsc="address" node="g2" score="50"/>']))
  await lab.each('systemctl start muster muster-ticket')
  await lab.prints(2, 'ip -o address show eth0', /10\.78\.0\.100/)
  // The timer's own first run.
  await lab.prints(2, 'sleep 10; curl -s localhost:9664/metrics | grep muster_trace', /verdict="accepted"\} 1/, 900_000)
  await lab.prints(2, memberStatus, /^trace of ticket\.shop +accepted up to/m)

  await lab.act('off', 2)
  await lab.prints(1, 'ip -o address show eth0', /10\.78\.0\.100/)
  await lab.act('await', 2)
  await lab.prints(2, 'muster status', /^members +1 2$/m)
  await lab.on(2, recheck)
  await lab.prints(2, `${journalOf('muster-recheck')} -b`, /traces\/node: accepted up to \S+$/m)
  const verdict = await report(lab)
  await rejection(lab)
  await turnOff(lab)
  expectFenced(lab, 'g2')
  return verdict
}

async function report(lab: Guests): Promise<string> {
  const written = await lab.on(1, 'muster report --since 12h || test $? = 2; mv muster-report-*.tar.gz night.tar.gz')
  lab.expect(
    `only the arbitrator is missing: ${written}`,
    /^muster: 10\.78\.0\.9 was not reached.*\nCollected g1, g2 /.test(written),
  )
  writeFileSync(path.join(lab.folder, 'night.tar.gz'), await lab.act('on', 1, 'base64 night.tar.gz'), 'base64')
  await lab.on(1, 'test $(stat -c %a night.tar.gz) = 600; tar -xf night.tar.gz; test -s muster-report/g2/state/cib.xml')
  await lab.on(1, `! find muster-report -type f -exec zcat -f {} ';' 2>/dev/null | grep -aq ${password}`)
  const answer = await lab.on(1, 'muster explain night.tar.gz')
  const expected =
    /What: .*g2 was fenced.*"node" is accepted.*It lacks node 2 .*it went down.*"ticket\.shop" is accepted/s
  lab.expect(`the answer has the fencing, the verdicts and the gap: ${answer}`, expected.test(answer))
  await lab.on(
    1,
    'muster show night.tar.gz --report html=night.html; grep -q "node 1: [^\\"]*start of address" night.html',
  )
  return /^accepted.*/m.exec(await lab.on(1, 'muster conform night.tar.gz'))?.[0] ?? ''
}

/** The segment from before the power loss is edited, so that the token goes to a node that the spec did not name. */
async function rejection(lab: Guests): Promise<void> {
  const pid = await lab.on(2, pidOfNode)
  const edit = `sed 's/"message":"Token","to":\\[1\\]/"message":"Token","to":[7]/'`
  await lab.on(
    2,
    `cd /var/lib/muster; f=$(ls traces/node/00000001-*); zcat $f | ${edit} | gzip >/root/edited; cat /root/edited >$f`,
  )
  await lab.on(2, `systemctl stop muster-recheck; rm -r /var/lib/muster/recheck; ${recheck}`)
  await lab.prints(2, `${journalOf()} -p err`, /the recheck rejects the trace/)
  await lab.prints(2, `${journalOf('muster-recheck')} -p err`, /REJECTED.*checked up to/)
  await lab.prints(2, 'curl -s localhost:9664/overview.json', /Trace rejected/)
  await lab.on(
    2,
    'cd /var/lib/muster; ls recheck/node/*/*.gz; test -z "$(find traces recheck -perm /077)"; muster recheck clear',
  )
  await lab.prints(2, 'muster status', /^trace +accepted up to/m)
  lab.expect('the node has kept running', pid === (await lab.on(2, pidOfNode)))
}

async function turnOff(lab: Guests): Promise<void> {
  const stores = '/var/lib/muster*/traces /var/lib/muster*/recheck'
  await lab.on(
    2,
    `echo MUSTER_RECORD=off >>/etc/default/muster; systemctl stop muster muster-recheck.timer; rm -r ${stores}`,
  )
  await lab.on(2, `systemctl start muster muster-ticket; systemctl is-active muster-recheck.timer; ${recheck}`)
  await lab.prints(2, 'muster status', /^members +1 2$/m)
  await lab.on(2, `test -z "$(ls -d ${stores} 2>/dev/null)"; ! systemctl --failed | grep muster`)
}

export const recording: Scenario = { name: 'recording', guests: 2, run }
