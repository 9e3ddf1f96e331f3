import { describe, expect, test } from 'vitest'
import { actionsOf } from './decide.ts'
import { graphText } from './graph/graph-text.ts'
import { placementsOf } from './scores.ts'
import { changes, decided, dummy, type Parts, runs } from './testing/small-cib.ts'

describe('the policy engine', () => {
  test('spreads resources, and leaves those that run', () => {
    expect(changes({ resources: dummy('x') + dummy('y') })).toEqual(['Start x a', 'Start y b'])
    expect(changes({ resources: dummy('x') + dummy('y'), states: { b: runs('x') } })).toEqual(['Start y a'])
  })

  test('follows locations, colocations and the order of a group', () => {
    const constraints = `<rsc_location id="l" rsc="g" node="b" score="10"/>
<rsc_colocation id="c" rsc="z" with-rsc="g" score="INFINITY"/>`
    const parts = { resources: `<group id="g">${dummy('x')}${dummy('y')}</group>${dummy('z')}`, constraints }
    expect(changes(parts)).toEqual(['Start x b', 'Start y b', 'Start z b'])
    const [placement] = placementsOf(decided(parts), 'z')
    expect(placement).toMatchObject({ node: 'b', scores: { a: '-INFINITY' }, reasons: [{ node: 'a', because: 'c' }] })
  })

  test('respects utilization if the placement strategy requires it', () => {
    const room = (id: string, memory: number) =>
      `<utilization id="u-${id}"><nvpair id="m-${id}" name="memory" value="${memory}"/></utilization>`
    const parts = {
      resources: dummy('x', room('x', 3)) + dummy('y', room('y', 2)) + dummy('z', room('z', 2)),
      nodes: { a: room('a', 4), b: room('b', 3) },
    }
    const started = (strategy: string, more: Partial<Parts> = {}) =>
      changes({ ...parts, options: { 'placement-strategy': strategy }, ...more }).map(one => one.replace('Start ', ''))
    expect(started('default')).toEqual(['x a', 'y b', 'z a'])
    // A resource that fits on no node stays stopped.
    expect(started('utilization')).toEqual(['x a', 'y b'])
    expect(started('minimal', { nodes: { a: room('a', 9), b: room('b', 9) } })).toEqual(['x a', 'y a', 'z a'])
    expect(started('balanced', { nodes: { a: room('a', 4), b: room('b', 9) } })).toEqual(['x b', 'y b', 'z a'])
    // Colocated resources must fit on one node together.
    const constraints = '<rsc_colocation id="c" rsc="y" with-rsc="x" score="INFINITY"/>'
    expect(started('utilization', { constraints, nodes: { a: room('a', 4), b: room('b', 5) } })).toEqual([
      'x b',
      'y b',
      'z a',
    ])
  })

  test('lets a resource override its template', () => {
    const role = (id: string, value: string) =>
      `<meta_attributes id="${id}"><nvpair id="${id}-r" name="target-role" value="${value}"/></meta_attributes>`
    const template = `<template id="t" class="ocf" provider="pacemaker" type="Dummy">${role('m', 'Stopped')}</template>`
    const resources = `${template}<primitive id="x" template="t"/><primitive id="y" template="t">${role('n', 'Started')}</primitive>`
    expect(changes({ resources })).toEqual(['Start y a'])
  })

  test('moves what runs on a node in standby', () => {
    const standby = `<transient_attributes id="b"><instance_attributes id="i">
<nvpair id="s" name="standby" value="on"/></instance_attributes></transient_attributes>`
    expect(changes({ resources: dummy('x'), states: { b: runs('x') + standby } })).toEqual(['Move x b a'])
  })

  test('recovers what failed, and not where it failed too often', () => {
    const failure = `<lrm_rsc_op id="x_monitor_10000" operation="monitor" call-id="6" rc-code="7" op-status="0"
 interval="10000" transition-key="1:2:0:x"/>`
    const often = `<transient_attributes id="a"><instance_attributes id="i">
<nvpair id="f" name="fail-count-x#monitor_10000" value="3"/></instance_attributes></transient_attributes>`
    const operations = '<operations><op id="m" name="monitor" interval="10s"/></operations>'
    const most = '<meta_attributes id="t"><nvpair id="n" name="migration-threshold" value="3"/></meta_attributes>'
    const resources = dummy('x', most + operations)
    expect(changes({ resources, states: { a: runs('x', failure) } })).toEqual(['Recover x a a'])
    expect(changes({ resources, states: { a: runs('x', failure) + often } })).toEqual(['Recover x a b'])
  })

  test('fences a lost node before anything else starts', () => {
    const device = '<primitive id="f" class="stonith" type="fence_dummy"/>'
    const decision = decided({
      resources: device + dummy('x'),
      options: { 'stonith-enabled': 'true' },
      lost: ['b'],
      states: { b: runs('x') },
    })
    expect(actionsOf(decision).map(one => `${one.key} ${one.node?.name ?? ''}`)).toContain('stonith-b-reboot b')
    expect(graphText(decision)).toMatch(/operation_key="x_start_0" on_node="a".*?<inputs>.*?stonith-b-reboot/s)
  })

  test('stops what needs a ticket that is not granted', () => {
    const constraints = '<rsc_ticket id="t" rsc="x" ticket="site" loss-policy="stop"/>'
    expect(changes({ resources: dummy('x'), constraints, states: { a: runs('x') } })).toEqual(['Stop x a'])
  })

  test('promotes the instance with the highest promotion score', () => {
    const promotable = '<meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>'
    const wish = `<transient_attributes id="b"><instance_attributes id="i">
<nvpair id="w" name="master-x" value="9"/></instance_attributes></transient_attributes>`
    const parts = { resources: `<clone id="c">${promotable}${dummy('x')}</clone>`, states: { b: wish } }
    expect(changes(parts)).toContain('Start x:0 Promoted b')
  })
})
