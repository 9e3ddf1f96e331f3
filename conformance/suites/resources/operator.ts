import { rmSync, statSync } from 'node:fs'
import { stateFile } from './operator-cib.ts'
import { check, type Session, same } from './operator-session.ts'
import type { Scenario } from './scenarios.ts'

/** The commands of `muster resources`. Each scenario leaves the cluster as it found it. */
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
        await type('resources --move site --node beta --dry-run', { prints: move })
        same('after the dry run', site(), [['alpha'], ['alpha']])
        await type('resources --move site --node beta --wait', { on: 'gamma', prints: move })
        same('after the move', site(), [['beta'], ['beta']])
        await type('resources --ban site --node gamma')
        await type('resources --ban site --node alpha --dry-run', {
          prints: [/No resource would/, /no longer survive.*\n.*beta is lost: address and web stay down/],
        })
        await type('resources --move web --node gamma --wait', {
          code: 3,
          prints: [/not achieved: web is active on beta/],
        })
        await type('policy --why address', { prints: [/cli-ban-site-on-gamma/] })
        await type('check --live', { code: 1, prints: [/cli-ban-site-on-gamma/] })
        await type('resources --clear site')
        await type('resources --ban site --wait')
        same('after the ban', site(), [['alpha'], ['alpha']])
        await type('resources --clear site')
      },
    },
    {
      name: 'the promoted role is moved by command, and by an attribute',
      needs: [],
      play: async () => {
        const first = promoted()[0]
        const other = first === 'beta' ? 'gamma' : 'beta'
        await type(`resources --move db-clone --promoted --node ${other} --wait`)
        same('promoted', promoted(), [other])
        await type('resources --clear db-clone')
        await type(`resources --attribute ${first} master-db=100 ${onSatellites ? '' : '--transient '}--wait`)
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
        await type('resources --maintenance on --resource site --wait')
        await type('resources --disable site --wait', { code: 3, prints: [/web is active on alpha, and unmanaged/] })
        await type('resources', {
          on: 'beta',
          prints: [
            /Resource Group: site:\n.*address.*Started alpha \(disabled, maintenance\)/,
            /db .*Promoted \w+, Unpromoted \[ \w+ \w+ \]/,
            /Node Attributes:\n.*alpha: master-db=/,
            /web: monitor .* on alpha .*\(interval 1s, fail count 1\): No process state file found/,
          ],
        })
        same('in maintenance', site(), [['alpha'], ['alpha']])
        await type('resources --maintenance off --resource site --wait')
        same('disabled', site(), [[], []])
        await type('resources --cleanup site')
        await type('resources --enable site --wait')
        same('enabled', site(), [['alpha'], ['alpha']])
        await expect('no failure is left', now => now.resources.every(one => one.failures.length === 0))
      },
    },
    {
      name: 'a restart and a new parameter stop and start a resource, also if the command is interrupted',
      needs: [],
      play: async (_, expect) => {
        const before = [startOf('address', 'alpha'), startOf('web', 'alpha')]
        await type('resources --restart address')
        same(
          'restarted',
          [startOf('address', 'alpha'), startOf('web', 'alpha')].map((at, i) => at > (before[i] ?? 0)),
          [true, true],
        )
        const known = journal().length
        await type('resources --set slow delay=2s --wait')
        const command = begin('resources --restart slow', 'beta')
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
        await type('resources --disable power --wait')
        // No command runs on a satellite, so none dies with it.
        const command = onSatellites ? undefined : begin('resources --restart slow', 'beta')
        if (command) await expect('slow is being stopped', now => now.of('slow').doing.includes('stop on gamma'))
        await nodes.node('beta').kill()
        rmSync(stateFile(folder, 'db', 'beta'))
        if (command)
          check('the restart', await command.ended, {
            code: 4,
            prints: [/slow may stay stopped.*resource enable slow/],
          })
        await expect('fencing fails', now => now.notes.some(one => one.includes('muster fence confirm beta')))
        await type('resources --confirm-fenced beta --dry-run', { prints: [/alpha is lost: .*web stay down/] })
        await type('resources --confirm-fenced beta --wait')
        await type('resources', {
          prints: [
            /OFFLINE: \[ beta \]/,
            ...(command ? [/slow is held stopped by a restart.*resource enable slow/] : []),
          ],
        })
        if (command) same('slow', journal().at(-1), 'gamma stop')
        await type('resources --enable power')
        await type('resources --enable slow --wait')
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
        await type('resources --fence beta --dry-run', { prints })
        same('fenced by the dry run', nodes.logged(/node 2 was fenced/), false)
        await type('resources --fence beta')
        await expect('its process was killed', () => nodes.logged(/node 2 was fenced/))
        await expect('beta is back', now => now.settled && now.of('db').on.length === 3 && where('db').length === 3)
        await type('resources --fence-history', {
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
