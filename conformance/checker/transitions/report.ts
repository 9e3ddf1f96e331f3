import path from 'node:path'
import { shellWord } from '../../../src/core/shell.ts'
import { clean } from '../../../src/lang/print-diagnostic.ts'
import type { CheckedSeries, CheckedTransition } from './check.ts'

const maxShown = 8

/** Lists each transition that has actions or differences, and then the verdict. */
export function reportSeries({ judgement, transitions, notes }: CheckedSeries): string {
  const accepted = transitions.filter(one => one.judgement === 'accepted')
  const idle = new Set(accepted.filter(one => one.planned.length + one.initiated.length === 0))
  const actions = accepted.reduce((sum, one) => sum + one.initiated.length, 0)
  const differing = transitions.find(one => one.judgement === 'rejected')
  const lines = [
    ...transitions.filter(one => !idle.has(one)).flatMap(transitionLines),
    transitions.length === 0
      ? `${judgement}: no log names one of these inputs: pass pacemaker.log, or the journal, of the node that saved them`
      : `${judgement}: ${accepted.length} of ${transitions.length} transitions match the policy engine (actions: ${actions}, empty transitions: ${idle.size})`,
    ...notes.map(one => `  not checked: ${one}`),
    ...(differing
      ? [
          `  the engine decides as Pacemaker 3 does; for its reasons: muster policy ${shellWord(differing.input)} --why RESOURCE`,
        ]
      : []),
  ]
  return lines.map(line => `${clean(line)}\n`).join('')
}

function transitionLines({
  number,
  input,
  file,
  judgement,
  planned,
  initiated,
  completed,
  differences,
}: CheckedTransition): readonly string[] {
  const head = `transition ${number} (${path.basename(input)})`
  if (judgement !== 'accepted')
    return [
      `${head}: ${judgement}`,
      ...first(
        differences.map(one => `${file}:${one.line}: ${one.text}`),
        maxShown,
      ).map(line => `  ${line}`),
    ]
  return [
    `${head}: ${first(planned.length > 0 ? planned : initiated, 3).join(', ')}${completed ? '' : '; its completion is not in the log'}`,
  ]
}

function first(all: readonly string[], count: number): readonly string[] {
  return all.length > count ? [...all.slice(0, count), `and ${all.length - count} more`] : all
}
