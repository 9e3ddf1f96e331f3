import { expect, test } from 'vitest'
import { readXml } from '../../formats/cib/xml.ts'
import { operatorSettings } from './operator-settings.ts'
import { cibText } from './report.ts'
import { checked } from './testing/checked.ts'

const pair = (name, value) => `<nvpair id="${name}" name="${name}" value="${value}"/>`
const meta = (name, value) => `<meta_attributes id="m">${pair(name, value)}</meta_attributes>`
const option = (name, value) =>
  `<crm_config><cluster_property_set id="o">${pair(name, value)}</cluster_property_set></crm_config>`
const resource = (inner, standard = 'ocf') =>
  `<resources><group id="g"><primitive id="db" class="${standard}">${inner}</primitive></group></resources>`
const op = (name, onFail) => resource(`<operations><op id="x" name="${name}" on-fail="${onFail}"/></operations>`)
const noted = text =>
  operatorSettings(readXml(`<cib><configuration>${text}</configuration></cib>`, 'cib.xml').root).map(
    one => one.split(':')[0],
  )

test.each([
  [option('startup-fencing', 'No'), 'startup-fencing=false'],
  [option('enable-startup-probes', '0'), 'enable-startup-probes=false'],
  [resource(meta('requires', 'quorum')), 'requires=quorum in db'],
  [`<rsc_defaults>${meta('requires', 'nothing')}</rsc_defaults>`, 'requires=nothing in rsc_defaults'],
  ['<constraints><rsc_location id="l" resource-discovery="never"/></constraints>', 'resource-discovery=never in l'],
  [op('demote', 'ignore'), 'on-fail=ignore in the demote of db'],
  [`<op_defaults>${meta('on-fail', 'ignore')}</op_defaults>`, 'on-fail=ignore in op_defaults'],
])('%s is noted', (text, setting) => expect(noted(text)).toEqual([setting]))

test.each([
  option('startup-fencing', 'true'),
  resource(meta('requires', 'unfencing')),
  resource(meta('requires', 'quorum'), 'stonith'),
  op('monitor', 'ignore'),
  op('stop', 'block'),
])('%s needs no note', text => expect(noted(text)).toEqual([]))

test('the verdict shows a setting that gives up a guarantee', async () => {
  const waived = cibText(await checked({ options: { 'startup-fencing': 'false' } }))
  expect(waived).toMatch(/holds, but a resource may run twice.*\n {2}not guaranteed with startup-fencing=false/)
  expect(await checked({})).not.toHaveProperty('waivers')
})
