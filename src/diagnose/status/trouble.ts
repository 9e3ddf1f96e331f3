/** A problem that a status shows, or a condition that its reader might mistake for one. */
export interface Trouble extends Problem {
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

/** The data of a problem. Later passes decide by these fields, and never by its sentences. */
export interface Problem {
  readonly kind?: ProblemKind
  /** The nodes, links, peers or resources that a problem of this kind concerns. */
  readonly names?: readonly string[]
  /** The first sentence, where a later pass replaces the others, or where it quotes a full stop. */
  readonly headline?: string
  /** The reason of an agent or a task, with which the first sentence ends. */
  readonly quoted?: string
  /** The evidence without the conclusion, for an answer that has drawn it already. */
  readonly detail?: string
  /** The meaning of the message that the problem quotes. */
  readonly explanation?: string
}

/** The kinds of problems that another output, a command or a log may qualify. A `lost` node is unclean because it has left. */
export type ProblemKind =
  | ('inquorate' | 'refused-without-quorum' | 'votes-missing' | 'no-dc' | 'link-down' | 'loopback')
  | ('corosync-down' | 'pacemaker-down' | 'no-status' | 'unit' | 'long-silent')
  | ('lost' | 'unclean' | 'locks-await-fencing' | 'no-fence-device' | 'offline' | 'standby' | 'maintenance')
  | ('maintenance-mode' | 'unmanaged' | 'disabled' | 'stopped' | 'instance-barred' | 'unmonitored' | 'move-constraint')
  | ('drbd' | 'drbd-standalone' | 'drbd-disconnected' | 'drbd-blocked' | 'drbd-constraint')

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
  'inactive' | 'threshold' | 'barred' | 'no-quorum' | 'twice' | 'run' | 'message' | 'past' | 'contradicted'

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

export function ofKind(kind: ProblemKind | undefined, problem: Trouble, names?: readonly string[]): Trouble {
  return { ...problem, ...(kind && { kind }), ...(names && { names }) }
}

export function hasKind(problem: Problem | undefined, ...kinds: readonly ProblemKind[]): boolean {
  return problem?.kind !== undefined && kinds.includes(problem.kind)
}

export function problemOf({ kind, names, headline, quoted, detail }: Problem): Problem {
  return {
    ...(kind && { kind }),
    ...(names && { names }),
    ...(headline && { headline }),
    ...(quoted && { quoted }),
    ...(detail && { detail }),
  }
}

/** Ends a sentence with a quoted reason. */
export function quotedEnd(reason: string): string {
  return `: "${reason}".`
}

/** Splits a text after its first sentence. */
export function firstAndRest(text: string, headline?: string): [first: string, rest: string] {
  const first = headline ?? /^.*?[\w")]\.(?= )/.exec(text)?.[0] ?? text
  return [first, text.slice(first.length + 1)]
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
  const note = { ...trouble('note', problem, `${then} That is past: ${evidence}.`), ...problemOf(problem) }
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
