import { existsSync } from 'node:fs'
import { setOptions } from '../../lab/hosts/installed.ts'
import { type Configuration, clone, monitor, primitive, roleMonitors, web, witness } from '../services/cib.ts'
import { type Compared, compared, type Scenario } from '../services/scenario.ts'
import { get } from './expectations.ts'

const program = process.env.MUSTER_EXPORTER ?? '/usr/bin/ha_cluster_exporter'

const witnessWith = (id: string, meta: Parameters<typeof primitive>[4]): string =>
  primitive(id, 'ocf:lab:Witness', {}, [monitor], meta)

const configuration: Configuration = {
  resources: [
    ...web(3).resources,
    clone('db-clone', witness('db', roleMonitors), { promotable: true }),
    witnessWith('flaky', { 'migration-threshold': 3 }),
    witnessWith('broken', {}),
    witnessWith('off', { 'target-role': 'Stopped' }),
    primitive('stuck', 'ocf:lab:Witness', {}, [{ ...monitor, 'on-fail': 'block' }]),
  ],
  prefers: { site: 3, flaky: 1, broken: 1, stuck: 1, power: 1 },
  constraints: ['<rsc_location id="never" rsc="site" role="Started" node="op1" score="-INFINITY"/>'],
  attributes: { 2: { standby: 'on' }, 3: { 'master-db': 10, rack: 'b' } },
}

function scenarioOf(samples: Map<string, string>): Scenario {
  return {
    name: 'exporter',
    clones: ['db'],
    async run(c) {
      c.expect(`${program} exists (Debian's prometheus-hacluster-exporter)`, existsSync(program))
      setOptions(c.first, '--metrics 9664 --corosync-ipc --cib /etc/muster/cib.xml')
      c.inject('broken-start-op1', 'exit 1')
      await c.up(configuration)
      await c.active('db.promoted', c.last)
      await c.active('broken', c.last)
      await c.first.shell('rm /run/witness/flaky /run/witness/stuck')
      await c.reports(c.first, 'three failures', ({ failed }) => failed.length === 3)
      await c.active('flaky', c.first)
      await c.idle()
      const tools = ['--crm-mon-path', `${c.stack.tools}/crm_mon`, '--cibadmin-path', `${c.stack.tools}/cibadmin`]
      await c.first.daemon('exporter', program, '--web.listen-address', '127.0.0.1:9665', ...tools)
      const scrape = async (port: number): Promise<string> => {
        const read = (): Promise<string> => get(c.first, '/metrics', port)
        await c.until(`metrics are served at ${port}`, async () => (await read()).includes('pacemaker_resources'))
        return read()
      }
      const exported = await scrape(9665)
      const own = c.stack.kind === 'pacemaker' ? exported : await scrape(9664)
      c.lab.write('metrics.txt', own)
      c.lab.write('exported.txt', exported)
      for (const collector of ['pacemaker', 'corosync'])
        c.expect(`the ${collector} collector succeeds`, exported.includes(`scrape_success{collector="${collector}"} 1`))
      for (const [source, text] of Object.entries({ own, exported }))
        for (const [, name, labels = '', value = ''] of text.matchAll(
          /^(ha_cluster_pacemaker_\w+)(?:{(.*)})? (\S+)$/gm,
        ))
          samples.set(
            `${source} ${name}{${labels.split(',').sort().join(',')}}`,
            String(Number(value.replace('Inf', 'Infinity'))),
          )
      return { fenced: [] }
    },
  }
}

/** Which node is the DC, and the time of the last change, vary between runs. The last is newer than Debian's exporter. */
const varying = /status="dc"|config_last_change|maintenance_mode_enabled/

/** The same cluster and failures: Muster's own samples, and those of ha_cluster_exporter on Muster, against the exporter's on Pacemaker. */
export const exporter: Compared = compared(scenarioOf, (ours, theirs) => {
  const names = [...new Set([...ours.keys(), ...theirs.keys()])].filter(name => !varying.test(name))
  const differences = names
    .filter(name => ours.get(name) !== theirs.get(name))
    .map(name => `${name}: ${ours.get(name) ?? 'absent'}; the exporter has ${theirs.get(name) ?? 'none'}`)
  return { differences, looks: names.length, summary: `${names.length} samples` }
})
