import { expect, test } from 'vitest'
import { predict } from '../../advise/cib/dry-run/predict.ts'
import { runSchedule } from './run.ts'
import { drawTrial } from './simulate.ts'
import { mutatedSpec, shippedSpec, simulatedMutants } from './spec.ts'
import { keptTrial } from './testing/kept-run.ts'
import { pair } from './testing/pair.ts'

const spec = await shippedSpec()
const mutants = await simulatedMutants()

/** A named mutant, with further changes. */
function mutant(name, ...more) {
  const one = mutants.find(other => other.name === name)
  return mutatedSpec({ ...one, decl: { ...one.decl, changes: [...one.decl.changes, ...more] } })
}

async function play(trial, faults = trial.faults) {
  const lines = []
  const { violation } = await runSchedule(trial, faults, line => lines.push(line))
  return { property: violation?.property, log: lines.join('\n') }
}

test('two nodes that are cut off together are fenced once each', async () => {
  const { property, log } = await play(keptTrial('companions-fenced', spec))
  expect(property).toBeUndefined()
  expect(log.match(/a\d(?=: \[is off\])/g).sort()).toEqual(['a1', 'a5'])
  expect((await play(keptTrial('companions-fenced', await mutant('FencesCompanionAgain')))).property).toBe(
    'oneFencingPerLoss',
  )
})

function migratingPair(machines) {
  const setup = pair()
  const defaults = '<meta_attributes id="d"><nvpair id="d1" name="allow-migrate" value="true"/></meta_attributes>'
  const cib = setup.sites[0].cib.replace('</configuration>', `<rsc_defaults>${defaults}</rsc_defaults>$&`)
  return drawTrial({ spec: machines, setup: { ...setup, sites: [{ ...setup.sites[0], cib }] } }, 1)
}
const standby = { at: 10_000, kind: 'standby', on: ['a1'], ms: 120_000 }

test('a fence device moves by stop and start, although the defaults allow migration', async () => {
  const { property, log } = await play(migratingPair(spec), [standby])
  expect(property).toBeUndefined()
  expect(log).toContain('a2: start of power done')
  expect((await play(migratingPair(await mutant('MigratesDevice')), [standby])).property).toBe('nothingRefused')
})

test('a systemd unit does too', async () => {
  const { property, log } = await play(migratingPair(spec), [{ ...standby, on: ['a2'], ms: 5000 }])
  expect(property).toBeUndefined()
  expect(log).toContain('decided to move web from a2 to a1')
})

test('a refused plan is tried five more times, even if each has other steps', async () => {
  const otherSteps = { from: 'exists _, s in left: s.command != PseudoAction and taskOf(s) != taskNotify', to: 'true' }
  const observe = world => {
    world.continues = true
  }
  const { log } = await play({ ...migratingPair(await mutant('MigratesDevice', otherSteps)), observe }, [standby])
  expect(log.match(/a1: the gate has refused/g)).toHaveLength(6)
})

test('a deleted promoted instance is demoted with its own parameters', async () => {
  const { property, log } = await play({ ...keptTrial('deleted-primary', spec), predict })
  expect(property).toBeUndefined()
  expect(log).toMatch(/demote of text-\S+ done/)
})

test('a node that is renamed before its new cluster has started does not keep the old name', async () => {
  const like = mutants.find(one => one.machine.name === 'Replicator')
  const changes = [{ from: 'home == None and commitState == None', to: 'home == None' }]
  const faulty = await mutatedSpec({ ...like, decl: { ...like.decl, changes } })
  expect((await play(keptTrial('renamed-at-first-start', spec))).property).toBeUndefined()
  expect((await play(keptTrial('renamed-at-first-start', faulty))).property).toBe('oneNodeEach')
})

test('a node that the CIB lacks does not make each returning node fence itself', async () => {
  const like = mutants.find(one => one.machine.name === 'Controller')
  const changes = [{ from: 'hadQuorum and place() != None', to: 'cib.panics' }]
  const faulty = await mutatedSpec({ ...like, decl: { ...like.decl, changes } })
  expect((await play(keptTrial('unlisted-survivor', spec))).property).toBeUndefined()
  expect((await play(keptTrial('unlisted-survivor', faulty))).property).toBe('recovers')
})

test('the dry run of a cleanup names the start that a failed probe has prevented', async () => {
  const { property, log } = await play({ ...keptTrial('cleaned-probe', spec), predict })
  expect(property).toBeUndefined()
  expect(log).toContain('the dry run predicts: Start worker on a2')
})

test('a patch for a dropped CIB is not applied to the next one with its epoch', async () => {
  const { property, log } = await play({ ...keptTrial('reused-epoch', spec), predict })
  expect(property).toBeUndefined()
  expect(log).toMatch(/epoch 6 .* replaces epoch 7.*stale version: the change is for epoch 7, and the CIB has epoch 8/s)
})

test.each(['slow-member-leaves', 'joins-beside-hung-plan'])('changes wait for a slow member: %s', async name => {
  expect((await play({ ...keptTrial(name, spec), predict })).property).toBeUndefined()
})

test.each([
  ['suspend', true],
  ['stall', false],
])('after a pause of the kind %s, a node finds that its clock was stepped: %s', async (action, isStepped) => {
  const pause = { at: 10_000, kind: 'pause', action, on: ['a1', 'a2'], ms: 30_000 }
  const { property, log } = await play(drawTrial({ spec, setup: pair() }, 1), [pause])
  expect(property).toBeUndefined()
  expect(log.includes('a1: the clock was stepped by +30 s')).toBe(isStepped)
})
