import type { ObservedQuorum } from '../quorum/scenario.ts'
import type { Comparison, Mismatch } from './compare.ts'
import type { Scenario, Setup, Step } from './generate.ts'

/** Describes a scenario up to and including a step, which is counted from 0. */
export function formatScenario({ nodes, muster, setup, steps }: Scenario, upTo: number): string[] {
  const what = muster.length === 0 ? 'all corosync' : `Muster on ${muster.join(', ')}, corosync on the others`
  return [
    `${nodes.length} nodes, ${what}; ${formatSetup(setup)}`,
    ...steps.slice(0, upTo + 1).map((step, i) => `${i + 1}. ${formatStep(step)}${formatDelay(step)}`),
  ]
}

function formatSetup({ votes, quorum }: Setup): string {
  const weights = [...votes].map(([node, own]) => `node ${node} has ${own}`)
  return [quorum.join(', ') || 'no options', weights.length > 0 ? `votes: ${weights.join(', ')}` : []].flat().join('; ')
}

function formatDelay({ nextAfterMs }: Step): string {
  return nextAfterMs === undefined ? '' : `; ${nextAfterMs} ms later`
}

function formatStep(step: Step): string {
  switch (step.kind) {
    case 'cut':
      return `the network is cut: ${step.groups.map(group => `{${group.join(', ')}}`).join(' | ')}`
    case 'heal':
      return 'the network heals'
    case 'start':
      return `${step.nodes.join(', ')} boot`
    case 'kill':
      return `node ${step.node} is killed`
    case 'leave':
      return `node ${step.node} leaves in good order`
    case 'reload':
      return `at node ${step.at} and those it reaches corosync.conf is read again: ${formatSetup(step.setup)}`
    case 'expect':
      return `at node ${step.at}: corosync-quorumtool -e ${step.votes}`
    case 'revote':
      return `at node ${step.at}: corosync-quorumtool -n ${step.node} -v ${step.votes}`
    case 'release':
      return `at node ${step.at}: corosync-cmapctl -s quorum.cancel_wait_for_all u8 1`
  }
}

/** Describes the differences, after the steps that led to them. */
export function formatComparison(scenario: Scenario, { violations, first }: Comparison): string[] {
  const last = first?.step ?? scenario.steps.length - 1
  return [...formatScenario(scenario, last), ...(first ? formatTable(scenario, first) : []), ...violations.slice(0, 4)]
}

const columns = ['members', 'quorate', 'expected', 'highest', 'total', 'quorum', 'flags'] as const

/** A table with a row for each node. A cell that differs reads `observed ≠ predicted`. */
function formatTable(scenario: Scenario, { rows }: Mismatch): string[] {
  const cells = rows.map(({ node, real, model, fields }) => [
    `node ${node}${scenario.muster.includes(node) ? ' (Muster)' : ''}`,
    ...columns.map(column => {
      if (!real && !model) return 'down'
      const same = !fields.includes(column) && !fields.includes('up')
      return same ? cell(real, column) : `${cell(real, column)} ≠ ${cell(model, column)}`
    }),
  ])
  const table = [['', ...columns], ...cells]
  const widths = table[0]?.map((_, i) => Math.max(...table.map(row => row[i]?.length ?? 0))) ?? []
  return table.map(row =>
    row
      .map((text, i) => text.padEnd(widths[i] ?? 0))
      .join('  ')
      .trimEnd(),
  )
}

function cell(seen: ObservedQuorum | undefined, column: (typeof columns)[number]): string {
  const value = seen?.[column]
  if (seen === undefined) return 'down'
  if (column === 'quorate') return value ? 'yes' : 'no'
  return Array.isArray(value) ? value.join(' ') : String(value || '-')
}
