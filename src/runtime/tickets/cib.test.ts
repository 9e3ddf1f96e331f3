import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { afterAll, expect, test } from 'vitest'
import { controlPath, openControl } from '../control/control.ts'
import { type Clock, realClock } from '../host/clock.ts'
import { type Cib, type Grant, openWriter, type Written } from './cib.ts'
import { dependentsStopped } from './dependents.ts'
import { findCib } from './find-cib.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-tickets-'))
afterAll(() => rmSync(folder, { recursive: true }))
const options = { name: 'geo', expiring: false, clock: realClock }

function grant(state: Grant['state'], until = 100): Grant {
  return { state, owner: 1, term: 3, expires: 1_000, until, awaited: state !== 'granted' }
}

/** Writes and reports in their order, with a CIB that gives these answers and a clock that ticks at each retry. */
async function played(first: Grant, answers: (Written | Error)[], meanwhile?: Grant): Promise<string[]> {
  const seen: string[] = []
  const timers = new Set<() => void>()
  let now = 0
  const after: Clock['after'] = (_, fire) => {
    timers.add(fire)
    return () => timers.delete(fire)
  }
  const write: Cib['write'] = async (_, { state }) => {
    if (seen.push(state) === 1 && meanwhile) writer.write(meanwhile)
    const answer = answers.shift() ?? 'Active'
    if (answer instanceof Error) throw answer
    return answer
  }
  const writer = openWriter('shop', {
    cib: () => ({ write, repeats: 1 }),
    clock: { ...realClock, now: () => now, after },
    log: () => undefined,
    found: () => undefined,
    report: status => seen.push(status),
  })
  writer.write(first)
  for (let i = 0; i < 3; i++) {
    await setImmediate()
    now++
    for (const fire of [...timers]) fire()
  }
  await writer.close()
  return seen
}

test('a revocation is repeated until it succeeds and the resources have stopped', async () => {
  const seen = await played(grant('revoked'), [new Error('no quorum'), 'Active', 'AllStopped'])
  expect(seen).toEqual(['revoked', 'revoked', 'revoked', 'AllStopped'])
})

test('a handover revokes after the stop, and reports after the revocation', async () => {
  const seen = await played(grant('standby'), ['Active', 'AllStopped', 'AllStopped'])
  expect(seen).toEqual(['standby', 'standby', 'revoked', 'AllStopped'])
})

test('a grant is repeated, but not beyond its lease', async () => {
  expect(await played(grant('granted', 3), [])).toEqual(['granted', 'granted', 'granted', 'revoked'])
})

test('an answer from before a grant is not reported', async () => {
  expect(await played(grant('revoked'), ['AllStopped'], grant('granted'))).not.toContain('AllStopped')
})

test('a state folder may be created after the member starts', async () => {
  const home = path.join(folder, 'late')
  const cib = findCib(home, options)
  expect(await cib().write('shop', grant('revoked'))).toBe('NodeShutDown')
  mkdirSync(home)
  const control = await openControl(controlPath(home), { answer: () => ({ stopped: true }), gone: () => undefined })
  expect(await cib().write('shop', grant('revoked'))).toBe('AllStopped')
  await control.close()
})

test('a command is run as boothd runs crm_ticket', async () => {
  const [command, log] = [path.join(folder, 'command'), path.join(folder, 'log')]
  const state = 'State XML:\n\n<ticket_state id="shop" granted="true" expires="77" term="4"/>'
  writeFileSync(command, `#!/bin/sh\necho "$*" >> ${log}\necho '${state}'`, { mode: 0o755 })
  const cib = findCib(command, options)()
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
  expect(dependentsStopped(xml, 'shop', 1e12)).toBe(stopped)
})
