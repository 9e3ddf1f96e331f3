import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { rec, setOf } from '../../core/value.ts'
import { controlPath, openControl } from '../control/control.ts'
import { departureFile, printDeparture, readShutdown } from '../daemon/departure-record.ts'
import { realSystem } from '../daemon/system.ts'
import { realClock } from '../host/clock.ts'
import { byRenaming, installWrappers, nodeBehind } from '../pacemaker-tools/installation.ts'
import type { Grant } from './cib.ts'
import { findCib } from './find-cib.ts'
import { hasStopped } from './pacemaker-status.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-tickets-'))
afterAll(() => rmSync(folder, { recursive: true }))
const options = { name: 'geo', expiring: false, clock: realClock, nodeBehind }
const stoppedNode = { answer: () => ({ stopped: true }), gone: () => undefined }

function grant(state: Grant['state'], until = 100): Grant {
  return { state, owner: 1, term: 3, expires: 1_000, until, awaited: state !== 'granted' }
}

test('a state folder may be created after the member starts', async () => {
  const home = path.join(folder, 'late')
  const cib = findCib(() => home, options)
  expect(await cib().write('shop', grant('revoked'))).toMatchObject({ kind: 'NoSocket', shutdown: null })
  mkdirSync(home)
  const control = await openControl(controlPath(home), stoppedNode)
  expect(await cib().write('shop', grant('revoked'))).toMatchObject({ kind: 'NodeWrote', stopped: true })
  await control.close()
})

test("Muster's own crm_ticket stands for its node", async () => {
  const [tools, home] = ['tools', "node's state"].map(name => path.join(folder, name))
  for (const one of [tools, home]) mkdirSync(one)
  installWrappers(tools, controlPath(home), byRenaming)
  const control = await openControl(controlPath(home), stoppedNode)
  const outcome = await findCib(() => path.join(tools, 'crm_ticket'), options)().write('shop', grant('revoked'))
  await control.close()
  expect(outcome).toMatchObject({ kind: 'NodeWrote' })
})

test('the record of a shutdown is read as it was written, and anything else counts as no record', async () => {
  const home = mkdtempSync(path.join(folder, 'departed-'))
  const read = (text, boot = 'first') => {
    writeFileSync(path.join(home, departureFile), text)
    return readShutdown(home, 'shop', { files: realSystem.files, bootId: () => boot })
  }
  const text = printDeparture(
    rec({ activeHere: setOf(['shop']), activeElsewhere: setOf(['mail']), lastNode: true }),
    'first',
  )
  expect(read(text)).toEqual(rec({ activeHere: true, activeElsewhere: false, lastNode: true, rebooted: false }))
  expect([read(text, 'second').rebooted, read(text, '').rebooted]).toEqual([true, false])
  const damaged = fc.oneof(
    fc.json(),
    fc.string(),
    fc.nat(text.length - 2).map(length => text.slice(0, length)),
  )
  await fc.assert(
    fc.property(damaged, one => read(one) === null),
    { seed: 53, numRuns: 100 },
  )
})

test('a command is run as boothd runs crm_ticket', async () => {
  const [command, log] = [path.join(folder, 'command'), path.join(folder, 'log')]
  const state = 'State XML:\n\n<ticket_state id="shop" granted="true" expires="77" term="4"/>'
  writeFileSync(command, `#!/bin/sh\necho "$*" >> ${log}\necho '${state}'`, { mode: 0o755 })
  const cib = findCib(() => command, options)()
  expect(await cib.read?.('shop')).toEqual({ term: 4, expires: 77 })
  await cib.write('shop', grant('granted'))
  expect(readFileSync(log, 'utf8')).toBe(
    '-t shop -q\n-t shop -g --force -S owner -v1 -S expires -v1000 -S term -v3 -S booth-cfg-name -vgeo\n',
  )
})

test.each([
  ['start', 0, '', true, false],
  ['stop', 0, '', true, true],
  ['stop', 1, '', true, false],
  ['stop', 0, '', false, false],
  ['promote', 0, 'rsc-role="Promoted"', true, false],
  ['demote', 0, 'rsc-role="Promoted"', true, true],
  ['demote', 1, 'rsc-role="Promoted"', true, false],
])('after %s with code %i (%s, node online: %s) Pacemaker has stopped: %s', (task, code, role, online, stopped) => {
  const agent = 'id="db" class="ocf" provider="pacemaker" type="Stateful"'
  const xml = `<cib validate-with="pacemaker-3.7" have-quorum="1" dc-uuid="1"><configuration><crm_config/>
    <nodes><node id="1" uname="a"/></nodes>
    <resources><clone id="dbs"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
      <primitive ${agent}/></clone></resources>
    <constraints><rsc_ticket id="t" rsc="dbs" ticket="shop" ${role}/></constraints></configuration>
    <status><node_state id="1" uname="a" in_ccm="${online}" crmd="online" join="member" expected="member"><lrm id="1">
      <lrm_resources><lrm_resource ${agent}><lrm_rsc_op id="db_last_0" operation="${task}" call-id="2" rc-code="${code}"
        op-status="0" interval="0" transition-key="1:1:0:${'x'.repeat(36)}"/></lrm_resource></lrm_resources></lrm></node_state></status></cib>`
  expect(hasStopped(xml, 'shop', 1e12)).toBe(stopped)
})
