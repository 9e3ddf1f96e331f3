import path from 'node:path'
import { expect, test } from 'vitest'
import type { SourceTree } from '../lang/elaborate/context.ts'
import { analyse } from './analysis.ts'
import { type Cursor, definitionOf } from './definition.ts'
import { hoverOf } from './hover.ts'
import { type Occurrence, occurrenceAt } from './syntax.ts'

/** Many things are called `wait` and `Busy`, and there is a type error. */
const text = `use muster/totem/types: Regular
type Job = { wait: text }
type Mood = Calm | Busy
signal Busy(wait: bool)
machine Other { phases Busy, Off }
machine Desk {
  config { wait: duration }
  phases Idle, Busy
  state {
    /// So far.
    wait: int = 0
    job: Job = Job(wait: "")
    mood: Mood = Calm
  }
  timer wait = config.wait
  fn twice(k: int): int = 2 * k
  fn raise(inout level: int, step: int?) { if step is Some(rise) { level := level + rise } }
  on Busy(wait: long) { become Busy  arm wait  wait := twice(wait)  job.wait := 1  mood := Calm }
  on Regular(ring, members) { for m in members { let all = { m }  wait := ring.seq + size(all) } }
  on wait { let all = [job]  job := all[0] }
}
stack Desks = Desk
model M {
  nodes 1 of Desks { wait: 1s }
  always low: forall n in nodes: n.wait < 3 or n.phase == Busy
  expect violated low
}`
const folder = path.resolve('/nowhere/spec')
const analysis = await analyse(folder, new Map([[path.join(folder, 'a.mu'), text]]))
const source = analysis.trees.at(-1) as SourceTree

function at(marked: string): Cursor {
  const offset = text.indexOf(marked.replace('^', '')) + marked.indexOf('^')
  return { analysis, source, ...(occurrenceAt(source.tree, offset) as Occurrence) }
}

test.each([
  ['config.^wait', 'wait: duration'],
  ['{ ^wait: 1s', 'wait: duration'],
  ['arm ^wait', 'timer wait = config.wait'],
  ['on ^wait', 'timer wait = config.wait'],
  ['twice(^wait)', 'wait: int = 0\nSo far.'],
  ['n.^wait', 'wait: int = 0\nSo far.'],
  ['Job(^wait', 'wait: text'],
  ['job.^wait', 'wait: text'],
  ['(^wait: long', 'wait: bool'],
  ['^long', 'long: bool'],
  ['on ^Busy', 'signal Busy(wait: bool)'],
  ['become ^Busy', 'phases Idle, Busy'],
  ['== ^Busy', 'phases Idle, Busy'],
  [':= ^Calm', 'Calm: Mood'],
  [':= ^twice', 'fn twice(k: int): int'],
  ['fn ^raise', 'fn raise(inout level: int, step: int?)'],
  ['+ ^rise', 'rise: int'],
  ['size(^all)', 'all: set<Node>'],
  ['^all[0]', 'all: list<Job>'],
  ['^size(', 'size(…): int'],
  ['= ^Desk', 'machine Desk'],
  ['^n.wait', 'n: node with Desk'],
])('hover at %s', (marked, wanted) => {
  expect(hoverOf(at(marked))?.replace(/^```muster\n|\n```/g, '')).toBe(wanted)
})

test('definitions lead into the library, and from an expectation to its property', () => {
  for (const marked of ['on ^Regular', 'ring.^seq'])
    expect(definitionOf(at(marked))?.source.module).toBe('muster/totem/types')
  expect(definitionOf(at('violated ^low'))?.name).toBe(at('always ^low').name)
})

test('a name in a part of a machine leads to the other file, also by its source name', async () => {
  const part = 'use b: Go\npart of A { on Go { count := config.most + box.size } }'
  const whole = `signal Go as "Push"  type Box = { size as "big": int }
machine A { config { most: int }  state { count as "n": int = 0  box: Box = Box(1) }  include p }`
  const analysis = await analyse(
    folder,
    new Map([
      [path.join(folder, 'b.mu'), whole],
      [path.join(folder, 'p.mu'), part],
    ]),
  )
  const source = analysis.trees.at(-1) as SourceTree
  for (const name of ['Go', 'count', 'most', 'size']) {
    const found = definitionOf({
      analysis,
      source,
      ...(occurrenceAt(source.tree, part.lastIndexOf(name)) as Occurrence),
    })
    expect([found?.source.module, found?.name.span.start]).toEqual(['b', whole.indexOf(name)])
  }
})
