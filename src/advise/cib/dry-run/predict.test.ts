import { expect, test } from 'vitest'
import { type CorosyncConf, readCorosyncConf } from '../../../formats/corosync-conf.ts'
import type { Predict } from '../../../simulate/cluster/checks/dry-runs.ts'
import { type Run, runSchedule } from '../../../simulate/cluster/run.ts'
import type { Fault } from '../../../simulate/cluster/schedule.ts'
import { drawTrial } from '../../../simulate/cluster/simulate.ts'
import { shippedSpec } from '../../../simulate/cluster/spec.ts'
import { predict } from './predict.ts'

const spec = await shippedSpec()

const nodes = [1, 2, 3].map(n => `node {\nname: a${n}\nnodeid: ${n}\nring0_addr: 10.0.0.${n}\n}\n`).join('')
const text = `totem {\nversion: 2\ntransport: udpu\nseqno_unchanged_const: 3\n}\nnodelist {\n${nodes}}\n`
const conf = readCorosyncConf(text, 'corosync.conf', 'Muster').conf as CorosyncConf
const pair = (name: string, value: string, id = name): string => `<nvpair id="${id}" name="${name}" value="${value}"/>`
const node = (n: number): string =>
  `<node id="${n}" uname="a${n}"><instance_attributes id="n${n}">${pair('master-db', `${10 - n}`, `s${n}`)}</instance_attributes></node>`
const cib = `<cib><configuration>
  <nodes>${[1, 2, 3].map(node).join('')}</nodes>
  <resources>
    <primitive id="power" class="stonith" type="fence_test"/>
    <primitive id="guest" class="ocf" provider="test" type="Service">
      <meta_attributes id="g">${pair('allow-migrate', 'true')}</meta_attributes>
    </primitive>
    <primitive id="proxy" class="ocf" provider="test" type="Reloading"/>
    <clone id="workers"><meta_attributes id="w">${pair('clone-max', '1')}${pair('allow-migrate', 'true', 'wm')}</meta_attributes>
      <primitive id="worker" class="ocf" provider="test" type="Service"/>
    </clone>
    <clone id="db-clone"><meta_attributes id="c">${pair('promotable', 'true')}</meta_attributes>
      <primitive id="db" class="ocf" provider="test" type="Service"><operations>
        <op id="p" name="monitor" interval="10" role="Promoted"/><op id="u" name="monitor" interval="11" role="Unpromoted"/>
      </operations></primitive>
    </clone>
  </resources>
  <constraints><rsc_location id="l" rsc="guest" node="a2" score="10"/></constraints>
</configuration></cib>`

async function play(
  faults: Fault[],
  predictor: Predict = predict,
  given = cib,
): Promise<Run & { readonly log: string }> {
  const setup = { sites: [{ conf, cib: given, switches: new Map() }], summary: 'three nodes' }
  const lines: string[] = []
  const run = await runSchedule(drawTrial({ spec, setup, predict: predictor }, 1), faults, line => lines.push(line))
  return { ...run, log: lines.join('\n') }
}

const edit = (at: number, action: string, subject: string): Fault => ({
  at,
  kind: 'replace',
  action,
  subject,
  on: ['a1'],
  ms: 0,
})
const maintenance: Fault = { at: 10_000, kind: 'maintenance', action: 'cluster', on: ['a1'], ms: 10_000 }

test('a dry run that omits an action, or invents one, is a violation', async () => {
  const silent: Predict = async () => ({ changes: [], resources: {} })
  const eager: Predict = async () => ({ changes: [{ what: 'Stop', resource: 'db', nodes: ['a1'] }], resources: {} })
  expect((await play([edit(10_000, 'disable', 'guest')], silent)).violation?.property).toBe('onlyAsPredicted')
  expect((await play([edit(10_000, 'undo', 'guest')], eager)).violation?.property).toBe('allAsPredicted')
})

test('a dry run names the stop of a resource that was deleted during maintenance', async () => {
  const { violation, dryRuns, log } = await play([maintenance, edit(14_000, 'delete', 'guest')])
  expect([violation, dryRuns]).toEqual([undefined, 3])
  expect(log).toMatch(/end of maintenance.*predicts: Stop guest on a2/s)
})

test('a dry run cannot tell whether a deleted resource that is still active restarts when it is configured again', async () => {
  const warnings: string[] = []
  const recording: Predict = async (...given) => {
    const prediction = await predict(...given)
    warnings.push(...(prediction?.warnings ?? []))
    return prediction
  }
  const options = `<cluster_property_set id="o">${pair('stop-orphan-resources', 'false')}</cluster_property_set>`
  const keeping = cib.replace('<nodes>', `<crm_config>${options}</crm_config><nodes>`)
  const faults = [edit(10_000, 'delete', 'proxy'), edit(16_000, 'reconfigure', 'proxy')]
  expect((await play(faults, recording, keeping)).violation).toBeUndefined()
  expect(warnings).toContain('proxy is still active, and only its node can tell whether it needs a restart.')
})

test('a dry run promises no live migration for a resource whose parameters have changed', async () => {
  const standby: Fault = { at: 16_000, kind: 'standby', on: ['a2'], ms: 20_000 }
  const { violation, log } = await play([maintenance, edit(13_000, 'reconfigure', 'guest'), standby])
  expect(violation).toBeUndefined()
  expect(log).toMatch(/end of maintenance.*predicts: [^\n]*Move guest/s)
})

