import { expect, test } from 'vitest'
import { drawTrial } from './simulate.ts'
import { shippedSpec } from './spec.ts'
import { keptTrial } from './testing/kept-run.ts'
import { pair } from './testing/pair.ts'
import { mutant, play, withCibs } from './testing/play.ts'

const spec = await shippedSpec()

test('a site whose folder is damaged while it is cut off still gives up its ticket', async () => {
  const { property, log } = await play(keptTrial('site-without-cib', spec))
  expect(property).toBeUndefined()
  expect(log).toMatch(/a1: this node has no CIB.*a1: \[shop is no longer active.*b1: \[shop is active/s)
})

test('if it waited for a CIB, its service would outlive the lease', async () => {
  const waits = await mutant('Inheritance', 'if hasPeers { arm cibSearch } else { beginStops() }', '')
  expect((await play(keptTrial('site-without-cib', waits))).property).toBe('stopsWithoutTicket')
})

const service = id => `<primitive id="${id}" class="ocf" provider="test" type="Service"/>`

/** Three nodes. On a1, `front` follows `shop`, which needs the ticket. Then the state file of a1 is damaged. */
function damaged(given, loss, more = []) {
  const constraints = `<rsc_ticket id="t" rsc="shop" ticket="shop" loss-policy="${loss}"/>
    <rsc_order id="o1" first="shop" then="front"/>
    ${['shop', 'front', 'address'].map(id => `<rsc_location id="at-${id}" rsc="${id}" node="a1" score="100"/>`).join('')}`
  const trial = withCibs(drawTrial({ spec: given, setup: pair({ size: 3, fencing: false }) }, 1), cib =>
    cib
      .replace('</resources>', `${service('shop')}${service('front')}$&`)
      .replace('</constraints>', `${constraints}$&`),
  )
  return play(trial, [
    { at: 5000, kind: 'grant', on: ['a2'], subject: 'shop', ms: 0 },
    { at: 20_000, kind: 'state-torn', on: ['a1'], unit: 'node', ms: 300 },
    ...more,
  ])
}
const alone = [{ at: 20_000, kind: 'partition', on: ['a1'], ms: 20_000 }]
const untilHealed = log => log.slice(0, log.indexOf('end of partition'))

test('a node without a CIB and without quorum stops the resources of a ticket in their order, and no others', async () => {
  const log = untilHealed((await damaged(spec, 'stop', alone)).log)
  expect(log).toMatch(/so it stops front, shop.*a1: stop of front done.*a1: \[shop is no longer active/s)
  expect(log).not.toContain('a1: stop of address')
})

test('it leaves a resource with loss-policy=freeze alone', async () => {
  expect((await damaged(spec, 'freeze', alone)).log).not.toContain('so it stops')
})

test('it stops nothing if it finds members with the CIB and the grant', async () => {
  const { property, log } = await damaged(spec, 'stop')
  expect(property).toBeUndefined()
  expect(log).not.toContain('a1: stop of shop')
})

test('it would do so if it acted in its first ring', async () => {
  const hasty = await mutant('Inheritance', 'if hasPeers { arm cibSearch } else { beginStops() }', 'beginStops()')
  expect((await damaged(hasty, 'stop')).log).toContain('so it stops')
})
