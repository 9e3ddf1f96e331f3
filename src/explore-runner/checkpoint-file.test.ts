import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { noLimits, type Report, type SavedSearch } from '../explore/results/report.ts'
import { defaultSearchOptions, exploring } from '../explore/search/search.ts'
import { ballot, census, closedOf } from '../explore/testing/closed-of.ts'
import { thorough } from '../testing/random.ts'
import { readCheckpoint, writeCheckpoint } from './checkpoint-file.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-checkpoint-'))
afterAll(() => rmSync(folder, { recursive: true }))
const file = path.join(folder, 'search')

const texts = [
  `${ballot}
  model Soup {
    nodes 3 of Voting { peers: nodes, last: 2 }
    world { links soup, lossy reboots <= 1 timers early <= 0 operator Go at any node <= 2 }
    monitors Winners
    sometimes won: exists n in nodes: n.phase == Done
  }`,
  `${ballot}
  model Datagrams {
    nodes 2 of Voting { peers: nodes, last: 2 }
    world { links datagram, duplicating <= 1 crashes <= 1 restarts partitions <= 1 operator Go at any node <= 1 }
    within rounds: forall n in nodes: n.round < 3
    sometimes won: exists n in nodes: n.phase == Done
  }`,
  `${census}
  model Views {
    nodes 3 of Voters
    world { views Regular, Multicast, Deliver partitions <= 1 crashes <= 1 restarts }
    always calm: forall n in alive: n.views < 6
  }`,
]

/** Saves a search after some rounds, resumes it from the file, and returns its report. */
function interrupted(text: string, rounds: number): Report {
  const options = { ...defaultSearchOptions, warm: 60 }
  let put: SavedSearch | undefined
  let left = rounds
  const search = exploring(closedOf(text), noLimits, [], options)
  for (;;) {
    const { done, value } = search.next()
    if (done) return value
    if (left-- > 0) continue
    put = value.save?.()
    break
  }
  writeCheckpoint(file, put as SavedSearch)
  const again = exploring(closedOf(text), noLimits, [], { ...options, resume: readCheckpoint(file) as SavedSearch })
  for (;;) {
    const { done, value } = again.next()
    if (done) return value
  }
}
/** The file omits cached steps, so they run again after resuming and these counts differ. */
const plain = ({ bytes: _, reducerRuns: _r, coverage: _c, ...rest }: Report) => rest

test('a resumed search gives the same report as an uninterrupted one', () => {
  for (const text of texts) {
    const whole = plain(interrupted(text, Number.POSITIVE_INFINITY))
    expect(whole.distinct).toBeGreaterThan(100)
    for (const rounds of thorough ? [0, 1, 4, 7, 11] : [1, 7]) expect(plain(interrupted(text, rounds))).toEqual(whole)
  }
})

test('a damaged file is refused', async () => {
  interrupted(texts[0] as string, 3)
  const good = readFileSync(file)
  await fc.assert(
    fc.property(fc.nat({ max: good.length - 1 }), fc.integer({ min: 1, max: 255 }), fc.boolean(), (at, by, cut) => {
      const bad = Buffer.from(good)
      bad[at] = (bad[at] as number) ^ by
      writeFileSync(file, cut ? good.subarray(0, at) : bad)
      expect(() => readCheckpoint(file)).toThrow(/is not a version 1 checkpoint|is damaged/)
    }),
  )
})
