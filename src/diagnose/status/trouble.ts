/** A problem that a status shows, or a condition that its reader might mistake for one. */
export interface Trouble {
  /** An `error` is a present fault, `open` cannot be decided from the status, and a `note` is past or intended. */
  readonly severity: 'error' | 'open' | 'note'
  readonly file: string
  readonly line: number
  /** The first sentence says what is wrong, and the others why. */
  readonly meaning: string
  /** The next command to run, or the next thing to inspect. */
  readonly next?: string
  /** The resource that has failed. */
  readonly resource?: string
  /** The time of that failure, as the status has it. */
  readonly time?: string
  readonly topic?: Topic
}

/**
 * - `inactive`: a node, resource or ticket is switched off, which may be why a resource does not run.
 * - `threshold`: a resource has reached its migration threshold on a node.
 * - `barred`: a failed action keeps a resource off a node.
 * - `no-quorum`: the votes do not suffice.
 * - `twice`: both sides of a split show a resource as started.
 * - `run`: a task or a manual run of an agent has failed, which says nothing of the present state.
 * - `message`: the same holds for a quoted line of a command's output.
 * - `past`: an earlier output has a fault that a later one no longer shows.
 * - `contradicted`: another output does not show the problem, and which is the later one is not known.
 */
export type Topic =
  | 'inactive'
  | 'threshold'
  | 'barred'
  | 'no-quorum'
  | 'twice'
  | 'run'
  | 'message'
  | 'past'
  | 'contradicted'

/** Whether a problem is over, where its topic decides that. */
export const outcomes: Readonly<Partial<Record<Topic, string>>> = {
  run: 'The output of one run cannot tell.',
  message: 'The output of one run cannot tell.',
  past: 'Yes: a later output no longer shows it.',
  contradicted: 'Yes, if the output that does not show it is the later one.',
}

export interface StatusText {
  readonly file: string
  readonly text: string
}

/** One line of a status, without bullet, with single blanks. */
export interface Line {
  readonly file: string
  readonly line: number
  readonly text: string
}

export type Place = Pick<Line, 'file' | 'line'>

export function trouble(severity: Trouble['severity'], { file, line }: Place, meaning: string, next?: string): Trouble {
  return { severity, file, line, meaning, ...(next !== undefined && { next }) }
}

export function about(topic: Topic, problem: Trouble): Trouble {
  return { ...problem, topic }
}

/** Returns a note on something that is switched off. */
export function inactive(at: Place, meaning: string, next?: string): Trouble {
  return about('inactive', trouble('note', at, meaning, next))
}

/** Turns the fault of an earlier output into a note. `evidence` is the clause that says why it is over. */
export function past(problem: Trouble, evidence: string): Trouble {
  const then = problem.meaning.replace(/"[^"]*"| now(?=[.,;])/g, found =>
    found === ' now' ? ' in that output' : found,
  )
  const note = trouble('note', problem, `${then} That is past: ${evidence}.`)
  // Something that was only switched off was no fault.
  return problem.topic === 'inactive' ? note : about('past', note)
}

/** Qualifies a problem that may be over. `evidence` is the clause that says what the other output shows. */
export function contradicted(problem: Trouble, evidence: string): Trouble {
  const meaning = `${problem.meaning} ${evidence}: if that is the later one, this is over.`
  const next = `take the status again${problem.next ? `; only if it still shows this: ${problem.next}` : ''}`
  return { ...problem, severity: 'open', topic: 'contradicted', meaning, next }
}

/** Qualifies a problem by an output without it, which was given later. Only within one file does that prove their order. */
export function followedBy(problem: Trouble, later: Place): Trouble {
  if (problem.severity === 'note') return problem
  return later.file === problem.file
    ? past(problem, `the output in line ${later.line} does not show it`)
    : contradicted(problem, `The output in ${later.file} does not show that`)
}

/** Splits lines into the outputs that begin with a matching line. */
export function outputs(lines: readonly Line[], first: RegExp): readonly (readonly [Line, ...Line[]])[] {
  const all: [Line, ...Line[]][] = []
  for (const line of lines)
    if (first.test(line.text)) all.push([line])
    else if (all.at(-1)?.[0].file === line.file) all.at(-1)?.push(line)
  return all
}
