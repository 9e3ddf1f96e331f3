import type { Random } from '../../../core/random.ts'
import type { Fault } from '../schedule.ts'
import { namesIn, type Setup, type SiteSetup, type Spare } from '../setup.ts'

/** For a cluster of three: a fourth node, and a successor for each id. */
export const spares: readonly Spare[] = [
  { name: 'a4', nodeid: 4 },
  ...[1, 2, 3].map(nodeid => ({ name: `z${nodeid}`, nodeid })),
]

/** Draws old exports and foreign state folders and, if the setup has spare machines, changes of its nodes. */
export function drawLifeCycle(r: Random, setup: Setup, others: readonly Fault[], duration: number): Fault[] {
  if (setup.booth || setup.ordinaryDay === undefined) return []
  const names = namesIn(setup.sites[0] as SiteSetup)
  const somewhere = (): Pick<Fault, 'at' | 'on'> => ({
    at: r.between(8000, Math.max(8000, duration)),
    on: [r.pick(names)],
  })
  const faults = setup.spares ? drawProcedures(r) : []
  if (r.chance(setup.spares ? 0.6 : 0.15))
    faults.push({ ...somewhere(), kind: 'old-export', action: r.pick(['other-ids', 'old-name']), ms: 0 })
  // A lone node cannot tell a foreign folder from its own after a change of the key. A twin needs intact folders to outweigh it.
  const mayBeTwin = names.length > 2 && !setup.spares && !others.some(one => one.kind.startsWith('state-'))
  if (names.length > 1 && r.chance(0.12)) {
    const action = mayBeTwin && r.chance(0.5) ? 'twin' : 'other-key'
    faults.push({ ...somewhere(), kind: 'state-foreign', unit: 'node', action, ms: r.between(100, 20_000) })
  }
  return faults
}

function drawProcedures(r: Random): Fault[] {
  const id = r.between(1, 3)
  const [old, subject] = [`a${id}`, `z${id}`]
  const grow = { kind: 'add-node', subject: 'a4' } as const
  const steps = r.pick<readonly Pick<Fault, 'kind' | 'subject' | 'action'>[]>([
    [{ kind: 'rename-node', subject }],
    [{ kind: 'replace-node', subject }],
    [{ kind: 'replace-node', subject, action: 'hastily' }],
    [grow, { kind: 'remove-node' }],
    [grow, { kind: 'remove-node' }, { kind: 'add-node', subject }],
  ])
  const at = r.between(5000, 25_000)
  const faults = steps.map((step, i): Fault => ({ ...step, at: at + i, on: [old], ms: 0 }))
  const later = at + steps.length * r.between(5000, 30_000)
  return [...faults, { at: later, kind: 'kill', unit: 'node', on: [steps.at(-1)?.subject ?? 'a4'], ms: 20_000 }]
}
