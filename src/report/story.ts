/**
 * An execution as a space-time diagram, with one lane per node and an arrow per message. It is built from a counterexample or a
 * recorded trace, and is the input of the HTML, Mermaid and ShiViz renderers.
 */
export interface Story {
  readonly title: string
  /** The violated property. A recorded trace has none. */
  readonly property?: string
  /** The text of that property, or a note about a trace. */
  readonly text?: string
  /** What else the checker has found, as sentences. */
  readonly remarks?: readonly string[]
  readonly nodes: readonly number[]
  /** The names of the nodes, if they have any. */
  readonly names?: readonly string[]
  readonly steps: readonly StoryStep[]
  /** The index of the step at which the cycle of a liveness counterexample begins. */
  readonly loop?: number
  /** The messages of a counterexample that were sent, and neither received nor lost in a step. */
  readonly undelivered?: readonly Arrow[]
  /** The state of each node before the first step. */
  readonly start: readonly NodeSnapshot[]
}

export interface StoryStep {
  /** The kind of step, which selects how it is drawn: `deliver`, `lose`, `timer`, `operator`, `crash`, `split`, … */
  readonly kind: string
  /** The index in `nodes` of the node that takes the step. A network event has none. */
  readonly at?: number
  readonly text: string
  readonly changes: readonly string[]
  /** The message that is received or lost. */
  readonly takes?: Arrow
  /** The messages that the step sends, each with the index of its receiver. */
  readonly sends: readonly { readonly to: number; readonly name: string }[]
  /** The new states of the nodes that changed, with their indices. */
  readonly pictures: readonly (NodeSnapshot & { readonly node: number })[]
  /** A description of the partitions, cut links and paused nodes after the step. It is empty if there are none. */
  readonly network: string
  /** The timestamp in milliseconds, in a recorded trace. */
  readonly time?: number
  /** The number of its event in its node's trace. */
  readonly event?: number
  /** Why the checker has rejected it. */
  readonly rejection?: string
}

/** A message between two indices of `nodes`. `sent` is the index of the step that sent it, or -1 if that precedes the story. */
export interface Arrow {
  readonly sent: number
  readonly from: number
  readonly to: number
  readonly name: string
}

export interface NodeSnapshot {
  readonly up: boolean
  /** The node is not `up`, and may yet be running: its trace has a gap. */
  readonly unknown?: boolean
  /** The phase of the first machine that has phases. */
  readonly phase: string
  /** The state fields by name, formatted in the syntax of the spec language. */
  readonly fields: Readonly<Record<string, string>>
  /** Whether `fields` leaves out those that equal the node's previous picture. */
  readonly partial?: boolean
}
