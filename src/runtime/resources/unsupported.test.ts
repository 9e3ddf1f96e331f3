import { expect, test } from 'vitest'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import type { Executor } from './agents/run.ts'
import { bench, operation } from './agents/testing/operations.ts'
import { installedTools } from './agents/tools.ts'
import { type Admission, clusterOf } from './cluster.ts'
import { replacementOf } from './replacement.ts'
import { cib, clusterIn, members, meta, trial, withIds } from './testing/cib.ts'
import { guarded, unsupportedNotes } from './unsupported.ts'

const agent = (name: string, content = '') => {
  const [standard, provider, type] = name.split(':')
  return `<primitive id="r" class="${standard}" provider="${provider}" type="${type}">${content}</primitive>`
}
const promotable = (inside: string) => `<clone id="c">${meta({ promotable: 'true' })}${inside}</clone>`
const parameters = (values: Record<string, string>) => meta(values, 'instance_attributes')
const option = (name: string, value: string) =>
  cib('').replace('<crm_config/>', `<crm_config>${meta({ [name]: value }, 'cluster_property_set')}</crm_config>`)
const scored = `<nodes><node id="1" uname="alpha">${parameters({ 'master-r': '10' })}</node></nodes>`
const op = (attributes: string) => cib(trial('r', `<operations><op interval="9s" ${attributes}/></operations>`))

const dateSpec = (ranges: string) => `<date_expression operation="date_spec"><date_spec ${ranges}/></date_expression>`
const dated = (set: string, name: string, expression = dateSpec('hours="9-16"')) =>
  `<${set}><rule>${expression}</rule><nvpair name="${name}" value="10"/></${set}>`

function verdict(text: string, admission: Admission = {}): string {
  const { cluster, diagnostics } = clusterOf(text, 'CIB', members, admission)
  return `${cluster ? 'accepted' : 'refused'} ${diagnostics.map(one => one.code)}`.trim()
}

test.each(
  Object.entries({
    'one id for two resources': cib(trial('r') + trial('r')),
    'a bundle': cib('<bundle id="b"/>'),
    'a remote node': cib(agent('ocf:pacemaker:remote')),
    'a guest node': cib(trial('vm', meta({ 'remote-node': 'guest' }))),
    'a compiled Linux-HA plugin': cib(agent('stonith::apcmaster')),
    nagios: cib(agent('nagios::check_tcp')),
    'ClusterMon by a template': cib(
      `${agent('ocf:pacemaker:ClusterMon').replaceAll('primitive', 'template')}<primitive id="p" template="r"/>`,
    ),
    cibsecret: cib(trial('r', parameters({ passwd: 'lrm://' }))),
    'an invalid date': cib(trial('r', dated('meta_attributes', 'x', '<date_expression operation="gt" start="May"/>'))),
    'the moon': cib(trial('r', dated('meta_attributes', 'x', dateSpec('moon="4"')))),
    'hours that are no range': cib(trial('r', dated('meta_attributes', 'x', dateSpec('hours="9,10"')))),
    'a dated watchdog timeout': cib('').replace(
      '<configuration>',
      `<configuration><crm_config>${dated('cluster_property_set', 'stonith-watchdog-timeout')}</crm_config>`,
    ),
  }),
)('%s is refused, unless it may be stored', (_, text) => {
  expect([verdict(text), verdict(text, { stored: true })]).toEqual(['refused CB006', 'accepted CB006'])
})

test.each(
  Object.entries({
    'enable-acl': option('enable-acl', 'true'),
    'batch-limit': option('batch-limit', '30'),
    'interval-origin': op('name="monitor" interval-origin="02:00"'),
    'a long start-delay': op('name="monitor" start-delay="1h"'),
    'the plugin null': cib(agent('stonith::null')),
    'a recurring backup': op('name="backup"'),
  }),
)('%s gets a warning', (_, text) => expect(verdict(text)).toBe('accepted CB012'))

