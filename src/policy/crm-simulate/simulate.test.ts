import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { printXml } from '../../formats/cib/print-xml.ts'
import { type Element, readXml } from '../../formats/cib/xml.ts'
import { cold, monitored, now, pairs, played, running } from '../testing/simulated.ts'
import { dummy } from '../testing/small-cib.ts'
import { readOperationSpec } from './operation-spec.ts'
import { type Request, reportOf, simulationText } from './simulate.ts'

const inside =
  monitored +
  pairs('instance_attributes', { state: 'A &amp; B' }) +
  pairs('meta_attributes', { 'migration-threshold': '2' })
const group = { resources: `<group id="g">${dummy('x', inside)}${dummy('y')}</group>` }
const squeezed = (text: string) => text.replace(/(?<=\S)[ \t]+/g, ' ')
const report = (root: Element, request: Request) => squeezed(reportOf(played(root, request), request))

describe('a simulation', () => {
  test('prints the four sections of crm_simulate', () => {
    const status = (state: string) =>
      `  * Node List:\n    * Online: [ a b ]\n\n  * Full List of Resources:\n    * x (ocf:pacemaker:Dummy): ${state}\n`
    expect(squeezed(simulationText(cold({ resources: dummy('x', monitored) }), now))).toBe(`Current cluster status:
${status('Stopped')}
Transition Summary:
  * Start x ( a )

Executing Cluster Transition:
  * Resource action: x monitor on b
  * Resource action: x monitor on a
  * Resource action: x start on a
  * Resource action: x monitor=10000 on a

Revised Cluster Status:
${status('Started a')}`)
  })

  test('leaves a CIB that, written and read again, has nothing to do', () => {
    expect(played(readXml(printXml(running(group)), 'saved').root as Element).outcome.lines).toEqual([])
  })

  test('fences a node that fails, and does not change the CIB that it is given', () => {
    const resources = `<clone id="c">${dummy('x')}</clone><primitive id="f" class="stonith" type="fence_xvm"/>`
    const root = running({ resources, options: { 'stonith-enabled': 'true' } })
    const before = printXml(root)
    expect(report(root, { nodeFail: ['b'] })).toMatch(
      /Fencing b \(reboot\).*OFFLINE: \[ b \].*Started: \[ a \].*Stopped: \[ b \]/s,
    )
    expect(report(root, { nodeDown: ['b'] })).not.toContain('Fencing')
    expect(report(root, { nodeUp: ['c'] })).toContain('Started: [ a b c ]')
    expect(printXml(root)).toBe(before)
  })

  test('counts injected failures up to the threshold', () => {
    const request = { opInject: ['x_monitor_10000@a=7'] }
    const root = running(group)
    expect(report(root, request)).toContain('Recover x ( a )\n  * Restart y ( a ) due to required x start')
    expect(report(played(root, request).outcome.root, request)).toContain('Recover x ( a -> b )')
  })

  test('ends a transition at an action that fails', () => {
    const { outcome } = played(cold(group), { opFail: ['x_start_0@a=1', 'y_start_0@a=1'] })
    expect(outcome).toMatchObject({ unmet: ['y_start_0@a=1'], stuck: 0 })
    expect(report(outcome.root, {})).toMatch(/FAILED a.*Recover x \( a -> b \)/s)
  })

  test('follows tickets and quorum', () => {
    const root = cold({ resources: dummy('x'), constraints: '<rsc_ticket id="n" rsc="x" ticket="t"/>' })
    const granted = played(root, { ticketGrant: ['t'] }).outcome.root
    for (const request of [{ ticketRevoke: ['t'] }, { ticketStandby: ['t'] }, { quorum: 'false' }])
      expect(report(granted, request)).toContain('Stop x ( a )')
    expect(report(granted, { ticketStandby: ['t'], ticketActivate: ['t'] })).not.toContain('Stop x')
  })

  test('takes the time that is set over that of the CIB', () => {
    const root = { ...cold(group), attributes: { 'execution-date': '60' } }
    expect(report(root, {})).toMatch(/^Using the original execution date of: 1970-01-01 00:01:00Z/)
    expect(played(root, { setDatetime: '1970-01-02T00:00Z' }).decision.input.cib.now).toBe(86_400)
  })

  test.each([
    [{ nodeFail: ['z'] }, 'there is no node z'],
    [{ opInject: ['g_start_0@a=1'] }, 'there is no primitive g'],
    [{ opFail: ['x_start@a=1'] }, 'is not RESOURCE_'],
    [{ quorum: 'maybe' }, 'true or false'],
  ])('refuses %j', (request, message) => {
    expect(() => played(cold(group), request)).toThrow(message)
  })
})

test('an operation is read as it was written, whatever underscores its names have', async () => {
  const name = fc.stringMatching(/^[a-z][a-z0-9_.:-]{0,12}$/)
  const operation = fc.constantFrom('monitor', 'stop', 'migrate_to', 'migrate_from', 'reload-agent')
  await fc.assert(
    fc.property(fc.record({ resource: name, operation, interval: fc.nat(), node: name, code: fc.nat(255) }), one => {
      expect(readOperationSpec(`${one.resource}_${one.operation}_${one.interval}@${one.node}=${one.code}`)).toEqual(one)
    }),
  )
})
