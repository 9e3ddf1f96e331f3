import { expect, test } from 'vitest'
import { stopped } from '../../../gen/policy/state.ts'
import { printVerbatim, readVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { instancesOf } from './instances.ts'
import { banned, cleared, manualConstraints, manualEffect, moved } from './placement.ts'
import { afterRestart, disabled, enabled, heldByRestart, stoppedForRestart } from './roles.ts'
import { withValue } from './values.ts'

const set = (kind: string, id: string, name: string, value: string, rule = '') =>
  `<${kind} id="${id}">${rule}<nvpair id="${id}-1" name="${name}" value="${value}"/></${kind}>`
const dummy = (id: string, inside = '') =>
  `<primitive id="${id}" class="ocf" provider="a" type="D">${inside}</primitive>`
const started = (id: string) =>
  `<lrm_resource id="${id}" class="ocf" provider="a" type="D"><lrm_rsc_op id="${id}_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:0:0:x"/></lrm_resource>`
const state = (id: number, name: string, ...active: readonly string[]) =>
  `<node_state id="${id}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member"><lrm><lrm_resources>${active.map(started).join('')}</lrm_resources></lrm></node_state>`

const root = readVerbatim(
  `<cib><configuration>
  <crm_config>${set('cluster_property_set', 'o', 'stonith-enabled', 'false')}</crm_config>
  <nodes><node id="1" uname="alpha"/><node id="2" uname="beta"/></nodes>
  <resources>
    <group id="site">
      ${dummy('address', set('instance_attributes', 'ruled', 'ip', '1', '<rule id="r" score="1"/>'))}
      ${dummy('web', set('meta_attributes', 'web-meta', 'target-role', 'Started'))}
    </group>
    <clone id="ping-clone">${dummy('ping')}</clone>
  </resources><constraints/></configuration>
  <status>${state(1, 'alpha', 'address', 'web', 'ping')}${state(2, 'beta', 'ping')}</status></cib>`,
  'cib.xml',
).root as Element

const effects = (cib: Element) => manualConstraints(cib).map(one => `${one.attributes.rsc} ${manualEffect(one)}`)
const off = (cib: Element) =>
  instancesOf(cib, 'site').flatMap(({ instance }) => (instance.target === stopped ? instance.name : []))

test('a move without a node is a ban, and a later move to that node replaces it and those of members', () => {
  const away = moved(moved(root, { resource: 'web', node: '2' }), { resource: 'site' })
  expect(effects(away)).toEqual([
    'web prefers beta (cli-prefer-web)',
    'site may not run on alpha (cli-ban-site-on-alpha)',
  ])
  expect(effects(moved(away, { resource: 'site', node: 'alpha' }))).toEqual(['site prefers alpha (cli-prefer-site)'])
  expect(effects(cleared(away, { resource: 'site', node: 'beta' }))).toHaveLength(1)
  expect(printVerbatim(cleared(away, { resource: 'site' }))).toBe(printVerbatim(root))
})

test('a ban after a move ends the preference for that node', () => {
  const preferred = moved(root, { resource: 'site', node: 'alpha' })
  expect(effects(banned(preferred, { resource: 'site' }))).toEqual([
    'site may not run on alpha (cli-ban-site-on-alpha)',
  ])
})

test('an instance is banned through its clone, and only from a named node', () => {
  expect(effects(banned(root, { resource: 'ping', node: 'beta' }))).toEqual([
    expect.stringMatching(/^ping-clone may not run on beta/),
  ])
  expect(() => banned(root, { resource: 'ping' })).toThrow('ping is active on several nodes: name a node')
})

test('disabling a group overrides its members, and enabling it leaves a disabled member so', () => {
  expect(off(disabled(root, 'site'))).toEqual(['address', 'web'])
  expect(off(enabled(disabled(disabled(root, 'web'), 'site'), 'site'))).toEqual(['web'])
  expect(() => enabled(disabled(root, 'site'), 'address')).toThrow('address is part of site, which is disabled')
})

test('a restart holds a resource stopped until it ends, or the resource is enabled', () => {
  for (const [placement, held] of [
    [{ resource: 'site' }, 'site'],
    [{ resource: 'ping', node: 'beta' }, 'ping-clone'],
  ] as const) {
    const stopping = stoppedForRestart(root, placement)
    expect(heldByRestart(stopping)).toEqual([held])
    expect(printVerbatim(afterRestart(stopping, placement))).toBe(printVerbatim(root))
    expect(heldByRestart(enabled(stopping, held))).toEqual([])
  }
  expect(off(stoppedForRestart(root, { resource: 'site' }))).toEqual(['address', 'web'])
})

test('the restart of a clone names a blocked instance, and the others can be restarted one by one', () => {
  const text = printVerbatim(root).replace(/(.*)operation="start"(.*?)rc-code="0"/s, '$1operation="stop"$2rc-code="1"')
  const blocked = readVerbatim(text, 'cib.xml').root as Element
  expect(() => stoppedForRestart(blocked, { resource: 'ping' })).toThrow('ping is blocked on beta after a failure')
  expect(heldByRestart(stoppedForRestart(blocked, { resource: 'ping', node: 'alpha' }))).toEqual(['ping-clone'])
})

test('a parameter of a clone goes to its primitive, and one under a rule is left to the operator', () => {
  const pair = { name: 'ip', value: '2' }
  expect(printVerbatim(withValue(root, 'ping-clone', 'instance_attributes', pair))).toContain(
    'id="ping-instance_attributes-ip"',
  )
  expect(() => withValue(root, 'address', 'instance_attributes', pair)).toThrow(
    'ip is set by a rule or an id-ref in ruled',
  )
})
