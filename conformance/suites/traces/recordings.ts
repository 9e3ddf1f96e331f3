import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { AnyMachine } from '../../../src/core/machine.ts'
import { rec } from '../../../src/core/value.ts'
import type { Event } from '../../../src/trace/format.ts'
import type { Judgement } from '../../checker/traces/judgement.ts'
import { resources, satellites, tickets } from './setups.ts'
import { boots, type RunPlan, simulateRun, stops } from './simulate-run.ts'

/** A trace that is stored in traces/, and how it is generated. */
export interface Recording {
  readonly name: string
  readonly judgement: Judgement['judgement']
  readonly plan: RunPlan
  /** Tampers with an event and returns whether it did. It is called for each event until it returns true. */
  readonly forge?: (event: Forged) => boolean
  /** Rewrites the header line. */
  readonly header?: (line: string) => string
}

/** A mutable event whose values are plain JSON. */
// biome-ignore lint/suspicious/noExplicitAny: a forger knows the line, not its types
export type Forged = { -readonly [K in keyof Event]: any }

type Machines = (name: string) => AnyMachine

const three = { nodes: 3, seed: 1 }

/** The stored traces. `npm run conformance -- --record` regenerates them after a spec has changed. */
export const recordings: readonly Recording[] = [
  {
    name: 'boot',
    judgement: 'accepted',
    plan: { ...three, acts: [...boots(0, 1, 2, 3), ...stops(900, 1, 2, 3)] },
  },
  {
    name: 'crash-and-return',
    judgement: 'accepted',
    plan: {
      ...three,
      acts: [...boots(0, 1, 2, 3), { at: 800, kind: 'crash', node: 3 }, ...boots(2200, 3), ...stops(2900, 1, 2, 3)],
    },
  },
  {
    name: 'crash-within-a-step',
    judgement: 'accepted',
    plan: {
      ...three,
      acts: [
        ...boots(0, 1, 2, 3),
        { at: 60, kind: 'crashWithin', node: 2 },
        ...boots(1500, 2),
        ...stops(2200, 1, 2, 3),
      ],
    },
  },
  {
    name: 'split-and-heal',
    judgement: 'accepted',
    plan: {
      ...three,
      acts: [
        ...boots(0, 1, 2, 3),
        { at: 800, kind: 'split', groups: [[1, 2], [3]] },
        { at: 2400, kind: 'heal' },
        ...stops(3300, 1, 2, 3),
      ],
    },
  },
  {
    // Both halves of a pair are quorate after a split: votequorum(5), "two_node". Only fencing makes that safe.
    name: 'pair-split',
    judgement: 'rejected',
    plan: {
      nodes: 2,
      seed: 1,
      options: { twoNode: true },
      acts: [...boots(0, 1, 2), { at: 800, kind: 'split', groups: [[1], [2]] }, ...stops(2400, 1, 2)],
    },
  },
  {
    // The node that runs the resource crashes and is fenced, and another node starts the resource.
    name: 'resource-moves',
    judgement: 'accepted',
    plan: {
      ...three,
      setup: () => resources(),
      acts: [...boots(0, 1, 2, 3), { at: 1200, kind: 'crash', node: 2 }, ...stops(3000, 1, 3)],
    },
  },
  {
    // Without fencing, an isolated node still runs the resource when another node starts it.
    name: 'resource-runs-twice',
    judgement: 'rejected',
    plan: {
      ...three,
      setup: () => resources(false),
      acts: [...boots(0, 1, 2, 3), { at: 1200, kind: 'split', groups: [[2], [1, 3]] }, ...stops(2600, 1, 2, 3)],
    },
  },
  {
    name: 'ticket-changes-sites',
    judgement: 'accepted',
    plan: {
      ...three,
      setup: () => tickets,
      acts: [
        ...boots(0, 1, 2, 3),
        { at: 100, kind: 'tell', node: 1, signal: rec({ kind: 'GrantTicket', immediate: true }) },
        { at: 2000, kind: 'split', groups: [[1], [2, 3]] },
        { at: 9000, kind: 'heal' },
        ...stops(10_000, 1, 2, 3),
      ],
    },
  },
  {
    // The parent of the satellite, node 3, crashes, and the other parent adopts it.
    name: 'satellite-adopted',
    judgement: 'accepted',
    plan: {
      ...three,
      setup: () => satellites,
      options: { twoNode: true },
      acts: [
        ...boots(0, 3, 1, 2),
        { at: 900, kind: 'crash', node: 1 },
        { at: 901, kind: 'tell', node: 3, signal: rec({ kind: 'Lost', peer: 1 }) },
        ...stops(2600, 2, 3),
      ],
    },
  },
  {
    name: 'token-nobody-sent',
    judgement: 'rejected',
    plan: { ...three, acts: [...boots(0, 1, 2, 3), ...stops(500, 1, 2, 3)] },
    forge: ({ input }) => {
      if (input.kind !== 'message' || input.message.kind !== 'Token' || input.message.hop < 5) return false
      input.message.hop += 1
      return true
    },
  },
  {
    name: 'quorum-of-one-vote-too-few',
    judgement: 'rejected',
    plan: { ...three, acts: [...boots(0, 1, 2, 3), ...stops(900, 1, 2, 3)] },
    forge: event => {
      if (!event.changed?.['Votequorum.quorate']) return false
      event.changed['Votequorum.quorum'] = 1
      event.digest = '0'.repeat(16)
      return true
    },
  },
  {
    name: 'another-spec',
    judgement: 'undetermined',
    plan: { ...three, acts: [...boots(0, 1), ...stops(300, 1)] },
    header: line => line.replace(/"hash":"[0-9a-f]+"/, `"hash":"${'0'.repeat(64)}"`),
  },
]

/** The lines of one recording: the nodes' traces in one file. */
export function linesOf({ plan, forge, header }: Recording, machineOf: Machines): string[] {
  let forged = false
  return simulateRun(machineOf, plan).map(({ line }) => {
    if (line.startsWith('{"muster"')) return header ? header(line) : line
    if (!forge || forged) return line
    const event = JSON.parse(line) as Forged
    forged = forge(event)
    return forged ? JSON.stringify(event) : line
  })
}

/** Writes all recordings to a folder, removes obsolete traces from it, and returns the file names. */
export function record(folder: string, machineOf: Machines): string[] {
  mkdirSync(folder, { recursive: true })
  const files = recordings.map(recording => ({
    name: `${recording.name}.${recording.judgement}.jsonl`,
    text: `${linesOf(recording, machineOf).join('\n')}\n`,
  }))
  const names = files.map(file => file.name)
  for (const old of readdirSync(folder))
    if (old.endsWith('.jsonl') && !names.includes(old)) rmSync(path.join(folder, old))
  for (const { name, text } of files) writeFileSync(path.join(folder, name), text)
  return names
}
