import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { primitive } from './cib.ts'
import { names } from './nodes.ts'
import type { Scenario } from './scenarios.ts'

/** A cluster with a dynamic nodelist, a group, alerts, unfencing and fencing levels, of which the first cannot work. */
export function growingCluster(folder: string): { readonly cib: string; readonly scenarios: readonly Scenario[] } {
  const file = (name: string) => path.join(folder, `growing-${name}`)
  const lines = (name: string) => (existsSync(file(name)) ? readFileSync(file(name), 'utf8').trim().split('\n') : [])
  const alerted = (line: string) => lines('alerts').includes(line)
  const script = 'echo $CRM_alert_kind $CRM_alert_node $CRM_alert_rsc $CRM_alert_desc >> "$CRM_alert_recipient"'
  writeFileSync(file('alert'), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  // The alert agent runs as hacluster.
  chmodSync(folder, 0o755)
  writeFileSync(file('alerts'), '')
  chmodSync(file('alerts'), 0o666)
  const scenarios: readonly Scenario[] = [
    {
      name: 'a restart succeeds and the next one fails: the dependent is told of both',
      needs: [],
      play: async (nodes, expect) => {
        const told = ['alpha front local 4', 'alpha front local 3', 'alpha front elsewhere 0']
        await expect('the group runs', now => now.settled && now.of('front').on[0] === 'alpha')
        await expect('alpha has unfenced itself', () => nodes.logged(/node 1: alpha is unfenced/))
        rmSync(path.join(file('trials'), 'alpha.base'))
        await expect('it runs again', now => lines('stops').length === 1 && now.settled)
        // Trial stops without failing where it does not run.
        rmSync(path.join(file('trials'), 'alpha.base'))
        writeFileSync(file('broken-alpha'), '')
        await expect(told.join(', '), now => now.settled && lines('stops').join() === told.join())
        await expect('an alert tells of the failure', () => alerted('resource alpha base not running'))
      },
    },
    {
      name: 'a node is listed and joins, is delisted and dies: it is fenced by levels, and then forgotten',
      needs: [],
      play: async (nodes, expect) => {
        await nodes.relist([...names, 'delta'])
        await expect('it is not in the CIB yet', now => now.settled && now.is('delta') === undefined)
        await nodes.node('delta').start()
        await expect('it runs a resource', now => now.settled && now.of('roamer').on[0] === 'delta')
        await nodes.relist(names)
        await expect('it stays while it is online', now => now.notes.some(one => one.includes('still online')))
        await nodes.node('delta').kill()
        await expect(
          'it is removed',
          now => now.settled && now.is('delta') === undefined && now.of('roamer').on.length === 1,
        )
        const calls = () =>
          nodes.log.flatMap(line => /node 1: (\w+) of delta by (\w+)/.exec(line)?.slice(1).join(' ') ?? [])
        const wanted = 'reboot board,off power,off disk,on power'
        await expect(wanted, () => calls().join() === wanted)
        await expect(
          'alerts tell of it',
          () => alerted('node delta lost') && alerted('fencing delta Operation reboot of delta by alpha: OK'),
        )
      },
    },
  ]
  return { cib: cibIn(file), scenarios }
}

function cibIn(file: (name: string) => string): string {
  const state = `${file('trials')}/`
  const trial = { agent: 'ocf:muster:Trial', parameters: { state } }
  const agent = 'stonith:fence_muster'
  const on = (node: string) => ({ fail: file(`broken-${node}`) })
  const base = primitive({ id: 'base', ...trial, on, monitor: 500, meta: { 'migration-threshold': '5' } })
  return `<cib validate-with="pacemaker-3.9"><configuration>
  <crm_config/>
  <nodes><node id="1" uname="alpha"/></nodes>
  <resources>
    ${primitive({ id: 'power', agent })}
    ${primitive({ id: 'disk', agent, meta: { provides: 'unfencing' } })}
    ${primitive({ id: 'board', agent, parameters: { pidfile: file('missing'), pcmk_host_check: 'none', pcmk_reboot_retries: '1' } })}
    <group id="shop">${base}${primitive({ id: 'front', ...trial, parameters: { state, stops: file('stops') } })}</group>
    ${primitive({ id: 'roamer', ...trial })}
  </resources>
  <constraints>
    <rsc_location id="shop-likes" rsc="shop" node="alpha" score="50"/>
    <rsc_location id="roamer-likes" rsc="roamer" node="delta" score="50"/>
  </constraints>
  <fencing-topology>
    <fencing-level id="second" index="2" target-pattern="." devices="power,disk"/>
    <fencing-level id="first" index="1" target-pattern="." devices="board"/>
  </fencing-topology>
  <alerts><alert id="file" path="${file('alert')}"><recipient id="log" value="${file('alerts')}"/></alert></alerts>
</configuration></cib>`
}
