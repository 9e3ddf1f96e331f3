import { describe, expect, test } from 'vitest'
import { actionsOf } from './decide.ts'
import { graphText } from './graph/graph-text.ts'
import { changes, decided, dummy, runs } from './testing/small-cib.ts'

const meta = (id: string, name: string, value: string) =>
  `<meta_attributes id="${id}-m"><nvpair id="${id}-${name}" name="${name}" value="${value}"/></meta_attributes>`
const far = '<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>'
const only = (id: string, node: string) =>
  ['a', 'b', 'far', 'guest']
    .filter(other => other !== node)
    .map(other => `<rsc_location id="${id}-${other}" rsc="${id}" node="${other}" score="-INFINITY"/>`)
    .join('')

describe('remote nodes', () => {
  test('run resources once they are connected', () => {
    const parts = { resources: far + dummy('x'), constraints: only('x', 'far') }
    expect(changes(parts)).toEqual(['Start far a', 'Start x far'])
    expect(graphText(decided(parts))).toMatch(
      /operation_key="x_start_0" on_node="far".*?<inputs>.*?"far_start_0".*?<\/inputs>/s,
    )
  })

  test('are connected to from elsewhere, with all that runs there', () => {
    const states = { a: runs('far', '', 'remote'), far: runs('x') }
    const constraints = only('far', 'b')
    expect(changes({ resources: far + dummy('x'), constraints, states })).toEqual(['Migrate far a b'])
  })

  test('are fenced when their connection breaks', () => {
    const broken = `<lrm_rsc_op id="far_monitor_10000" operation="monitor" call-id="6" rc-code="1" op-status="4"
 interval="10000" transition-key="1:2:0:x"/>`
    const decision = decided({
      resources: `<primitive id="f" class="stonith" type="fence_dummy"/>${far}${dummy('x')}`,
      options: { 'stonith-enabled': 'true' },
      states: { a: runs('far', broken, 'remote'), far: runs('x') },
    })
    expect(actionsOf(decision).map(one => `${one.key} ${one.node?.name ?? ''}`)).toContain('stonith-far-reboot far')
  })

  test('are vacated once their connection is removed from the configuration', () => {
    const states = { a: runs('far', '', 'remote'), far: runs('x') }
    expect(changes({ resources: dummy('x'), states })).toEqual(['Move x far a', 'Stop far a'])
  })

  test('are told that they are in maintenance', () => {
    const decision = decided({
      resources: far + dummy('x'),
      options: { 'maintenance-mode': 'true' },
      states: { a: runs('far', '', 'remote'), far: runs('x') },
    })
    expect(actionsOf(decision).map(one => one.key)).toContain('maintenance_nodes')
  })
})

test('what runs in a container goes with it, and recovers with it', () => {
  const resources = dummy('box') + dummy('x', meta('x', 'container', 'box')) + dummy('y')
  const constraints = only('box', 'b')
  expect(changes({ resources, constraints })).toEqual(['Start box b', 'Start x b', 'Start y a'])
  const failure = `<lrm_rsc_op id="x_monitor_10000" operation="monitor" call-id="6" rc-code="1" op-status="4"
 interval="10000" transition-key="1:2:0:x"/>`
  const both =
    runs('box').replace('</lrm_resources></lrm>', '') + runs('x', failure).replace('<lrm><lrm_resources>', '')
  expect(changes({ resources, states: { b: both, a: runs('y') } })).toEqual(['Restart box b b', 'Recover x b b'])
})

describe('guest nodes', () => {
  const resources = dummy('vm', meta('vm', 'remote-node', 'guest')) + dummy('x')
  const constraints = only('x', 'guest')

  test('are connected to as soon as their container has started', () => {
    expect(changes({ resources, constraints })).toEqual(['Start vm a', 'Start x guest', 'Start guest a'])
  })

  test('are fenced by restarting their container', () => {
    const failure = `<lrm_rsc_op id="vm_monitor_10000" operation="monitor" call-id="6" rc-code="7" op-status="0"
 interval="10000" transition-key="1:2:0:x"/>`
    const connection = runs('guest', '', 'remote').replace('<lrm><lrm_resources>', '')
    const a = runs('vm', failure).replace('</lrm_resources></lrm>', '') + connection
    const decision = decided({ resources, constraints, states: { a, guest: runs('x') } })
    const keys = actionsOf(decision).map(one => `${one.element} ${one.key}`)
    expect(keys).toContain('pseudo_event stonith-guest-reboot')
    // It ended with the guest.
    expect(keys).toContain('pseudo_event x_stop_0')
    expect(keys).toContain('rsc_op x_start_0')
  })
})
