import { describe, expect, test } from 'vitest'
import { actionsOf } from './decide.ts'
import { graphText } from './graph/graph-text.ts'
import { changes, decided, dummy } from './testing/small-cib.ts'

const bundle = (agent: string, network: string, inside = '') =>
  `<bundle id="web"><podman image="httpd" ${agent}/><network ${network}/>${inside}</bundle>`

describe('a bundle', () => {
  test('starts its containers, connects to them, and starts what runs inside', () => {
    const resources = bundle('replicas="2"', 'control-port="3121"', dummy('x'))
    expect(changes({ resources })).toEqual([
      ...['Start web-podman-0 a', 'Start web-0 a', 'Start web-podman-1 b', 'Start web-1 b'],
      ...['Start x:0 web-0', 'Start x:1 web-1'],
    ])
    expect(graphText(decided({ resources }))).toMatch(
      /operation_key="x:0_start_0" on_node="web-0".*?<inputs>.*?"web-0_start_0".*?<\/inputs>/s,
    )
  })

  test('gives each replica an address where it has a range', () => {
    const resources = bundle('replicas="2"', 'ip-range-start="10.0.0.254"')
    expect(changes({ resources })).toEqual([
      ...['Start web-podman-0 a', 'Start web-ip-10.0.0.254 a', 'Start web-podman-1 b', 'Start web-ip-10.0.1.1 b'],
    ])
  })

  test('lets other resources run beside its containers, but not inside them', () => {
    const resources = bundle('replicas="1"', 'control-port="3121"', dummy('x')) + dummy('y')
    const constraints = `<rsc_location id="l" rsc="web" node="b" score="10"/>
<rsc_colocation id="c" rsc="y" with-rsc="web" score="INFINITY"/>`
    expect(changes({ resources, constraints })).toContain('Start y b')
  })

  test('promotes what runs inside', () => {
    const resources = bundle('replicas="2" promoted-max="1"', 'control-port="3121"', dummy('x')) + dummy('y')
    const constraints = `<rsc_location id="l" rsc="web" role="Promoted" node="web-1" score="10"/>
<rsc_colocation id="c" rsc="y" with-rsc="web" with-rsc-role="Promoted" score="INFINITY"/>`
    const parts = { resources, constraints }
    expect(changes(parts)).toEqual(expect.arrayContaining(['Start x:1 Promoted web-1', 'Start y b']))
    expect(actionsOf(decided(parts)).map(one => one.key)).toContain('web_promoted_0')
  })
})
