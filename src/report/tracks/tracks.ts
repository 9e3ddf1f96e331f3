/* The data of a page's timeline. The script in `../page` draws it, so it consists of plain JSON. Times are milliseconds since 1970. */

export interface Span {
  readonly from: number
  readonly until: number
}

export interface Tracks extends Span {
  /** The clock of the axis, such as `UTC`. */
  readonly clock: string
  readonly tracks: readonly Track[]
  /** In the order of their beginning. */
  readonly incidents: readonly Shown[]
  /** The index of the incident on which the page opens. */
  readonly opening: number
  /** Logs show no status. */
  readonly cluster?: Cluster
}

export interface Track {
  readonly section: 'Nodes' | 'Tickets' | 'Resources' | 'Fence devices' | (string & {})
  readonly name: string
  readonly note: string
  /** A node's own colour, which the bars of its resources share. */
  readonly colour?: number
  /** It is a member of the group in the last track that is no member. */
  readonly isMember?: boolean
  readonly bars: readonly Bar[]
  readonly marks: readonly Mark[]
}

/** Each has a pattern or an outline of its own, so that colour is never the only sign. */
export type Look =
  | ('up' | 'promoted' | 'changing' | 'failed' | 'inquorate' | 'reported' | 'unknown' | 'off' | 'stopped')
  | ('fencing' | 'delay' | 'setting' | 'outage' | 'phase')

export interface Bar extends Span {
  readonly look: Look
  readonly label: string
  /** It stands in for a label that does not fit. Without it, the label is cut at a word. */
  readonly brief?: string
  readonly colour?: number
  /** Bars that overlap lie in different lanes of their track. An outage shades all of them. */
  readonly lane: number
  readonly details: Details
}

export interface Mark {
  readonly at: number
  /** The default is the first. */
  readonly lane?: number
  readonly sign: 'start' | 'stop' | 'failure' | 'change' | 'event'
  readonly details: Details
}

/** What the page says of a selection. */
export interface Details {
  readonly title: string
  readonly rows?: readonly (readonly [label: string, text: string])[]
  readonly step?: StepLink | undefined
}

/** A step in the sequence diagram of a recording. */
export interface StepLink {
  readonly recording: string
  readonly node: number
  readonly at: number
  /** The number of its event in the node's trace. Without it, the node's first step from that time on is meant. */
  readonly index?: number | undefined
}

/** An incident. */
export interface Shown extends Span {
  readonly sentence: string
  /** `outage` also stands for a rejected step, and for a fault whose effect is unknown. After a `fault`, all resources kept running. */
  readonly severity: 'outage' | 'fault' | 'minor'
  /** Each is drawn as a numbered line across all tracks. */
  readonly events: readonly ShownEvent[]
  readonly outages: readonly (readonly [name: string, move: string, length: string, phases: string])[]
}

export interface ShownEvent {
  readonly at: number
  /** It has happened between `at` and this time. */
  readonly latest?: number
  /** Its number in the answer on the same page. The default is its position. */
  readonly number?: number
  readonly text: string
  readonly step?: StepLink | undefined
}

/** What the status at any moment is derived from. Machines are given by their index. */
export interface Cluster {
  readonly machines: readonly { readonly name: string; readonly site: string; readonly isSatellite: boolean }[]
  readonly views: readonly View[]
  readonly parents: readonly (Span & { readonly satellite: number; readonly parent: number })[]
  readonly fencings: readonly { readonly at: number; readonly node: number; readonly by: number }[]
  readonly grants: readonly (Span & { readonly site: string; readonly ticket: string })[]
  readonly resources: readonly {
    readonly name: string
    readonly stays: readonly (Span & { readonly node: number; readonly role: string })[]
    readonly sites: readonly string[]
  }[]
}

/** The ring of one node, while its trace lasts. */
export interface View extends Span {
  readonly node: number
  readonly ring: string
  readonly members: readonly number[]
  /** It is absent until the ring has decided, and while the node forms the next one. */
  readonly quorate?: boolean | undefined
  /** The former members, each with the time at which it was last heard. */
  readonly lost: readonly { readonly node: number; readonly since: number; readonly isClean: boolean }[]
}
