import { dateIn } from './dates.ts'
import { latestView } from './succession.ts'
import { contradicted, hasKind, type Line, type Place, type Trouble } from './trouble.ts'
import { isOnline, type View } from './view.ts'

/** The time of an output is within this many lines of what it says about quorum. */
const mostDistance = 20

type Qualifier = (problem: Trouble) => Trouble

/**
 * A lack of quorum that one tool shows may be over if the other shows quorum with all nodes later. Returns the qualifiers for the
 * problems of crm_mon and for those of the votes. `isComplete`: corosync has all its votes.
 */
export function quorumDoubts(
  lines: readonly Line[],
  views: readonly View[],
  isComplete: boolean,
): { readonly ofMonitor: Qualifier; readonly ofVotes: Qualifier } {
  const view = latestView(views)
  const isWhole = view?.coordinator?.quorate && [...view.nodes.keys()].every(node => isOnline(view, node))
  const files = [...new Set(lines.map(({ file }) => file))]
  const dates = lines.flatMap(at => {
    const time = dateIn(/^(?:Date|Last updated): (.*)/.exec(at.text)?.[1] ?? '')
    return time === undefined ? [] : { ...at, time }
  })
  const timeAt = ({ file, line }: Place) =>
    dates.findLast(one => one.file === file && one.line <= line + 2 && one.line >= line - mostDistance)?.time ??
    Number.NaN
  const follows = (a: Place, b: Place) =>
    (timeAt(a) - timeAt(b) || files.indexOf(a.file) - files.indexOf(b.file) || a.line - b.line) > 0
  const doubtedBy = (later: Place | undefined) => (problem: Trouble) =>
    later && problem.severity === 'error' && hasKind(problem, 'inquorate', 'lost') && follows(later, problem)
      ? contradicted(problem, `The output in ${later.file}:${later.line} has quorum`)
      : problem
  return {
    ofMonitor: doubtedBy(isComplete ? lines.findLast(({ text }) => text.startsWith('Total votes:')) : undefined),
    ofVotes: doubtedBy(isWhole ? view.coordinator?.at : undefined),
  }
}
