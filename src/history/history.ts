import { groupedBy, listed } from '../core/lists.ts'
import type { Entry, Key, Kind, Machine, Period, Recorded, Resource } from './entries.ts'
import { latestAt, union, within, without } from './periods.ts'
import type { ClockErrors } from './timebase.ts'

/** A member writes its grant to the CIB of its site within this time. */
const grantMs = 5000

/** The entries of all recordings in one order, with the names and sites of their machines. */
export class History implements Period {
  readonly entries: readonly Entry[]
  /** Ring nodes and satellites come first, by recording and name. */
  readonly machines: readonly Machine[]
  readonly resources: readonly Resource[]
  readonly notes: readonly string[]
  readonly clocks: ClockErrors
  readonly from: number
  readonly until: number
  /** The names of the recordings that are rings. */
  readonly rings: readonly string[]
  readonly #byKey: ReadonlyMap<Key, Machine>
  readonly #byKind: ReadonlyMap<string, readonly Entry[]>
  readonly #byMachine: ReadonlyMap<string, readonly Entry[]>
  readonly #absences = new Map<Key, readonly Period[]>()
  /** The ring of each ticket member whose grants a ring shows. */
  readonly #ringOf = new Map<Key, string>()

  constructor(parts: readonly Recorded[], clocks: ClockErrors = { skews: [], pace: 1, seams: [] }) {
    this.clocks = clocks
    // The replay of a recording resumes after a halt, and may then know fewer names.
    const machines = parts.flatMap(one => one.machines).sort((a, b) => Number(isNamed(a)) - Number(isNamed(b)))
    this.#byKey = new Map(machines.map(one => [one.key, one]))
    const order = (one: Machine): string =>
      `${Number(isOfTicket(one))} ${one.recording} ${one.kind[0] === 'm' ? 0 : one.kind} ${one.name}`
    this.machines = [...this.#byKey.values()].sort((a, b) => order(a).localeCompare(order(b), 'en', { numeric: true }))
    this.rings = [...new Set(this.machines.filter(one => !isOfTicket(one)).map(one => one.recording))]
    const resources = parts.flatMap(one => one.resources)
    this.resources = [...new Map(resources.map(one => [`${one.recording}/${one.name}`, one])).values()]
    this.notes = [...new Set(parts.flatMap(one => one.notes))]
    this.entries = parts.flatMap(one => one.entries).sort((a, b) => a.at - b.at)
    this.#byKind = groupedBy(this.entries, one => one.kind)
    this.#byMachine = groupedBy(this.entries, one => `${one.kind} ${subjectOf(one)}`)
    this.from = this.all('traced')[0]?.at ?? 0
    const ends = [...this.all('traced').map(one => one.until), this.entries.at(-1)?.at ?? 0]
    this.until = ends.reduce((a, b) => Math.max(a, b), this.from)
    for (const { by, at, ticket, state } of this.all('ticket')) {
      const lease = within(this.all('lease'), at - grantMs, at).findLast(one => one.ticket === ticket)
      if (lease && state === 'granted') this.#ringOf.set(lease.by, this.machine(by).recording)
    }
  }

  /** The entries of a kind, or only those about one machine. */
  all<K extends Kind>(kind: K, about?: Key): readonly Entry<K>[] {
    const found = about === undefined ? this.#byKind.get(kind) : this.#byMachine.get(`${kind} ${about}`)
    return (found ?? []) as readonly Entry<K>[]
  }

  machine(key: Key): Machine {
    return this.#byKey.get(key) ?? { key, id: 0, recording: '', name: key, kind: 'node' }
  }

  /** Several sites may have nodes of one name, which then get that of their site. */
  readonly nameOf = (key: Key): string => {
    const machine = this.machine(key)
    const isShared = this.rings.length > 1 && !isOfTicket(machine) && this.#namesakes(machine) > 1
    return isShared ? `${machine.name} of ${this.siteOf(machine.recording)}` : machine.name
  }

  /** The name of a ring's site: the address of its ticket member if that is known, and otherwise its number. */
  siteOf(ring: string): string {
    const [member] = [...this.#ringOf].find(([, own]) => own === ring) ?? []
    return `site ${member === undefined ? this.rings.indexOf(ring) + 1 : this.machine(member).name}`
  }

  /** The ring of a node, or of a ticket member if that is known. */
  ringOf(key: Key): string | undefined {
    return isOfTicket(this.machine(key)) ? this.#ringOf.get(key) : this.machine(key).recording
  }

  /** The site of a node or member with its nodes, as in `site 10.0.0.1 (alpha and beta)`. */
  siteWithNodes(key: Key): string {
    const ring = this.ringOf(key)
    if (ring === undefined) return `site ${this.machine(key).name}`
    const nodes = this.machines.filter(one => one.recording === ring && one.kind === 'node').map(one => one.name)
    return `${this.siteOf(ring)} (${listed(nodes, 3)})`
  }

  /** The periods in which neither its own trace nor a ring shows that a machine was alive. */
  absencesOf(key: Key): readonly Period[] {
    const known = this.#absences.get(key)
    if (known) return known
    const present = [...this.all('traced', key), ...this.all('contact', key)].map(({ at, until }) => ({
      from: at,
      until,
    }))
    const absences = without(this, union(present))
    this.#absences.set(key, absences)
    return absences
  }

  /** Whether the machine's own trace covers a moment. */
  isTraced(key: Key, at: number): boolean {
    return (latestAt(this.all('traced', key), at)?.until ?? -1) >= at
  }

  /** By how much an event that a machine has recorded at this time may have been later. */
  slackAt(key: Key, at: number): number {
    const period = latestAt(this.all('uncertain', key), at)
    return period && period.until >= at ? period.ms : 0
  }

  #namesakes({ name }: Machine): number {
    return this.machines.filter(one => one.name === name && !isOfTicket(one)).length
  }
}

export function isOfTicket({ kind }: Machine): boolean {
  return kind === 'member' || kind === 'arbitrator'
}

/** The machine that an entry is about. */
export function subjectOf(entry: Entry): Key {
  return 'node' in entry ? entry.node : entry.by
}

function isNamed({ name, id }: Machine): boolean {
  return !name.endsWith(` ${id}`)
}
