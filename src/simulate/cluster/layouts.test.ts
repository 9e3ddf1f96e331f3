import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { schedule } from '../../../gen/policy/scheduler.ts'
import { stopped } from '../../../gen/policy/state.ts'
import { random } from '../../core/random.ts'
import { readObjects } from '../../formats/cib/crm/read.ts'
import { schemaErrors } from '../../formats/cib/schema/validate.ts'
import { bare, readVerbatim } from '../../formats/cib/verbatim.ts'
import { applied } from '../../policy/edits/apply.ts'
import { withOverridesRecorded } from '../../policy/edits/authorship.ts'
import { banned } from '../../policy/edits/placement.ts'
import { disabled, enabled, inMaintenance } from '../../policy/edits/roles.ts'
import { rebased } from '../../policy/edits/swap.ts'
import { inputOf } from '../../policy/input.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { seed, usually } from '../../testing/random.ts'
import { cloneEdits, editedLayout, layoutEdits, layoutOf, serviceOf, textOf, topOf } from './layouts.ts'

const online = 'in_ccm="true" crmd="online" join="member" expected="member"'
const empty = readVerbatim(
  `<cib validate-with="pacemaker-3.7" have-quorum="1"><configuration><crm_config/><nodes><node id="1" uname="a"/></nodes><resources/><constraints/></configuration><status><node_state id="1" uname="a" ${online}/></status></cib>`,
  'CIB',
).root

const applying = layout => root =>
  applied(root, readObjects(`property stonith-enabled=false\n${textOf(layout)}`), 'file').root

/** The scheduler's view of each service: whether it is disabled, unmanaged, or may not run on the only node. */
function holdsIn(root) {
  const { work } = schedule(inputOf(bare(root), 1).cib)
  return work.resources.items
    .filter(one => one.sort === 'Primitive')
    .map(one => ({
      service: serviceOf(one.name),
      disabled: one.target === stopped,
      unmanaged: !one.managed,
      placed: one.place !== null,
    }))
}

function operator(runSeed) {
  const r = random(runSeed)
  let count = 0
  const edited = (root, how) => editedLayout(r, layoutOf(root), how, () => ++count).layout
  let root = empty
  for (let i = 0; i < 3; i++) root = applying(edited(root, 'add'))(root)
  const banning = new Set()
  function command(cib) {
    const { bundles } = layoutOf(cib)
    if (bundles.length === 0) return cib
    const bundle = r.pick(bundles)
    const member = bundle.clone || r.chance(0.5) ? undefined : r.pick(bundle.members)
    const id = member ?? topOf(bundle)
    const ban = () => {
      for (const one of member ? [member] : bundle.members) banning.add(serviceOf(one))
      return banned(cib, { resource: id, node: 'a' })
    }
    const edits = [() => disabled(cib, id), () => inMaintenance(cib, id, true), () => enabled(cib, topOf(bundle)), ban]
    return withOverridesRecorded(cib, r.pick(edits)())
  }
  return { r, root, banning, command, drawn: cib => edited(cib, r.pick([...layoutEdits, ...cloneEdits])) }
}

test(`no edit of a file ends a hold, and a second apply changes nothing (seed ${seed})`, async () => {
  let held = 0
  const property = fc.property(fc.nat(), runSeed => {
    const { r, banning, command, drawn, ...first } = operator(runSeed)
    let { root } = first
    for (let step = 0; step < 6; step++) {
      while (r.chance(0.5)) root = command(root)
      const [before, edit] = [holdsIn(root), applying(drawn(root))]
      root = edit(root)
      expect(schemaErrors(root)).toEqual([])
      expect(edit(root)).toBe(root)
      for (const now of holdsIn(root)) {
        const was = before.find(one => one.service === now.service)
        if (was?.disabled) expect(now, `step ${step}`).toMatchObject({ disabled: true })
        if (was?.unmanaged) expect(now, `step ${step}`).toMatchObject({ unmanaged: true })
        if (banning.has(now.service)) expect(now, `step ${step}`).toMatchObject({ placed: false })
        if (was?.disabled || was?.unmanaged) held++
      }
    }
  })
  await fc.assert(property, { seed, numRuns: usually(40), endOnFailure: true })
  expect(held).toBeGreaterThan(40)
})

test(`a change that comes first survives, or the later one is refused (seed ${seed})`, async () => {
  const outcomes = new Set()
  const property = fc.property(fc.nat(), runSeed => {
    const { r, root: before, command, drawn } = operator(runSeed)
    const edit = applying(drawn(before))
    const after = edit(before)
    const other = r.chance(0.5) ? command(before) : applying(drawn(before))(before)
    let both: typeof before
    try {
      both = rebased({ before, after, edit }, other)
    } catch (error) {
      if (!(error instanceof WrongRequest)) throw error
      return void outcomes.add('refused')
    }
    outcomes.add('merged')
    const membersOf = root => layoutOf(root).bundles.flatMap(one => one.members)
    for (const one of [after, other]) {
      const [old, now] = [membersOf(before), membersOf(one)]
      expect(membersOf(both)).toEqual(expect.arrayContaining(now.filter(id => !old.includes(id))))
      expect(membersOf(both).filter(id => old.includes(id) && !now.includes(id))).toEqual([])
    }
    for (const { service } of holdsIn(other).filter(one => one.disabled))
      expect(holdsIn(both).filter(one => one.service === service && !one.disabled)).toEqual([])
  })
  await fc.assert(property, { seed, numRuns: usually(60), endOnFailure: true })
  expect(outcomes).toEqual(new Set(['merged', 'refused']))
})
