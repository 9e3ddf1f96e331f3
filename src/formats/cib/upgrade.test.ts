import { expect, test } from 'vitest'
import { factsOf } from '../../../conformance/suites/cib-texts/facts.ts'
import { readCib } from './read-cib.ts'
import { upgraded } from './upgrade.ts'
import { type Element, readXml } from './xml.ts'

const old = `<cib validate-with="pacemaker-1.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="o">
<nvpair id="o1" name="default-resource-stickiness" value="100"/>
<nvpair id="o2" name="is_managed_default" value="false"/>
<nvpair id="o3" name="default-action-timeout" value="90s"/>
<nvpair id="o4" name="stonith_enabled" value="false"/>
<nvpair id="o5" name="expected-quorum-votes" value="2"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="a" type="normal"/></nodes>
<resources><primitive id="f" class="stonith" type="x">
<instance_attributes id="i"><nvpair id="i1" name="pcmk_off_cmd" value="down"/></instance_attributes>
<meta_attributes id="m"><nvpair id="m1" name="resource-failure-stickiness" value="-INFINITY"/></meta_attributes>
<operations><op id="s" name="start" interval="0" requires="nothing"/>
<op id="t" name="stop" interval="0" requires="quorum">
<instance_attributes id="j"><nvpair id="j1" name="timeout" value="5"/><nvpair id="j2" name="x" value="1"/></instance_attributes>
</op></operations></primitive></resources><constraints/></configuration>
<status><node_state id="1"><transient_attributes id="1"><instance_attributes id="k">
<nvpair id="k1" name="fail-count-f" value="3"/></instance_attributes></transient_attributes></node_state></status></cib>`

test('a CIB of Pacemaker 1 is upgraded as by cibadmin --upgrade', () => {
  const { root, diagnostics } = readCib(old, 'old.xml')
  expect([...factsOf(root as Element)].sort()).toEqual([
    'crm_config cluster_property_set nvpair(name=stonith-enabled value=false)',
    'f instance_attributes nvpair(name=pcmk_off_action value=down)',
    'f meta_attributes nvpair(name=migration-threshold value=1)',
    'f meta_attributes nvpair(name=requires value=nothing)',
    'f operations op(name=start)',
    'f operations op(name=stop)[instance_attributes()[nvpair(name=x value=1)] meta_attributes()[nvpair(name=timeout value=5)]]',
    'node(uname=a)',
    'op_defaults meta_attributes nvpair(name=timeout value=90s)',
    'primitive(class=stonith id=f type=x)',
    'rsc_defaults meta_attributes nvpair(name=is-managed value=false)',
    'rsc_defaults meta_attributes nvpair(name=resource-stickiness value=100)',
  ])
  expect(diagnostics.map(one => one.span.line).sort((a, b) => a - b)).toEqual([3, 4, 5, 6, 7, 11, 12, 13, 14, 15])
  expect(JSON.stringify(root)).toContain('fail-count-f#monitor_0')
})

test('an existing default takes precedence over the old option', () => {
  const defaults = '<op_defaults><meta_attributes><nvpair name="timeout" value="1"/></meta_attributes></op_defaults>'
  expect(JSON.stringify(readCib(old.replace('<constraints/>', defaults), '').root)).not.toContain('90s')
})

test('a CIB of a later schema is unchanged', () => {
  const root = readXml(old.replace('pacemaker-1.0', 'pacemaker-3.0'), '').root as Element
  expect(upgraded(root)).toBe(root)
})
