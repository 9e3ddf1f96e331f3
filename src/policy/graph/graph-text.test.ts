import { expect, test } from 'vitest'
import { type Element, readXml, within } from '../../formats/cib/xml.ts'
import { monitored, pairs } from '../testing/simulated.ts'
import { decided, dummy } from '../testing/small-cib.ts'
import { graphText } from './graph-text.ts'

function told(resources: string, key: string): Element | undefined {
  const actions = readXml(graphText(decided({ resources })), 'graph').root?.children.map(one =>
    within(one, 'action_set', 'rsc_op'),
  )
  return within(
    actions?.find(one => one?.attributes.operation_key === key),
    'attributes',
  )
}

test('a probe has the parameters as written, and the timeout of the monitor', () => {
  const probe = told(
    dummy('x', monitored + pairs('instance_attributes', { state: '/Run', '1st': 'one' })),
    'x_monitor_0',
  )
  expect(probe?.attributes).toMatchObject({ state: '/Run', CRM_meta_timeout: '60000', CRM_meta_op_target_rc: '7' })
  expect(probe?.children[0]?.attributes).toEqual({ name: '1st', value: 'one' })
})

test('an instance that is notified learns what the others do', () => {
  const clone = `<clone id="c">${pairs('meta_attributes', { notify: 'true' })}${dummy('x')}</clone>`
  expect(told(clone, 'x:1_start_0')?.attributes).toMatchObject({
    CRM_meta_clone: '1',
    CRM_meta_notify_start_resource: 'x:0 x:1',
    CRM_meta_notify_start_uname: 'a b',
    CRM_meta_notify_stop_uname: ' ',
  })
})
