import { type Random, random } from '../../core/random.ts'

/** The fields of `Features` in spec/cluster/models/pairwise/features.mu. The first value of each is its default. */
export const factors = {
  promotion: ['none', 'score', 'location'],
  migration: [false, true],
  notification: [false, true],
  group: [false, true],
  ticket: ['none', 'stop', 'demote', 'fence', 'freeze', 'opposite'],
  unfencing: [false, true],
  quorumPolicy: ['stop', 'freeze', 'demote', 'ignore', 'suicide'],
  onFail: ['default', 'ignore', 'block', 'stop', 'fence', 'standby', 'demote'],
  failureTimeout: [false, true],
  change: ['none', 'restart', 'reload'],
  failing: ['none', 'probe', 'start', 'monitor', 'promote', 'demote', 'stop', 'migrate_to', 'migrate_from', 'notify'],
  everywhere: [false, true],
  slowNode: [1, 2],
} as const

export type Row = { readonly [Name in keyof typeof factors]: (typeof factors)[Name][number] }

const defaults = Object.fromEntries(Object.entries(factors).map(([name, [first]]) => [name, first])) as Row

/** Whether the failing operation runs at all, and its `on-fail` is valid and within the assumptions of the guarantees. */
function isMeaningful(row: Row): boolean {
  const { failing, onFail, promotion, migration, notification, everywhere } = row
  const promotes = promotion !== 'none'
  if ((failing === 'promote' || failing === 'demote') && !promotes) return false
  if (failing.startsWith('migrate') && (!migration || valuesIn(row).some(preventsMigration))) return false
  if (failing === 'none' || failing === 'notify')
    return onFail === 'default' && (failing === 'none' ? !everywhere : notification)
  if (failing === 'stop') return ['default', 'block', 'fence'].includes(onFail)
  if (onFail === 'demote') return promotes && ['promote', 'monitor'].includes(failing)
  return onFail !== 'ignore' || ['start', 'monitor', 'promote'].includes(failing)
}

const valuesIn = (row: Row): string[] => Object.entries(row).map(([name, value]) => `${name}=${value}`)
const preventsMigration = (value: string): boolean => /^(?:(?:ticket|promotion)=(?!none)|change=restart)/.test(value)

/** If a feature prevents the migration, the row does not cover the pairs of migration with its other features. */
export function pairsIn(row: Row): string[] {
  const values = valuesIn(row)
  const isPrevented = values.some(preventsMigration)
  return values
    .flatMap((one, at) => values.slice(at + 1).map(other => [one, other]))
    .filter(pair => !isPrevented || !pair.includes('migration=true') || pair.some(preventsMigration))
    .map(pair => pair.join(' '))
}

export function drawRows(r: Random, count: number): Row[] {
  const rows: Row[] = []
  while (rows.length < count) {
    const row = Object.fromEntries(
      Object.entries(factors).map(([name, values]) => [name, r.pick<unknown>(values)]),
    ) as Row
    if (isMeaningful(row)) rows.push(row)
  }
  return rows
}

/** Greedily chooses rows that contain every meaningful pair of values. A tie goes to the row with more defaults, which has fewer states. */
export function coveringRows(): Row[] {
  let candidates = drawRows(random(1), 10_000)
    .map(row => ({ row, uncovered: pairsIn(row), size: chosenIn(row).length }))
    .sort((a, b) => a.size - b.size)
  const rows: Row[] = []
  while (candidates.length > 0) {
    const best = candidates.reduce((a, b) => (b.uncovered.length > a.uncovered.length ? b : a))
    const covered = new Set(best.uncovered)
    rows.push(best.row)
    candidates = candidates
      .map(one => ({ ...one, uncovered: one.uncovered.filter(pair => !covered.has(pair)) }))
      .filter(one => one.uncovered.length > 0)
  }
  return [...rows, ...recoveredProbes(), ...plainFailures()]
}

/** A failed probe makes a resource count as active, but most values of `on-fail` hide that. These rows recover it under each policy. */
function recoveredProbes(): Row[] {
  return factors.ticket.map((ticket, at) => {
    const quorumPolicy = factors.quorumPolicy[at] ?? 'stop'
    return {
      ...defaults,
      failing: 'probe',
      ticket,
      quorumPolicy,
      promotion: quorumPolicy === 'demote' ? 'score' : 'none',
    }
  })
}

/** The failures of a promotable clone without any other feature that could hide their effects. */
function plainFailures(): Row[] {
  return factors.failing.map((failing): Row => ({ ...defaults, promotion: 'score', failing })).filter(isMeaningful)
}

function chosenIn(row: Row): [string, unknown][] {
  return Object.entries(row).filter(([name, value]) => factors[name as keyof Row][0] !== value)
}

/** The property that the model of this number is known to violate. spec/README.md has the causes. */
const knownViolations: Readonly<Record<number, string>> = {
  5: 'fencedOnce',
  17: 'fencedOnce',
  19: 'fencedOnce',
  22: 'fencedOnce',
  33: 'comesToRest',
  57: 'fencedOnce',
}

const modelsPerFile = 30

/** The texts of the files in spec/cluster/models/pairwise/generated, before they are formatted. */
export function modelFiles(rows: readonly Row[]): string[] {
  const models = rows.map((row, at) => {
    const name = `features${at + 1}`
    const fields = chosenIn(row).map(([field, value]) => `${field}: ${JSON.stringify(value)}`)
    const violated = knownViolations[at + 1]
    return `const ${name}: Features = Features(${fields.join(', ')})
model Pairwise${at + 1} of Pairwise {
  nodes members { Controller { initial: clusterWith(${name}, false) }, DirectedHost { features: ${name} } }
  nodes room { Director { features: ${name} } }
  ${violated ? `expect violated ${violated}` : ''}
}
`
  })
  const header = `/// Some of the models that contain every pair of features. They are generated: \`npx vitest run pairwise --update\`.

use cluster/models/pairwise/features: Features, clusterWith
use cluster/models/pairwise/properties: Pairwise
`
  return Array.from({ length: Math.ceil(models.length / modelsPerFile) }, (_, file) =>
    [header, ...models.slice(file * modelsPerFile, (file + 1) * modelsPerFile)].join('\n'),
  )
}
