import { expect, test } from 'vitest'
import { request } from './hosts/system.ts'
import { runSchedule } from './run.ts'
import { drawTrial } from './simulate.ts'
import { shippedSpec } from './spec.ts'
import { pair } from './testing/pair.ts'

const spec = await shippedSpec()
const onHolder = { subject: 'address', on: ['a1'] }
const missing = { ...onHolder, at: 10_000, kind: 'agent-missing', action: 'probe', ms: 80_000 }
const refresh = { ...onHolder, at: 11_000, kind: 'cleanup', ms: 0 }
const maintenance = { at: 12_000, kind: 'maintenance', on: ['a2'], ms: 40_000 }
const restart = (...on) => ({ at: 15_000, kind: 'sigterm', unit: 'node', on, ms: 10_000 })
const refusal = /refused start of address on a2: .* on a1\. .*muster resource confirm address a1 stopped/

/** `address` runs on a1, whose probes exit as if a program were missing. The `requests` are sent to a2 after 20 s. */
async function play(
  faults,
  { constraint = '', meta = '', op = '', edit = xml => xml, standing = [missing], requests = [], ...more } = {},
) {
  const [site] = pair().sites
  const cib = edit(site.cib)
    .replace('<operations>', `${meta}$&${op}`)
    .replace('<constraints>', `$&<rsc_location id="a" rsc="address" node="a1" score="9"/>${constraint}`)
  const setup = { ...pair(), sites: [{ ...site, cib }], troubled: 'address', ...more }
  const [lines, answers] = [[], []]
  const observe = world =>
    world.clock.at(20_000, async () => {
      for (const body of requests)
        answers.push(await request(world, world.machines[1], 'node', body).catch(error => error.message))
    })
  const trial = { ...drawTrial({ spec, setup }, 1), observe }
  const { violation } = await runSchedule(trial, [...standing, ...faults], line => lines.push(line))
  return { violation, answers, log: lines.join('\n').split('end of agent-missing')[0] }
}

test.each([
  ['a refresh', [refresh]],
  ['a new ring', [refresh, restart('a2')]],
  ['the shutdown and return of the holder', [refresh, restart('a1')]],
  ['a restart of all daemons', [maintenance, restart('a1', 'a2')]],
  ['the loss of the state folder', [maintenance, restart('a1'), { ...restart('a1'), at: 20_000, kind: 'state-lost' }]],
  [
    'the loss of the state folder and a later restart of all daemons',
    [
      refresh,
      restart('a1'),
      { ...restart('a1'), at: 20_000, kind: 'state-lost' },
      { ...restart('a1', 'a2'), at: 45_000 },
    ],
  ],
])('the role outlasts %s', async (_, faults) => {
  const { violation, log } = await play(faults)
  expect(violation).toBeUndefined()
  expect(log.split('formed ring').at(-1)).toMatch(refusal)
})

test.each([
  ['a confirmation', [{ ...onHolder, at: 13_000, kind: 'confirm-stopped', ms: 0 }, restart('a1', 'a2')]],
  ['a fencing', [{ ...restart('a1'), kind: 'kill' }]],
  ['a reboot', [restart('a1'), { at: 20_000, kind: 'power-off', on: ['a1'], ms: 1000 }]],
])('%s ends the refusal for good', async (_, faults) => {
  const { violation, log } = await play([refresh, ...faults])
  expect(violation).toBeUndefined()
  const [before, ...after] = log.split('a2: [address is active]')
  expect(before).toMatch(refusal)
  expect(after).not.toEqual([])
  expect(after.join()).not.toMatch(refusal)
})

test('a migratable resource starts although one node lacks its agent', async () => {
  const meta = '<meta_attributes id="x"><nvpair id="y" name="allow-migrate" value="true"/></meta_attributes>'
  const { violation, log } = await play([{ ...missing, at: 0 }, restart('a2')], { meta })
  expect(violation).toBeUndefined()
  expect(log.split('formed ring').at(-1)).toContain('a2: [address is active]')
  expect(log.match(/a1: monitor of address failed/g).length).toBeLessThan(10)
})

const confirm = { do: 'resources-confirm-role', resource: 'address', node: 'a1', role: 'stopped' }

test('a confirmation that is wrong or needless says so', async () => {
  const changes = [{}, { dryRun: true }, { node: 'a9' }, { resource: 'adress' }, { role: 'promoted' }, { node: '2' }]
  const { answers } = await play([], { requests: changes.map(one => ({ ...confirm, ...one })) })
  expect(answers).toEqual([
    ...[
      /reported a higher role/,
      /reported a higher role/,
      /no node a9/,
      /no resource adress/,
      /stopped or unpromoted/,
    ].map(one => expect.stringMatching(one)),
    { done: true, warnings: [expect.stringContaining('nothing has changed')] },
  ])
})

