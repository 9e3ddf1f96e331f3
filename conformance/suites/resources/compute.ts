import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { cibOf, primitive } from './cib.ts'
import { names } from './nodes.ts'
import { type Session, same } from './operator-session.ts'
import type { Scenario } from './scenarios.ts'
import { password } from './secrets.ts'

/**
 * A compute node: a cloned group in which `nova` depends on `network`. The agent of `nova` has to learn when its stop is final, and an
 * alert agent hears of each event. The scenarios are the same for ring nodes and satellites.
 */
export function computeCluster(
  home: string,
  { type }: Session,
): { readonly cib: string; readonly scenarios: readonly Scenario[] } {
  const at = (name: string): string => path.join(home, name)
  const linesOf = (name: string): string[] =>
    existsSync(at(name)) ? readFileSync(at(name), 'utf8').split('\n').slice(0, -1) : []
  const trial = { agent: 'ocf:muster:Trial', parameters: { state: `${at('trials')}/`, stops: at('stops') } }
  const network = primitive({ id: 'network', ...trial, meta: { 'migration-threshold': '3' }, monitor: 1_000 })
  const cib = cibOf({}, [{ id: 'power', agent: 'stonith:fence_muster', parameters: { password } }])
    .replace(
      '</resources>',
      `<clone id="compute-clone"><group id="compute">${network}${primitive({ id: 'nova', ...trial })}</group></clone></resources>`,
    )
    .replace('</configuration>', `<alerts><alert id="tell" path="${at('alert')}"/></alerts></configuration>`)
  const stopsOf = (node: string): string[] =>
    linesOf('stops').flatMap(line => (line.startsWith(`${node} nova `) ? line.slice(`${node} nova `.length) : []))
  const forget = (): void => {
    for (const name of ['stops', 'alerts']) writeFileSync(at(name), '')
  }
  const die = (node: string): void => rmSync(at(`trials/${node}.network`))
  const isLost = (line: string): boolean => /^node .*lost$/.test(line)

  const scenarios: Scenario[] = [
    {
      name: 'a service that keeps dying: its dependent hears the recoveries left, up to the final stop',
      needs: [],
      play: async (_, expect) => {
        await expect('all run', now => now.settled && now.of('nova').on.length === names.length)
        forget()
        for (const count of [1, 2, 3]) {
          die('alpha')
          await expect(`stop ${count}`, now => now.settled && stopsOf('alpha').length === count)
        }
        same('the stops', stopsOf('alpha'), ['local 2', 'local 1', 'none 0'])
        const failures = () => linesOf('alerts').filter(line => line === 'resource alpha network monitor not running')
        await expect('an alert for each failure', () => failures().length === 3)
        await expect(
          'and for the final stop',
          () => linesOf('alerts').filter(line => line === 'resource alpha nova stop ok').length === 3,
        )
      },
    },
    {
      name: 'a restart that is abandoned: the dependent gets a settling stop',
      needs: [],
      play: async (_, expect) => {
        await type(`resource set network fail=start@gamma --wait`, { code: 3 })
        await expect('it is settled', now => now.settled && stopsOf('gamma').length === 2)
        // The instances on the other nodes may or may not have started again by then.
        same(
          'the stops',
          stopsOf('gamma').map(one => one.replace('elsewhere', 'none')),
          ['local -', 'none 0'],
        )
      },
    },
    {
      name: 'a restart by command announces the start, and no node is reported as lost',
      needs: [],
      play: async () => {
        same('lost nodes', linesOf('alerts').filter(isLost), [])
        forget()
        await type('resource restart compute-clone')
        await type('resource restart compute-clone beta')
        same('the stops', stopsOf('beta'), ['local -', 'local -'])
      },
    },
    {
      name: 'a node that dies is reported as lost',
      needs: [],
      play: async (nodes, expect) => {
        await nodes.node('beta').kill()
        await expect('the alert', () => linesOf('alerts').includes('node beta lost'))
        await expect('it is fenced', now => now.settled && now.is('beta') === 'offline')
        same('lost nodes', [...new Set(linesOf('alerts').filter(isLost))], ['node beta lost'])
      },
    },
  ]
  return { cib, scenarios }
}

/** It may run as another user. */
export function writeAlertAgent(home: string): void {
  const file = path.join(home, 'alerts')
  writeFileSync(file, '')
  chmodSync(file, 0o666)
  const words = '$CRM_alert_kind $CRM_alert_node $CRM_alert_rsc $CRM_alert_task $CRM_alert_desc'
  writeFileSync(path.join(home, 'alert'), `#!/bin/sh\necho ${words} >>'${file}'\n`, { mode: 0o755 })
}
