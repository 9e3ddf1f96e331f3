import { dateIn } from './dates.ts'
import { contradicted, type Line, past, type Trouble } from './trouble.ts'

/** One output of `ha-manager status`. */
interface Output {
  /** The latest time at which one of its working managers has reported. */
  time: number
  readonly nodes: Set<string>
  isDisarmed?: true
}

const working =
  /^((?:service|lrm|master) \S+) \((?:[\w.-]+, )?(started|starting|disabled|migrate|relocate|active|idle)[,)]|^(fencing) (armed)/

const stale = /^\S+ \S+ \(old timestamp.*, (.*)\)$/
const day = 86_400_000

/**
 * Compares the outputs of `ha-manager status`. The result qualifies the problem of a guest or manager that another output of its
 * cluster shows in another state: it is past if that output is later, and possibly over if their order is unknown.
 */
export function comparerOf(lines: readonly Line[]): (at: Line, found: Trouble) => Trouble | [] {
  const outputs = outputsOf(lines)
  const shown = new Map<string, { readonly state: string; readonly output: Output }>()
  for (const [at, output] of outputs) {
    const [, subject = '', state] = working.exec(at.text)?.filter(Boolean) ?? []
    if (state && !(output.time < (shown.get(subject)?.output.time ?? Number.NaN))) shown.set(subject, { state, output })
  }
  return (at, found) => {
    const own = outputs.get(at)
    // Disarming freezes every guest, and is reported once.
    if (own?.isDisarmed && at.text.endsWith(', freeze)')) return []
    const days = Math.floor(((own?.time ?? 0) - (dateIn(stale.exec(at.text)?.[1] ?? '') ?? Number.NaN)) / day)
    const problem: Trouble =
      days >= 7
        ? {
            ...found,
            kind: 'long-silent',
            meaning: `${found.meaning} By its timestamp, it has been silent for ${days} days.`,
          }
        : found
    const other = problem.severity !== 'note' && shown.get(/^fencing|^\S+ \S+/.exec(at.text)?.[0] ?? '')
    if (!own || !other || other.output.time < own.time || !isSameCluster(own, other.output)) return problem
    // A guest whose start fails is starting at each retry, and one that is disabled still does not run.
    if (other.output.time > own.time && !/^(?:starting|disabled)$/.test(other.state))
      return past(problem, `a later output shows it as ${other.state}`)
    return contradicted(problem, `Another output shows it as ${other.state}`)
  }
}

function isSameCluster(a: Output, b: Output): boolean {
  return a.nodes.size === 0 || b.nodes.size === 0 || [...a.nodes].some(node => b.nodes.has(node))
}

/** Returns the output of each line. One begins with its line about quorum or the master, or after other text. */
function outputsOf(lines: readonly Line[]): ReadonlyMap<Line, Output> {
  const outputs = new Map<Line, Output>()
  let output: Output | undefined
  let last: Line | undefined
  for (const at of lines) {
    if (!/^(?:quorum|master|fencing|lrm|service) /.test(at.text)) continue
    if (!output || /^(?:quorum|master) /.test(at.text) || last?.file !== at.file || at.line > last.line + 2)
      output = { time: Number.NaN, nodes: new Set() }
    const [, node] = /^(?:master|lrm) (\S+) \(/.exec(at.text) ?? []
    const time = dateIn(/^\S+ \S+ \((?!old).*, (.*)\)$/.exec(at.text)?.[1] ?? '')
    if (node) output.nodes.add(node)
    if (time !== undefined) output.time = Math.max(output.time || 0, time)
    if (at.text.startsWith('fencing disarmed')) output.isDisarmed = true
    outputs.set(at, output)
    last = at
  }
  return outputs
}
