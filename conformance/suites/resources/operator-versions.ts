import { chmodSync, linkSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { Child } from '../../lab/child.ts'
import { names } from './nodes.ts'
import { check, cli, type Session, same } from './operator-session.ts'
import type { Scenario } from './scenarios.ts'

export const nobody = 65_534

/** `muster cib`, with Pacemaker's file tools, and requests that must change nothing. */
export function cibScenarios(
  folder: string,
  home: string,
  { type, where }: Session,
  onSatellites: boolean,
): readonly Scenario[] {
  const saved = (name: string, text: string): string => {
    writeFileSync(path.join(folder, name), text)
    return path.join(folder, name)
  }
  const pacemaker = (tool: string, ...args: readonly string[]) => new Child([`/usr/sbin/${tool}`, ...args]).ended
  const banning = (xml: string, node: string): string =>
    xml.replace(
      '</constraints>',
      `<rsc_location id="not-${node}" rsc="site" node="${node}" score="-INFINITY"/></constraints>`,
    )
  return [
    {
      name: 'an export is valid for Pacemaker, and is edited, patched and rolled back with a version check',
      needs: ['pacemaker'],
      play: async () => {
        const xml = await type('cib export')
        const [exported, epoch] = [saved('exported.xml', xml), /\bepoch="(\d+)"/.exec(xml)?.[1]]
        // Pacemaker warns of a remote node that has no connection resource.
        if (!onSatellites) check('crm_verify', await pacemaker('crm_verify', '-V', '-x', exported), { prints: [/^$/] })
        const simulated = onSatellites ? saved('nodes.xml', await type('cib export --satellites-as-nodes')) : exported
        check('crm_simulate', await pacemaker('crm_simulate', '-R', '-x', simulated), {
          prints: [/web\s.*Started alpha/, /Promoted: \[ \w+ \]/, /Transition Summary:\s*$/],
        })
        const edited = saved('edited.xml', banning(xml, 'alpha'))
        const patch = saved('patch.xml', (await pacemaker('crm_diff', '-o', exported, '-n', edited)).stdout)
        await type(`cib patch ${patch} --wait`, { on: 'beta' })
        const [moved = ''] = where('web')
        same('patched', [where('web').length, moved === 'alpha'], [1, false])
        const patched = await type('cib export --no-status')
        await type(`cib patch ${patch}`, { code: 1, prints: [/stale version/] })
        await type(`cib replace ${exported}`, {
          code: 1,
          prints: [new RegExp(`stale version: the change is for epoch ${epoch}`)],
        })
        await type(`cib replace ${saved('again.xml', banning(patched, moved))} --message second --wait`)
        same('replaced', where('web'), [moved === 'beta' ? 'gamma' : 'beta'])
        await type(`cib rollback ${epoch}`, { on: 'gamma' })
        const [now, then] = [await type('cib export --no-status'), await type(`cib export --epoch ${epoch}`)]
        same('rolled back', now.slice(now.indexOf('\n')), then.slice(then.indexOf('\n')))
        same('the comment is kept', now.includes('<!-- The shop -->'), true)
        await type('cib history', {
          // The parent of the satellites takes all commands.
          prints: [
            onSatellites
              ? /delta +rollback to epoch \d+\n.*delta +second\n.*delta +patch: create not-alpha\n/
              : /gamma +rollback to epoch \d+\n.*alpha +second\n.*beta +patch: create not-alpha\n/,
          ],
        })
      },
    },
    {
      name: 'changes that are made on all nodes at once are all kept',
      needs: [],
      play: async () => {
        await Promise.all(names.map(on => type(`node attribute alpha from-${on}=1`, { on })))
        await type('resource status', { prints: [/alpha: from-alpha=1 from-beta=1 from-gamma=1 /] })
      },
    },
    {
      name: 'another user may not use the control socket',
      needs: ['root'],
      play: async () => {
        // A second name for the socket, so that its own mode refuses, and not that of a folder above it.
        const open = mkdtempSync(path.join(tmpdir(), 'muster-open-'))
        try {
          chmodSync(open, 0o755)
          linkSync(path.join(home, 'node-1', 'control'), path.join(open, 'control'))
          const before = await type('cib history')
          const exit = await new Child([process.execPath, cli, 'resource', 'disable', 'site', '--state', open], {
            uid: nobody,
          }).ended
          check('as nobody', exit, { code: 4, prints: [/permission denied: only root and the user of the node/] })
          same('the history', await type('cib history'), before)
        } finally {
          rmSync(open, { recursive: true })
        }
      },
    },
    {
      name: 'a node without quorum refuses a change, and it does not take effect later',
      needs: [],
      play: async (nodes, expect) => {
        await type('maintenance on --wait')
        const before = await type('cib history')
        await Promise.all([nodes.node('beta').stop(), nodes.node('gamma').stop()])
        await expect('alpha has no quorum', now => !now.quorate)
        await type('resource disable site', {
          code: 1,
          prints: [/: this partition has no quorum\. .*muster quorum expected/],
        })
        await Promise.all([nodes.node('beta').start(), nodes.node('gamma').start()])
        await expect(
          'all are back',
          now => now.quorate && now.settled && now.nodes.every(one => one.is === 'maintenance' || one.is === 'online'),
        )
        same('the history', await type('cib history', { on: 'gamma' }), before)
        await type('maintenance off --wait')
        same('web', where('web').length, 1)
      },
    },
  ]
}
