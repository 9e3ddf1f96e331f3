import { expect, test } from 'vitest'
import { deletionsBetween, withDeletions } from '../../../gen/cluster/deletions.ts'
import { emptyHistory, withAgentResult, withOutdatedParameters } from '../../../gen/cluster/outcomes.ts'
import { addBan } from '../../../gen/cluster/planner/bans.ts'
import { idleInput, planTransition } from '../../../gen/cluster/planner.ts'
import { readySteps, type Step, stepsOf, withPredecessors } from '../../../gen/cluster/steps.ts'
import { tags } from '../../../gen/tags.ts'
import { mapOf, rec, setOf } from '../../core/value.ts'
import { decided, dummy, runs } from '../../policy/testing/small-cib.ts'
import { job } from './testing/cib.ts'

test('a resource that may migrate live is not started again', () => {
  const { input } = decided({
    resources: dummy(
      'machine',
      '<meta_attributes id="m"><nvpair id="m-live" name="allow-migrate" value="true"/></meta_attributes>',
    ),
    states: { a: runs('machine') },
    nodes: { a: '<instance_attributes id="i"><nvpair id="i-s" name="standby" value="true"/></instance_attributes>' },
  })
  const tasks = [...stepsOf(input.cib)].flatMap(([, { deed }]) =>
    deed.kind === tags.RunOperation ? [deed.job.task] : [],
  )
  expect(tasks.filter(task => task !== 'monitor')).toEqual(
    expect.arrayContaining(['migrate_to', 'migrate_from', 'stop']),
  )
  expect(tasks).not.toContain('start')
})

test('a cycle of unfencing, stop and probe begins with the unfencing', () => {
  const deeds = [
    { kind: tags.RunOperation, job: job('web', 'stop') },
    { kind: tags.RunOperation, job: job('address', 'monitor') },
    { kind: tags.FenceNode, action: 'on' },
  ]
  const steps = deeds.map(
    (deed, id) =>
      [
        id,
        rec({ deed: rec({ ...deed, host: 0 }), action: id, after: setOf([(id + 1) % 3]), begun: false }) as Step,
      ] as const,
  )
  expect(readySteps(mapOf(steps)).items).toEqual([2])
})

test('a change of parameters is remembered across later actions, until the resource stops', () => {
  const ok = rec({ status: 0, code: 0, at: 0, reason: '' })
  const changed = withOutdatedParameters(withAgentResult(emptyHistory, job('db', 'promote'), ok, true), setOf(['db']))
  const demoted = withAgentResult(changed, job('db', 'demote'), ok, true)
  expect(demoted.histories.at(0)).toMatchObject({
    changedSinceStart: 'Unrecorded',
    outcomes: { items: [{ task: 'demote' }] },
  })
  expect(withAgentResult(demoted, job('db', 'stop'), ok, true).histories.at(0)?.changedSinceStart).toBeNull()
})

test('a demotion after a change of agent leaves the old agent in the history', () => {
  const ok = rec({ status: 0, code: 0, at: 0, reason: '' })
  const promoted = withAgentResult(emptyHistory, job('db', 'promote'), ok, true)
  expect(withAgentResult(promoted, job('db', 'demote', { type: 'Other' }), ok, true).histories.at(0)?.type).toBe(
    'Trial',
  )
})

test('a promotion waits for the demotion of a cloned group that is only half promoted', () => {
  const inner = (id: string, task: string) =>
    runs(id)
      .replace('"start"', `"${task}"`)
      .replace(/<\/?lrm(_resources)?>/g, '')
  const state = (task: string, score: number) =>
    `<transient_attributes><instance_attributes><nvpair name="master-x" value="${score}"/></instance_attributes></transient_attributes>
    <lrm><lrm_resources>${inner('x', task)}${inner('y', 'start')}</lrm_resources></lrm>`
  const { input } = decided({
    resources: `<master id="both"><group id="pair">${dummy('x')}${dummy('y')}</group></master>`,
    states: { a: state('start', 100), b: state('promote', 5) },
  })
  const { steps } = planTransition(idleInput(input.cib))
  const [promotion, demotion] = ['promote', 'demote'].map(
    task =>
      [...steps].find(
        ([, { deed }]) => deed.kind === tags.RunOperation && deed.job.name === 'x' && deed.job.task === task,
      )[0],
  )
  expect(withPredecessors(steps, setOf([promotion])).has(demotion)).toBe(true)
})

test('deleted resources stop in their former order beside a ban that the planner has added', () => {
  const states = { a: (runs('files') + runs('web')).replace('</lrm_resources></lrm><lrm><lrm_resources>', '') }
  const cibWith = (resources: string) =>
    decided({ resources: dummy('other') + resources, states, quorate: false }).input.cib
  const [before, after] = [cibWith(`<group id="site">${dummy('files')}${dummy('web')}</group>`), cibWith('')]
  const cib = withDeletions(after, deletionsBetween(before, after, setOf([])))
  const { steps } = planTransition(idleInput(addBan(cib, 0, 0, 1, 'joined-without-quorum')))
  const stopOf = (name: string) =>
    [...steps].find(([, { deed }]) => deed.job?.name === name && deed.job.task === 'stop')?.[0]
  expect(withPredecessors(steps, setOf([stopOf('files')])).items).toContain(stopOf('web'))
})