test.each(
  Object.entries({
    sbd: cib(agent('stonith::fence_sbd')),
    'an external plugin': cib(agent('stonith::external/ec2')),
    'the plugin for sbd': cib(agent('stonith::external/sbd')),
    controld: cib(agent('ocf:pacemaker:controld')),
    ping: cib(agent('ocf:pacemaker:ping')),
    'shutdown-lock': option('shutdown-lock', 'true'),
    'a date': cib(trial('r', dated('instance_attributes', 'x'))),
    'promotable redis': cib(promotable(agent('ocf:heartbeat:redis'))),
    'a watchdog timeout': option('stonith-watchdog-timeout', '10s'),
    'a watchdog timeout from sbd': option('fencing-watchdog-timeout', '-1'),
    'a watchdog that is off': option('stonith-watchdog-timeout', '0'),
    'a short start-delay': op('name="monitor" start-delay="10s"'),
    'a promotable clone with scores': cib(promotable(trial('r')), scored),
  }),
)('%s is accepted', (_, text) => expect(verdict(text)).toBe('accepted'))

test('an unknown agent is checked by the tools that its code calls', () => {
  const { folder, script } = bench()
  script('resource.d/own/Scoring', '/usr/sbin/crm_master -v 5')
  script('resource.d/own/Plain', '# no crm_ticket here\ncrm_master -v 5')
  const texts = [promotable(agent('ocf:own:Scoring')), agent('ocf:own:Scoring'), agent('ocf:own:Plain')]
  const verdicts = texts.map(one => verdict(cib(one), { toolsOf: installedTools(folder, () => false) }))
  expect(verdicts).toEqual(['refused CB006', 'accepted CB012', 'accepted'])
})

test.each([
  [promotable(agent('ocf:linbit:drbd')), 'accepted CB012'],
  [agent('ocf:heartbeat:storage-mon'), 'accepted CB012'],
  [promotable(agent('ocf:suse:SAPHana')), 'refused CB006'],
])('%s needs the tools in /usr/sbin', (text, without) => {
  const given = (installed: boolean) => verdict(cib(text), { toolsOf: installedTools(bench().folder, () => installed) })
  expect([given(false), given(true)]).toEqual([without, 'accepted'])
})

test('a replacement names every feature with its line and column', () => {
  const replaced = (text: string) => replacementOf(text, clusterIn(cib('')), members)
  const bundle = (id: string) => `<bundle id="${id}"><podman image="web"/></bundle>`
  expect(replaced(cib(`${bundle('a')}\n  ${bundle('b')}`))).toEqual({
    error: '4:12: a: bundles are not supported\n5:3: b: bundles are not supported',
  })
  expect(replaced(withIds(option('enable-acl', 'true')))).toMatchObject({
    warnings: [expect.stringMatching(/^2:59: enable-acl/)],
  })
})

test('unsafe resources of a stored CIB are only monitored and stopped, and the others run', async () => {
  const resources = `<bundle id="b"/>${promotable(agent('ocf:heartbeat:o2cb'))}<group id="g">${trial('after')}</group>${trial('web')}`
  const text = cib(resources).replace(
    '<constraints/>',
    '<constraints><rsc_order id="o" first="b" then="g"/></constraints>',
  )
  const cluster = clusterOf(text, 'CIB', members, { stored: true }).cluster as Cluster
  const { run } = guarded({ run: async _ => ({ status: 0, code: 0 }) } as Executor, () => cluster)
  const codes = (resource: string) =>
    Promise.all(
      ['start', 'promote', 'monitor', 'stop'].map(async task => (await run(operation(task, { resource }))).code),
    )
  expect((await Promise.all(['r', 'after', 'web'].map(codes))).map(String)).toEqual(['6,6,0,0', '6,6,0,0', '0,0,0,0'])
  expect(unsupportedNotes(cluster).join('\n')).toMatch(/^UNSUPPORTED.*:4:12: b: bundles.*\nUNSUPPORTED.*o2cb/)
})

test.each([
  option('stonith-enabled', 'flase'),
  option('no-quorum-policy', 'bogus'),
  cib(trial('r', meta({ 'target-role': 'Stoped' }))),
])('an invalid role or switch is refused: %#', text => expect(verdict(text)).toBe('refused CB006'))

test('a fencing level with an unknown device gets a warning', () => {
  const level = '<fencing-level target="alpha" index="1" devices="none"/>'
  expect(verdict(cib('', `<nodes/><fencing-topology>${level}</fencing-topology>`))).toBe('accepted CB012')
})
