import { expect, test } from 'vitest'
import { tags } from '../../../gen/tags.ts'
import { rec } from '../../core/value.ts'
import { safeguards } from '../../runtime/resources/safeguards.ts'
import { resourcesStatus } from '../../runtime/resources/status/status.ts'
import { clusterAt } from './daemon-state.ts'
import { runSchedule } from './run.ts'
import { drawTrial } from './simulate.ts'
import { mutatedSpec, shippedSpec, simulatedMutants } from './spec.ts'
import { pair } from './testing/pair.ts'

const spec = await shippedSpec()
const mutants = await simulatedMutants()
const kill = { at: 15_000, kind: 'kill', unit: 'node', on: ['a2'], ms: 5000 }

/** `proposals` also keeps the run going after a refusal or a mismatch. */
async function play(spec, observe) {
  const lines = []
  const trial = { ...drawTrial({ spec, setup: pair(), proposals: true }, 1), observe }
  const { violation } = await runSchedule(trial, [kill], line => lines.push(line))
  return { violation, log: lines.join('\n') }
}

function notesAt(machine) {
  const { node, state } = machine.processes.get('node').host
  return resourcesStatus(node, state()).notes.join('\n')
}

test('arbitrary starts are contained, and would not be without the gate', async () => {
  const { violation, log } = await play(spec)
  expect(violation).toBeUndefined()
  expect(log).toContain('the gate has refused start of web on a1: it may still have that role on a2')
  const open = await mutatedSpec(mutants.find(one => one.name === 'GateCountsNothing'))
  expect((await play(open)).violation.property).toBe('once')
})

test('a graph without orderings has its starts refused, shown, counted and made later', async () => {
  const base = mutants.find(one => one.name === 'GateCountsNothing')
  const changes = [{ from: 'steps := planned', to: 'steps := { id: s with { after: {} } for id, s in planned }' }]
  let [notes, guards] = ['', undefined]
  const observe = world => {
    const [first] = world.machines
    guards = safeguards({ cluster: () => clusterAt(first), log: () => (notes += notesAt(first)) })
    world.observers.push({
      handlerFor: ({ machine }, kind) => (machine === first ? guards.handlerFor(kind) : undefined),
    })
  }
  const { violation, log } = await play(await mutatedSpec({ ...base, decl: { ...base.decl, changes } }), observe)
  expect(violation).toBeUndefined()
  expect(notes).toContain('The gate has refused start of web on a2')
  expect(guards.metrics()).toMatch(/^muster_gate_refusals_total [1-9]/m)
  expect(log).toContain('[web is active]')
})

test('members whose plans differ say so, and form a new ring', async () => {
  let notes = ''
  const observe = ({ clock, machines: [first, second] }) => {
    const word = rec({ kind: tags.PauseOver })
    clock.at(8000, () => second.processes.get('node').host.sendSignal(rec({ kind: 'Announced', word, from: 1 })))
    clock.at(8900, () => (notes = notesAt(first)))
  }
  const { log } = await play(spec, observe)
  expect(notes).toContain('a2 has computed another plan')
  expect(log).toMatch(/a1: a2 has computed another plan.*a1: formed ring \S+ with 1 2.*schedule: kill/s)
})

test('a member before the oldest protocol stalls the ring, and is told the way', async () => {
  const replicator = spec('Replicator')
  const configure = (self, given) => replicator.configure(self, self === 2 ? { ...given, protocol: 11 } : given)
  const { log } = await play(name => (name === 'Replicator' ? { ...replicator, configure } : spec(name)))
  expect(log).toMatch(
    /a1: a2 runs an incompatible release \(controller protocol 11;.*upgrade all nodes to 0\.8\.0 first/,
  )
  expect(log.split('schedule: kill')[0]).not.toMatch(/is active]|is off]/)
})
