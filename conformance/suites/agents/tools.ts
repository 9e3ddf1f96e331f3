import path from 'node:path'
import { printXml } from '../../../src/formats/cib/print-xml.ts'
import { type Element, readXml } from '../../../src/formats/cib/xml.ts'
import { command } from '../../lab/command.ts'
import { chosenRelease } from '../../lab/hosts/release.ts'
import { type Configuration, clone, group, monitor, primitive, roleMonitors, witness } from '../services/cib.ts'
import type { Cluster } from '../services/cluster.ts'
import { type Compared, compared, type Scenario } from '../services/scenario.ts'
import { withTools } from './replicated.ts'
import { changedIn3, newerCalls, operatorCalls, statusCalls, toolCalls, withoutStyleOf3 } from './tool-calls.ts'

const configuration: Configuration = {
  resources: [
    primitive('single', 'ocf:lab:Witness', { label: 'Old' }, [{ ...monitor, depth: 10 }]),
    group('both', witness('lower'), primitive('upper', 'ocf:lab:Witness', {}, [], { 'target-role': 'Stopped' })),
    clone('state-clone', primitive('state', 'ocf:pacemaker:Stateful', {}, roleMonitors), {
      promotable: true,
      notify: true,
    }),
  ],
  options: { 'dc-deadtime': '5s' },
  attributes: { 2: { standby: 'on' }, 3: { standby: 'on' } },
}

/** The same calls on both stacks must give the same standard output and exit code. The text of error messages may differ. */
export function tools(): Compared {
  return compared<string>(scenarioOf, (ours, theirs) => ({
    looks: theirs.size,
    summary: `${theirs.size} tool calls`,
    differences: [...theirs].flatMap(([call, expected]) => differencesIn(call, ours.get(call) ?? '', expected)),
  }))
}

function differencesIn(call: string, ...outputs: readonly [ours: string, theirs: string]): string[] {
  if (chosenRelease === 13 && changedIn3.some(part => call.includes(part))) return []
  const [ours = '', theirs = ''] = chosenRelease === 13 ? outputs.map(withoutStyleOf3) : outputs
  return ours === theirs ? [] : [`${call}: ${difference(ours, theirs)}`]
}

function scenarioOf(record: Map<string, string>): Scenario {
  return {
    name: 'tool_calls',
    nodes: [3],
    async run(c) {
      await c.up(configuration)
      c.inject(
        'single-monitor-op1',
        '[ -e /run/failed ] || { : >/run/failed; echo "ocf-exit-reason:the disk is gone" >&2; exit 1; }',
      )
      await c.reports(c.first, 'the failure', ({ failed }) => failed.includes('single'))
      await c.powerOff(c.last)
      await c.fenced(c.last)
      await c.idle()
      // As in an agent. Without it, `attrd_updater -Q` of Pacemaker 2.1.5 lists all nodes, against its manual.
      const environment = 'export OCF_RESKEY_CRM_meta_on_node=op1'
      async function recordAll(calls: readonly string[]): Promise<void> {
        for (const call of calls) {
          const script = `${environment}; { ${call}; } 2>/run/errors; echo "exit $?"; [ ! -s /run/errors ] || echo message`
          const output = await withTools(c, c.first, script)
          record.set(`${record.size + 1}. ${call}`, output.replace(/\w{3} \w{3} [ \d]\d [\d:]{8} \d{4}/g, 'TIME'))
        }
      }
      await recordAll(toolCalls)
      await c.idle()
      for (const call of statusCalls) record.set(call, comparable(await withTools(c, c.first, `${call} 2>/dev/null`)))
      if (c.stack.kind === 'muster') await readByPacemaker(c)
      await recordAll(operatorCalls)
      if (chosenRelease === 13) await recordAll(newerCalls)
      return { fenced: [c.last] }
    },
  }
}

/** Pacemaker's own schema and tools, outside the hosts, check the XML of Muster. */
async function readByPacemaker(c: Cluster): Promise<void> {
  const status = await withTools(
    c,
    c.first,
    'cd /run/lab; cibadmin -Q >live.xml; crm_mon --output-as=xml | tee mon.xml',
  )
  const [cib, mon] = [path.join(c.lab.folder, 'live.xml'), path.join(c.lab.folder, 'mon.xml')]
  const valid = await command(['xmllint', '--noout', '--relaxng', '/usr/share/pacemaker/api/api-result.rng', mon])
  c.expect(`the XML of crm_mon is valid: ${valid.output}`, valid.ok)
  const { output } = await command(['env', `CIB_file=${cib}`, 'crm_mon', '--output-as=xml'])
  const [ours, theirs] = [comparable(status), comparable(output)]
  c.expect(`Pacemaker reads the status section as Muster does: ${difference(ours, theirs)}`, ours === theirs)
  c.expect('Pacemaker finds the failure', /fail-count="1".*<failure op_key="single_monitor_5000"/s.test(output))
  const plan = await command(['crm_simulate', '--run', '--xml-file', cib])
  c.expect(`Pacemaker has nothing left to do: ${plan.output}`, plan.ok && plan.output.endsWith('Transition Summary:'))
}

/** Optional parts of the schema that Muster leaves out, times and call ids, and what depends on the election of a DC. */
const ignored: ReadonlySet<string> = new Set([
  ...['pacemakerd', 'stack', 'last_update', 'last_change', 'node_history', 'failures', 'fence_history'],
  ...['health', 'feature_set', 'current_dc', 'is_dc'],
])

function comparable(xml: string): string {
  const reduced = (element: Element): Element => ({
    ...element,
    attributes: Object.fromEntries(Object.entries(element.attributes).filter(([name]) => !ignored.has(name))),
    children: element.children.filter(one => !ignored.has(one.name)).map(reduced),
  })
  const { root } = readXml(xml, 'crm_mon')
  if (!root) throw new Error(`expected XML from crm_mon: ${xml.slice(0, 300)}`)
  return printXml(reduced(root))
}

function difference(ours: string, theirs: string): string {
  const [left, right] = [`${ours}\n`.split('\n'), `${theirs}\n`.split('\n')]
  const at = left.findIndex((line, i) => line !== right[i])
  return `${JSON.stringify(left[at])}; Pacemaker: ${JSON.stringify(right[at])}`
}
