import type { Host } from '../../lab/hosts/host.ts'
import { type Configuration, monitor, primitive } from '../services/cib.ts'
import { type Compared, compared, type Scenario } from '../services/scenario.ts'
import { withTools } from './replicated.ts'

/** Pacemaker's Dummy can migrate and reload, and writes each call to a file. Both stacks must call it alike. */
export function migrationAndReload(): Compared {
  return compared<string>(scenarioOf, (ours, theirs) => ({
    looks: theirs.size,
    summary: `the calls of ${theirs.size} steps of migration and reload`,
    differences: [...theirs].flatMap(([step, calls]) =>
      ours.get(step) === calls ? [] : [`${step}: ${ours.get(step)}; Pacemaker: ${calls}`],
    ),
  }))
}

function configuration(node: number, changed: Readonly<Record<string, string>>): Configuration {
  const parameters = { state: '/run/witness/vm', envfile: '/var/log/dummy', fake: 'old', ...changed }
  return {
    resources: [primitive('vm', 'ocf:pacemaker:Dummy', parameters, [monitor], { 'allow-migrate': true })],
    constraints: [`<rsc_location id="place" rsc="vm" node="op${node}" score="1000"/>`],
    options: { 'dc-deadtime': '5s' },
  }
}

function scenarioOf(record: Map<string, string>): Scenario {
  return {
    name: 'migration',
    nodes: [3],
    async run(c) {
      const read = new Map<Host, number>()
      async function step(name: string, next: Configuration, last: string): Promise<void> {
        const since = (): string => c.hosts.flatMap(host => callsOn(host).slice(read.get(host))).join(', ')
        await c.replace(next)
        await c.until(`${last} is called for the ${name}`, () => since().includes(last))
        await c.idle()
        record.set(name, since())
        c.lab.log(`${name}: ${since()}`)
        for (const host of c.hosts) read.set(host, callsOn(host).length)
      }
      await c.up({ ...configuration(1, {}), resources: [], constraints: [] })
      await step('start', configuration(1, {}), 'op1 start')
      await step('migration', configuration(2, {}), 'op2 migrate_from')
      await step('reload', configuration(2, { fake: 'new' }), 'op2 reload-agent')
      await step('restart', configuration(2, { fake: 'new', state: '/run/witness/other' }), 'op2 start')
      await c.active('other', c.host(2))
      // The operator says by a refresh that `extra` has been applied by hand, so the resource migrates instead of restarting.
      const byHand = { fake: 'new', state: '/run/witness/other', extra: 'applied' }
      const next = configuration(2, byHand)
      await c.replace({ ...next, options: { ...next.options, 'maintenance-mode': 'true' } })
      await c.idle()
      await withTools(c, c.first, 'crm_resource --refresh -r vm && crm_resource --wait')
      await c.idle()
      await c.replace(next)
      await c.idle()
      await step('refresh', configuration(3, byHand), 'op3 migrate_from')
      return { fenced: [] }
    },
  }
}

/** `op1 migrate_to op1 op2 old`, without monitors. */
function callsOn(host: Host): readonly string[] {
  const entries = host
    .log('dummy')
    .split(/^### (?=\S+ @)/m)
    .slice(1)
  return entries.flatMap(entry => {
    const action = entry.slice(0, entry.indexOf(' '))
    const values =
      entry.match(/(?<=^OCF_RESKEY_(?:CRM_meta_migrate_source|CRM_meta_migrate_target|fake|state)=).*/gm) ?? []
    return action === 'monitor' || action === 'meta-data' ? [] : [[host.name, action, ...values].join(' ')]
  })
}
