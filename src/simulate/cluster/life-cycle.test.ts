import { expect, test } from 'vitest'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { spares } from './draw/life-cycle.ts'
import { runSchedule } from './run.ts'
import { drawTrial } from './simulate.ts'
import { shippedSpec } from './spec.ts'
import { endProcess } from './world.ts'

const spec = await shippedSpec()

function cluster(size) {
  const nodes = [1, 2, 3].slice(0, size)
  const list = nodes.map(n => `node {\nname: a${n}\nnodeid: ${n}\nring0_addr: 10.0.1.${n}\n}\n`).join('')
  const totem = 'totem {\nversion: 2\ntransport: udpu\nseqno_unchanged_const: 3\nmerge: 1000\n}\n'
  const text = `${totem}nodelist {\ndynamic: 1\n${list}}\nquorum {\nprovider: corosync_votequorum\n}\n`
  const cib = `<cib><configuration><crm_config/><nodes>${nodes.map(n => `<node id="${n}" uname="a${n}"/>`).join('')}</nodes><resources>
    <primitive id="power" class="stonith" type="fence_test"/><primitive id="web" class="ocf" provider="test" type="Web"/></resources>
    <constraints><rsc_location id="l" rsc="web" node="a3" score="10"/></constraints></configuration></cib>`
  return {
    sites: [{ conf: readCorosyncConf(text, 'corosync.conf', 'Muster').conf, cib, switches: new Map() }],
    spares,
    summary: '',
  }
}

async function play(size, faults, observe) {
  const lines = []
  const trial = { ...drawTrial({ spec, setup: cluster(size) }, 1), observe }
  const { violation } = await runSchedule(trial, faults, line => lines.push(line))
  expect(violation).toBeUndefined()
  return lines.join('\n')
}

const atThird = { at: 8000, on: ['a3'], ms: 0 }
const kill = name => ({ at: 15_000, kind: 'kill', unit: 'node', on: [name], ms: 15_000 })

test.each(['other-ids', 'old-name'])('after an export with %s, the lost machine is fenced', async action => {
  const log = await play(3, [{ ...atThird, kind: 'old-export', action }, kill('a3')])
  expect(log).toMatch(/"warnings".*in the nodelist.*a3: \[is off\].*a[12]: \[web is active\]/s)
})

test('a renamed node is fenced under its new name', async () => {
  const log = await play(3, [{ ...atThird, kind: 'rename-node', subject: 'z3' }, kill('z3')])
  expect(log).toMatch(/node 3 is z3 in the nodelist, not a3.*z3: \[is off\]/s)
})

test('a new machine gets the id of a lost one only after the fencing', async () => {
  const failing = { at: 7000, kind: 'fencing-fails', on: ['a1', 'a2'], ms: 8000 }
  const log = await play(3, [failing, { ...atThird, kind: 'replace-node', subject: 'z3', action: 'hastily' }])
  expect(log).toMatch(/reload rejected: node 3 cannot become z3.*z3 cannot join as node 3.*a3 is fenced.*node 3 is z3/s)
})

test.each(['other-key', 'twin'])('a foreign folder (%s) is set aside', async action => {
  const log = await play(3, [{ ...atThird, kind: 'state-foreign', unit: 'node', action }])
  expect(log).toMatch(/a3: the stored state belongs to another cluster/)
})

test.each([
  ['twin', true],
  ['other-key', false],
])('nodes that have lost power before their first save adopt a foreign folder (%s): %s', async (action, adopts) => {
  const log = await play(3, [
    { at: 0, kind: 'disk-slow', on: ['a1', 'a2', 'a3'], ms: 13_000, amount: 10 },
    { at: 5300, kind: 'state-foreign', unit: 'node', action, on: ['a3'], ms: 15_000 },
    { at: 5300, kind: 'power-off', on: ['a1', 'a2'], ms: 100 },
  ])
  expect(/a1: CIB synchronised: epoch 7/.test(log)).toBe(adopts)
  expect(/a3: the stored state belongs to another cluster/.test(log)).toBe(!adopts)
})

test.each([
  ['damaged', disk => disk.write('/var/lib/muster/kept_1', 'x')],
  ['missing', disk => disk.rename('/var/lib/muster/kept_1', '/var/lib/muster/kept_2')],
])('a lone node whose state file is %s keeps its last CIB, and waits for the operator', async (_, damage) => {
  const deleted = { at: 3000, kind: 'replace', action: 'delete', subject: 'web', on: ['a1'], ms: 0 }
  let machine = null
  const log = await play(1, [deleted, { ...kill('a1'), ms: 100 }], world => {
    machine = world.machines[0]
    world.clock.at(8000, () => {
      endProcess(world, machine.processes.get('node'))
      damage(machine.disk)
      for (const one of world.observers) one.stateLost?.(machine, 'node')
    })
  })
  expect(log.match(/web is active/g)).toHaveLength(1)
  expect(log).toMatch(/has lost its stored CIB.*has lost its stored CIB.*change 2 of the CIB on a1: \{"done":true/s)
  expect(machine.disk.read('/var/lib/muster/recovered-cib-1.xml')).toContain('simulated-change-1')
})

test('empty reserve files do not discard an intact state', async () => {
  const log = await play(1, [kill('a1')], ({ clock, machines: [{ disk }] }) =>
    clock.at(16_000, () => [1, 2].map(copy => disk.write(`/var/lib/muster/kept_1.reserve-${copy}`, ''))),
  )
  expect(log).toMatch(/kept_1 is intact.*started for the 2nd time/s)
  expect(log).not.toContain('has lost its stored CIB')
})
