import { expect, test } from 'vitest'
import { type Random, random } from '../../core/random.ts'
import { factsOf } from './cib.ts'
import { request } from './hosts/system.ts'
import { runSchedule } from './run.ts'
import type { Fault } from './schedule.ts'
import { shippedSpec } from './spec.ts'
import { pair } from './testing/pair.ts'
import type { Machine, World } from './world.ts'

const spec = await shippedSpec()
const huge = ['2147483648', '9'.repeat(20), '9'.repeat(400)]
const extremes = ['0', '-1', '-1h', ...huge, ...huge.map(one => `-${one}`)]
/** The first seeds give all options values of one kind. */
const uniform = [['-1h'], ['0'], huge]
const properties =
  'shutdown-escalation stonith-timeout satellite-grace priority-fencing-delay cluster-recheck-interval shutdown-lock-limit node-pending-timeout node-health-base'
const meta = 'failure-timeout migration-threshold priority resource-stickiness'
const device = 'pcmk_on_timeout pcmk_reboot_timeout pcmk_reboot_retries pcmk_delay_base pcmk_delay_max'

function cibWith(r: Random, values: readonly string[], cib: string): string {
  const pairs = (names: string): string =>
    names
      .split(' ')
      .map(name => `<nvpair id="${name}" name="${name}" value="${r.pick(values)}"/>`)
      .join('')
  const unfences = '<meta_attributes id="u"><nvpair id="v" name="provides" value="unfencing"/></meta_attributes>'
  const operation = ['interval', 'timeout', 'start-delay'].map(name => `${name}="${r.pick(values)}"`).join(' ')
  return cib
    .replace('</cluster_property_set>', `${pairs(properties)}$&`)
    .replace('</instance_attributes>', `${pairs(device)}$&${unfences}`)
    .replace(
      '<operations>',
      `<meta_attributes id="x">${pairs(meta)}</meta_attributes>$&<op id="y" name="monitor" ${operation}/>`,
    )
}

function commandsWith(r: Random): string[] {
  return [
    `attrd_updater -n master-z:${r.pick(huge)} -U ${r.pick(extremes)}`,
    `attrd_updater -n damped -U 1 --delay=${r.pick(extremes)}`,
    `crm_attribute -N a1 -n master-z:${r.pick(huge)} --update=${r.pick(extremes)}`,
    `crm_attribute -N a1 -n fail-count-z:${r.pick(huge)}#monitor_${r.pick(huge)} --update=1`,
    `crm_resource --cleanup -r web --operation=monitor --interval=${r.pick(extremes)}`,
  ]
}

const faults: Fault[] = [
  { at: 9000, kind: 'resource-dies', subject: 'address', on: ['a1', 'a2'], ms: 0 },
  { at: 15_000, kind: 'sigterm', unit: 'node', on: ['a2'], ms: 3000 },
  { at: 22_000, kind: 'kill', unit: 'node', on: ['a2'] },
]

test.each([1, 2, 3, 4, 5])(
  'no number of a CIB or a tool ends a daemon or a plan, or loses a request (seed %i)',
  async seed => {
    const r = random(seed)
    const sites = pair().sites.map(site => ({ ...site, cib: cibWith(r, uniform[seed - 1] ?? extremes, site.cib) }))
    const unanswered = new Set(commandsWith(r))
    function observe(world: World): void {
      world.clock.at(6000, async () => {
        for (const command of unanswered) {
          const [tool, ...args] = command.split(' ')
          await request(world, world.machines[0] as Machine, 'node', { do: 'tool', tool, args })
          unanswered.delete(command)
        }
      })
      // With such timeouts and delays, the cluster need not recover.
      world.clock.at(32_000, () => (world.violation ??= { property: 'nothing', at: 0, text: '' }))
    }
    const trial = { spec, setup: { ...pair(), sites }, facts: sites.map(factsOf), seed, observe }
    expect((await runSchedule(trial, faults)).violation).toMatchObject({ property: 'nothing', text: '' })
    expect([...unanswered]).toEqual([])
  },
)
