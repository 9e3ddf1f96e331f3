import { expect, test } from 'vitest'
import { dotText } from './decide.ts'
import { decided, dummy, runs } from './testing/small-cib.ts'

const stopped = '<meta_attributes id="m"><nvpair id="m-t" name="target-role" value="Stopped"/></meta_attributes>'

const order = '<rsc_order id="o" first="disk" then="web"/>'

test('the graph shows an unrunnable action dashed and without a node', () => {
  const resources = dummy('disk', stopped) + dummy('web')
  const drawn = dotText(decided({ resources, constraints: order, states: { a: runs('disk'), b: runs('web') } }))
  expect(drawn).toContain('"disk_stop_0 a" [ style=bold color="green"')
  expect(drawn).toContain('"disk_start_0 <none>" [ style=dashed color="red"')
  expect(drawn).toContain('"disk_stop_0 a" -> "disk_start_0 <none>" [ style = dashed]')
})

test('an action is joined to its inputs by bold edges', () => {
  const drawn = dotText(decided({ resources: dummy('disk') + dummy('web'), constraints: order }))
  expect(drawn).toMatch(/"disk_start_0 \w" -> "web_start_0 \w" \[ style = bold\]/)
})