test('a promoted instance whose agent changes is promoted again before it is monitored', async () => {
  const { violation, log } = await play([edit(10_000, 'change-agent', 'db')])
  expect(violation).toBeUndefined()
  expect(log).toMatch(/change-agent.*a1: \[db is no longer active\].*a1: \[db is promoted\]/s)
  expect(log).not.toContain('failed')
})

test('a change of the agent takes effect although a node returns during the restart', async () => {
  const away: Fault = { at: 8000, kind: 'standby', on: ['a3'], ms: 12_000 }
  const slow: Fault = { at: 15_000, kind: 'agent-slow', action: 'demote', on: ['a1'], ms: 6000 }
  const { violation, log } = await play([away, slow, edit(19_000, 'change-agent', 'db')])
  expect(violation).toBeUndefined()
  expect(log).toMatch(/change-agent.*a1: \[db is no longer active\]/s)
})

test('a dry run predicts a reload where the agent can reload the changed parameter', async () => {
  const { violation, dryRuns, log } = await play([edit(10_000, 'reconfigure', 'proxy')])
  expect([violation, dryRuns]).toEqual([undefined, 1])
  expect(log).toContain('predicts: Reload proxy')
})

test('an instance of a clone that has recovered from a failed migration is left alone', async () => {
  const on = ['a1', 'a2', 'a3']
  const { log: before } = await play([])
  const home = /(a\d): \[worker is active\]/.exec(before)?.[1] as string
  const dies: Fault = { at: 9000, kind: 'resource-dies', subject: 'worker', on, ms: 0 }
  const standby: Fault = { at: 10_000, kind: 'standby', on: [home], ms: 10_000 }
  const { violation, log } = await play([dies, standby, edit(16_000, 'disable', 'guest')])
  expect(violation).toBeUndefined()
  expect(log).toMatch(/migrate_to of worker failed.*\[worker is active\]/s)
  expect(log.slice(log.indexOf('disable'))).not.toMatch(/decided to (stop|restart|recover) worker/)
})

test('a dry run keeps permanent promotion scores through a restart', async () => {
  const reversed = cib.replace('value="9"', 'value="1"')
  const { violation, log } = await play([edit(10_000, 'reconfigure', 'db')], predict, reversed)
  expect(violation).toBeUndefined()
  expect(log).toContain('predicts: Restart db on a1 a2 a3\n')
})

test('a dry run only warns of a move that waits for the next event', async () => {
  const resources = ['base', 'app', 'other'].map(
    id => `<primitive id="${id}" class="ocf" provider="test" type="Service"/>`,
  )
  const ordered = cib
    .replace(/<primitive id="guest".*<\/resources>/s, `${resources.join('')}</resources>`)
    .replace(/<rsc_location[^>]*>/, '<rsc_order id="o" first="base" then="app"/>')
  let prediction: unknown
  const watched: Predict = async (...args) => (prediction = await predict(...args))
  const { violation, dryRuns } = await play([edit(10_000, 'disable', 'base')], watched, ordered)
  expect([violation, dryRuns]).toEqual([undefined, 1])
  expect(prediction).toMatchObject({
    changes: [
      { what: 'Stop', resource: 'base' },
      { what: 'Stop', resource: 'app' },
      { what: 'Move', resource: 'other', nodes: ['a2'] },
    ],
    warnings: expect.arrayContaining(['The next event would also cause this: Move other (a3).']),
  })
})

test('the stop after an interrupted migration is logged for its source', async () => {
  const standby: Fault = { at: 10_000, kind: 'standby', on: ['a2'], ms: 20_000 }
  const slow: Fault = { at: 9_000, kind: 'agent-slow', action: 'migrate_from', on: ['a3'], ms: 8_000 }
  const loss: Fault = { at: 10_500, kind: 'power-off', on: ['a1'], ms: 20_000 }
  const { violation, log } = await play([slow, standby, loss])
  expect(violation).toBeUndefined()
  expect(log).toContain('decided to stop guest on a2: it has migrated from there')
})

test('a resource with a reloadable change migrates live, and reloads on its target', async () => {
  const standby: Fault = { at: 16_000, kind: 'standby', on: ['a2'], ms: 20_000 }
  const reloading = cib.replace(/(id="guest".*?type=)"Service"/, '$1"Reloading"')
  const { violation, log } = await play(
    [maintenance, edit(13_000, 'reconfigure', 'guest'), standby],
    predict,
    reloading,
  )
  expect(violation).toBeUndefined()
  expect(log).toMatch(
    /end of maintenance.*predicts: [^\n]*Migrate guest on (a\d)[^\n]*Reload guest on \1.*\1: reload-agent of guest done/s,
  )
  expect(log.match(/start of guest done/g)).toHaveLength(1)
})

test('a reload gives no promotion score to an instance that has none', async () => {
  const standby: Fault = { at: 10_000, kind: 'standby', on: ['a1'], ms: 20_000 }
  const unscored = cib.replace(/<nvpair id="s[23]".*?>/g, '').replace(/(id="db".*?type=)"Service"/, '$1"Reloading"')
  const { violation, log } = await play([standby, edit(18_000, 'reconfigure', 'db')], predict, unscored)
  expect(violation).toBeUndefined()
  expect(log).toMatch(/predicts: Reload db on [a23, ]+\n/)
})