test('a site does not report a ticket as vacated while a role is remembered', async () => {
  const revoke = { do: 'resources-ticket', ticket: 'shop', granted: false }
  const { answers, log } = await play(
    [{ at: 6000, kind: 'grant', on: ['a1'], subject: 'shop', ms: 0 }, refresh, restart('a1')],
    {
      constraint: '<rsc_ticket id="t" rsc="address" ticket="shop"/>',
      requests: [revoke, { do: 'resources-wait' }, revoke, { do: 'resources' }, confirm, revoke],
    },
  )
  expect([answers[2].stopped, answers[5].stopped]).toEqual([false, true])
  expect(JSON.stringify(answers[3])).toMatch(/holds back the ticket shop: .*confirm address a1 stopped/)
  expect(log).toContain('the gate holds back the ticket shop: address may still be active on a1')
})

test('the gate still refuses if the holder loses power after its shutdown', async () => {
  const { violation, log } = await play([
    refresh,
    restart('a1'),
    { at: 18_000, kind: 'power-off', on: ['a1'], ms: 30_000 },
    { ...refresh, at: 25_000 },
  ])
  expect(violation).toBeUndefined()
  expect(log.split('a1: [is off]')[1].split('a1: [boots]')[0]).toMatch(refusal)
})

test('a shutdown records a remembered role as left active', async () => {
  const grant = { at: 6000, kind: 'grant', on: ['a1'], subject: 'shop', ms: 0 }
  const constraint = '<rsc_ticket id="t" rsc="address" ticket="shop"/>'
  const { log } = await play([grant, refresh, restart('a1')], { constraint })
  expect(log).toMatch(/a1: resources of ticket "shop" stay active/)
})

const address = /<primitive id="address".*<\/primitive>/
const plain = xml => xml
const unique = xml =>
  xml.replace(
    address,
    '<clone id="c"><meta_attributes id="u"><nvpair id="v" name="globally-unique" value="true"/><nvpair id="w" name="clone-max" value="1"/></meta_attributes>$&</clone>',
  )
const configure = edit => ({ do: 'resources-configure', cib: edit(pair().sites[0].cib) })

test('a remembered primitive still counts as part of a globally unique clone', async () => {
  const resource = 'address:0'
  const requests = [configure(unique), { do: 'resources-wait' }, { ...confirm, resource }]
  const { log } = await play([{ ...missing, subject: resource }, refresh], { requests })
  const [before, after] = log.split('a2: an operator')
  expect(before).not.toMatch(/a2: \[address\S* is active/)
  expect(before).toContain(`muster resource confirm ${resource} a1 stopped`)
  expect(after).toMatch(/a2: \[address\S* is active/)
})

test('the deletion of a remembered resource warns', async () => {
  const requests = [configure(xml => xml.replace(address, ''))]
  expect(JSON.stringify((await play([refresh], { requests })).answers)).toContain('address may still be active on a1')
  expect(JSON.stringify((await play([], { requests })).answers)).not.toContain('may still be active')
})

test.each([
  ['gains', plain, unique],
  ['loses', unique, plain],
])('a healthy instance that %s its number can still move', async (_, edit, change) => {
  const { log } = await play([{ ...restart('a1'), at: 40_000 }], { edit, requests: [configure(change)], standing: [] })
  expect(log).not.toContain('has refused')
  expect(log).toMatch(/a2: \[address\S* is active/)
})

test('a failing probe with on-fail=ignore is not repeated without end', async () => {
  const op = '<op id="q" name="monitor" interval="0" on-fail="ignore"/>'
  const { violation, log } = await play([refresh], { op, standing: [{ ...missing, kind: 'agent-fails', ms: 20_000 }] })
  expect(violation).toBeUndefined()
  expect(log.match(/a1: monitor of address failed/g).length).toBeLessThan(10)
})

test.each([
  ['is refused while no probe can find the instance', { checkAgents: true }, [refresh], /could miss it.*use --force/],
  ['warns with --force', { checkAgents: false }, [refresh], /"warnings":.*could miss it/],
  [
    'is accepted while the history shows the instance',
    { checkAgents: true, dryRun: true },
    [],
    /^(?!.*could miss it).*"xml":/,
  ],
])('a change of the parameters %s', async (_, strictness, faults, answer) => {
  const parameter = '<instance_attributes id="more"><nvpair id="other" name="other" value="1"/></instance_attributes>'
  const cib = pair().sites[0].cib.replace('<operations>', `${parameter}$&`)
  const { answers } = await play(faults, { requests: [{ do: 'cib-replace', cib, ...strictness }] })
  expect(JSON.stringify(answers)).toMatch(answer)
})
