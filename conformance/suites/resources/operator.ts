import { rmSync, statSync } from 'node:fs'
import { stateFile } from './operator-cib.ts'
import { check, type Session, same } from './operator-session.ts'
import type { Scenario } from './scenarios.ts'

/** The operator's daily commands. Each scenario leaves the cluster as it found it. */
export function commandScenarios(
  folder: string,
  { type, begin, where, promoted, journal }: Session,
  onSatellites: boolean,
): readonly Scenario[] {
  const site = () => [where('address'), where('web')]
  const startOf = (resource: string, node: string) => statSync(stateFile(folder, resource, node)).mtimeMs
  return [
    {
      name: 'a group is moved and banned, as the dry run said',
      needs: [],
      play: async (_, expect) => {
        await expect(
          'all run',
          now => now.settled && now.of('web').on.length > 0 && now.of('db').promoted !== undefined,
        )
        const move = [/Move +address +alpha -> beta/, /Move +web +alpha -> beta/]
        await type('resource move site beta --dry-run', { prints: move })
        same('after the dry run', site(), [['alpha'], ['alpha']])
        await type('resource move site beta --wait', { on: 'gamma', prints: move })
        same('after the move', site(), [['beta'], ['beta']])
        await type('resource ban site gamma')
        await type('resource ban site alpha --dry-run', {
          prints: [/No resource would/, /no longer survive.*\n.*beta is lost: address and web stay down/],
        })
        await type('resource move web gamma --wait', {
          code: 3,
          prints: [/not achieved: web is active on beta/],
        })
        await type('policy --why address', { prints: [/cli-ban-site-on-gamma/] })
        await type('check --live', { code: 1, prints: [/cli-ban-site-on-gamma/] })
        await type('resource clear site')
        await type('resource ban site --wait')
        same('after the ban', site(), [['alpha'], ['alpha']])
        await type('resource clear site')
      },
    },
    {
      name: 'the promoted role is moved by command, and by an attribute',
      needs: [],
      play: async () => {
        const first = promoted()[0]
        const other = first === 'beta' ? 'gamma' : 'beta'
        await type(`resource move db-clone ${other} --promoted --wait`)
        same('promoted', promoted(), [other])
        await type('resource clear db-clone')
        await type(`node attribute ${first} master-db=100 ${onSatellites ? '' : '--transient '}--wait`)
        same('promoted', [promoted(), where('db').length], [[first], 3])
      },
    },
    {
      name: 'a failure shows with its reason, is left alone in maintenance, and is cleaned up with its group',
      needs: [],
      play: async (_, expect) => {
        rmSync(stateFile(folder, 'web', 'alpha'))
        await expect(
          'web is recovered',
          now => now.settled && now.of('web').failures.length > 0 && !now.of('web').failedOn,
        )
        await type('maintenance on --resource site --wait')
        await type('resource disable site --wait', { code: 3, prints: [/web is active on alpha, and unmanaged/] })
        await type('resource status', {
          on: 'beta',
          prints: [
            /Resource Group: site:\n.*address.*Started alpha \(disabled, maintenance\)/,
            /db .*Promoted \w+, Unpromoted \[ \w+ \w+ \]/,
            /Node Attributes:\n.*alpha: master-db=/,
            /web: monitor .* on alpha .*\(interval 1s, fail count 1\): No process state file found/,
          ],
        })
        same('in maintenance', site(), [['alpha'], ['alpha']])
        await type('maintenance off --resource site --wait')
        same('disabled', site(), [[], []])
        await type('resource cleanup site')
        await type('resource enable site --wait')
        same('enabled', site(), [['alpha'], ['alpha']])
        await expect('no failure is left', now => now.resources.every(one => one.failures.length === 0))
      },
    },
    {
      name: 'a restart and a new parameter stop and start a resource, also if the command is interrupted',
      needs: [],
      play: async (_, expect) => {
        const before = [startOf('address', 'alpha'), startOf('web', 'alpha')]
        await type('resource restart address')
        same(
          'restarted',
          [startOf('address', 'alpha'), startOf('web', 'alpha')].map((at, i) => at > (before[i] ?? 0)),
          [true, true],
        )
        const known = journal().length
        await type('resource set slow delay=2s --wait')
        const command = begin('resource restart slow', 'beta')
        await expect('slow is being stopped', now => now.of('slow').doing.includes('stop on gamma'))
        command.signal('SIGINT')
        check(
          'the interrupted restart',
          { ...(await command.ended), code: 0 },
          { prints: [/the node completes the restart of slow/] },
        )
        await expect('slow runs again', now => now.settled && journal().length === known + 4)
        same('slow', journal().slice(known), ['gamma stop', 'gamma start', 'gamma stop', 'gamma start'])
      },
    },
    {
      name: 'a node dies during its restart of a resource and cannot be fenced: the status says what to do',
      needs: [],
      play: async (nodes, expect) => {
        await type('resource disable power --wait')
        // No command runs on a satellite, so none dies with it.
        const command = onSatellites ? undefined : begin('resource restart slow', 'beta')
        if (command) await expect('slow is being stopped', now => now.of('slow').doing.includes('stop on gamma'))
        await nodes.node('beta').kill()
        rmSync(stateFile(folder, 'db', 'beta'))
        if (command)
          check('the restart', await command.ended, {
            code: 4,
            prints: [/slow may stay stopped.*resource enable slow/],
          })
        await expect('fencing fails', now => now.notes.some(one => one.includes('muster fence confirm beta')))
        await type('fence confirm beta --dry-run', { prints: [/alpha is lost: .*web stay down/] })
        await type('fence confirm beta --wait')
        await type('resource status', {
          // The only device is disabled.
          code: 1,
          prints: [
            /OFFLINE: \[ beta \]/,
            ...(command ? [/slow is held stopped by a restart.*resource enable slow/] : []),
          ],
        })
        if (command) same('slow', journal().at(-1), 'gamma stop')
        await type('resource enable power')
        await type('resource enable slow --wait')
        same('slow', journal().at(-1), 'gamma start')
        await nodes.node('beta').start()
        await expect('beta is back', now => now.settled && now.of('db').on.length === 3)
      },
    },
    {
      name: 'a node is fenced by command, and the history has every fencing',
      needs: [],
      play: async (nodes, expect) => {
        // Among ring nodes, the next loss would cost quorum.
        const prints = [/Fence +beta/, onSatellites ? /Stop +db +on beta/ : /gamma is lost/]
        await type('fence reboot beta --dry-run', { prints })
        same('fenced by the dry run', nodes.logged(/node 2 was fenced/), false)
        await type('fence reboot beta')
        await expect('its process was killed', () => nodes.logged(/node 2 was fenced/))
        await expect('beta is back', now => now.settled && now.of('db').on.length === 3 && where('db').length === 3)
        await type('fence history', {
          on: 'beta',
          prints: [
            /reboot of beta FAILED/,
            /beta was confirmed to be off, on (?:alpha|delta)/,
            /reboot of beta by \w+ succeeded, requested on (?:alpha|delta)/,
          ],
        })
      },
    },
  ]
}
