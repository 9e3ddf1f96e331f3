import { checkCib } from '../../../src/advise/cib/check.ts'
import { cibText } from '../../../src/advise/cib/report.ts'
import { readCib } from '../../../src/formats/cib/read-cib.ts'
import { plain } from '../../../src/report/check-text.ts'
import type { Outcome } from './outcome.ts'

/** By the number of a published case: all properties that it violates, and a pattern that the output must match. */
const answers: Readonly<Record<string, readonly [string, RegExp]>> = {
  '01': ['runsOnce together', /colocate ip-virtual with the promoted pgsqld-clone/],
  '02': ['fenced', /there is no fence device/],
  '04': ['grouped ordered runsOnce', /colocate nfs-srv with nfs-disk/],
  '05': ['fenced promotable', /set promotable=true/],
  '06': ['forgiven runsOnce survives', /st-null is not real fencing/],
  '07': ['allRun cleared managed runsOnce', /\(checked\): set is-managed=true for web-group/],
  '08': ['effective runsOnce', /remove the role of virtualip/],
  '09': ['allRun cleared runsOnce', /\(checked\): run pcs resource clear centreon/],
  '10': ['forgiven grouped runsOnce staysPut survives', /cleanup dummyb_2.*-5000/],
  '11': ['valid', /^\S+:66: .*res_haproxy_1[^\n]*\n$/],
  '13': ['everywhere runsOnce settles', /Not on node-1: symmetric-cluster is false/],
  '14': [
    'cleared consistent managed monitored survives',
    /promote rsc_SAPHana_PRD_HDB00 on node02.*the ban takes precedence/,
  ],
  '18': ['allRun runsOnce', /migrate vm1 to node2; stop libvirtd/],
  '19': ['ordered runsOnce', /ClusterIP then WebSite/],
  '20': ['allRun monitored patient runsOnce', /negative promotion score/],
  '21': ['runsOnce staysPut', /both sides run c1-ip.*no-quorum-policy is ignore/],
  '23': ['known runsOnce', /timout.*write timeout/],
  '24': ['allRun managed runsOnce', /lun-1 is disabled, and that also stops target-2, lun-2, target-3 and lun-3/],
  '25': ['interleaved runsOnce', /\(checked\): set interleave=true for cl-neutron-agents/],
  '28': ['ordered runsOnce', /start c on node1/],
  '30': ['cleared runsOnce unprobed', /resource-discovery=never/],
  '31': ['allRun forgiven runsOnce', /cleanup cfvirtip.*set failure-timeout/],
  '32': ['allRun cleared runsOnce unprobed', /\(checked\): run pcs resource clear vip/],
  '33': ['', /fence node1;.*promote pgsqld on node2/],
  '38': ['fenced monitored', /before it is unfenced.*fence-vol1 failed to start/],
  '40': ['', / holds /],
  '42': ['settles staysPut', / holds .*\(checked\): set resource-stickiness/],
}

/** Checks that a published configuration violates exactly the expected properties, and gets the expected advice. */
export async function checkAnswer(file: string, text: string): Promise<Outcome> {
  const name = `${file}, answer`
  const answer = answers[file.slice(0, 2)]
  const { root, diagnostics } = readCib(text, file)
  if (!root) return { name, looks: 0, lines: ['cannot be read'] }
  const check = await checkCib(file, root, diagnostics, { faults: 1, now: 1_800_000_000 })
  if (!answer) return { name, looks: 0, lines: [], leftOut: 'no answer is recorded for it' }
  const found = [...new Set(check.findings.map(one => one.property))]
    .filter(one => one !== 'read' && one !== 'supported')
    .sort()
    .join(' ')
  const lines = [
    ...(found === answer[0] ? [] : [`found: ${found}; expected: ${answer[0]}`]),
    ...(answer[1].test(cibText(check, plain).replace(/\n +/g, ' ')) ? [] : [`does not say ${answer[1]}`]),
  ]
  return { name, looks: 2, lines }
}
