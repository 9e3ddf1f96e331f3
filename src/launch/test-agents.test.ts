import { expect, test } from 'vitest'
import { printVerbatim, readVerbatim } from '../formats/cib/verbatim.ts'
import { admit } from '../runtime/resources/admission.ts'
import { withTestAgents } from './test-agents.ts'

const parameters = (id: string, values: Record<string, string>) =>
  `<instance_attributes id="${id}-p">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</instance_attributes>`

const cib = `<cib validate-with="pacemaker-3.9"><configuration><crm_config/><nodes/><resources>
<template id="switch" class="stonith" type="site_switch">${parameters('t', { pidfile: '/site/pid' })}</template>
<primitive id="power" template="switch">${parameters('power', { pcmk_host_list: 'a', pcmk_off_action: 'site_off' })}</primitive>
<primitive id="web" class="systemd" type="site_web"/>
<primitive id="own" class="ocf" provider="muster" type="Trial">${parameters('own', { delay: '2s' })}</primitive>
<clone id="dbs"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="site" type="site_db">${parameters('db', { state: '/site/db' })}</primitive></clone>
</resources><constraints/><alerts><alert id="mail" path="/site/mail"/></alerts></configuration>
<status><node_state id="1" uname="site"/></status></cib>`

test('a trial has no agent, parameter or alert of the site, and is still a valid CIB', () => {
  const { root, replaced } = withTestAgents(readVerbatim(cib, 'cib.xml').root)
  const text = printVerbatim(root)
  expect(replaced).toEqual(['power', 'web', 'db'])
  expect(text).not.toContain('site')
  expect(text.match(/(?<=<nvpair [^>]*name=")\w+/g)).toEqual([
    'pcmk_host_list',
    'delay',
    'promotable',
    'promotion_score',
  ])
  expect(admit(text, 'cib.xml', [{ id: 1, name: 'a' }]).diagnostics.filter(one => one.severity === 'error')).toEqual([])
})
