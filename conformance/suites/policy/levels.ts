import { type Element, readXml, within } from '../../../src/formats/cib/xml.ts'
import { simulationText } from '../../../src/policy/crm-simulate/simulate.ts'
import { actionsOf, type Decision, dotText } from '../../../src/policy/decide.ts'
import { scoresText } from '../../../src/policy/scores.ts'
import type { SchedulerTest } from './corpus.ts'

/** Compares one aspect of a decision with Pacemaker's, and returns the missing (-) and surplus (+) lines. */
type Level = (test: SchedulerTest, decision: Decision) => readonly string[]

export const levels = {
  L1: (test, decision) => differences(actionsIn(test.expected('exp')), actionsDecided(decision)),
  L2: (test, decision) => differences(distinctLines(test.expected('dot')), distinctLines(dotText(decision))),
  L3v: (test, decision) => differences(scoreValues(test.expected('scores')), scoreValues(scoresText(decision))),
  L4: (test, { input: { document } }) =>
    firstDifference(test.expected('summary'), simulationText(document.root, document.now, test.at)),
} satisfies Record<string, Level>

export function differences(wanted: readonly string[], found: readonly string[]): readonly string[] {
  const surplus = new Map<string, number>()
  for (const line of wanted) surplus.set(line, (surplus.get(line) ?? 0) - 1)
  for (const line of found) surplus.set(line, (surplus.get(line) ?? 0) + 1)
  return [...surplus].filter(([, count]) => count !== 0).map(([line, count]) => `${count < 0 ? '-' : '+'}${line}`)
}

export function rootOf(text: string): Element {
  const { root, diagnostics } = readXml(text, 'test')
  if (!root) throw new Error(diagnostics.map(one => one.message).join('; '))
  return root
}

/** The actions of a transition graph in XML. */
export function actionsIn(graph: string): readonly string[] {
  return rootOf(graph)
    .children.flatMap(synapse => within(synapse, 'action_set')?.children ?? [])
    .map(({ name, attributes: a }) => `${name} ${a.operation_key ?? a.operation} ${a.on_node ?? ''}`)
}

export function actionsDecided(decision: Decision): readonly string[] {
  return actionsOf(decision).map(({ element, key, node }) => `${element} ${key} ${node?.name ?? ''}`)
}

/** Compares line by line, ignoring whitespace. */
function firstDifference(wanted: string, found: string): readonly string[] {
  const lines = (text: string) => [...text.split('\n').filter(line => line.trim() !== ''), '(the end)']
  const bare = (line = '') => line.replace(/\s/g, '')
  const [theirs, ours] = [lines(wanted), lines(found)]
  const at = theirs.findIndex((line, i) => bare(line) !== bare(ours[i]))
  return at < 0 ? [] : [`-${theirs[at]?.trim()}`, `+${ours[at]?.trim()}`]
}

export function distinctLines(text: string): readonly string[] {
  return [...new Set(text.split('\n').map(line => line.trim().replace(/\s+/g, ' ')))].filter(line => line !== '')
}

/** Returns the score lines without the name of the function that printed them. */
export function scoreValues(text: string): readonly string[] {
  return distinctLines(text.replace(/^[a-z_0-9]+:/gm, ''))
}
