import { expect, test } from 'vitest'
import { Excerpt } from './excerpt.ts'
import { storyOfExcerpt } from './story-of-excerpt.ts'

const resumes = { index: 0, state: { Evs: { phase: 'Operational', members: [1, 2] } } }
const headers = [1, 2].map(node => ({ node, resumes, machines: [{ name: 'Evs' }] }))
const job = { name: 'web', number: null, class: 'ocf', task: 'monitor', interval: 10_000 }

/** Two nodes pass a token each second, and monitor a resource, which fails once. */
function excerptOf(seconds, options = {}) {
  const excerpt = new Excerpt(options)
  for (let hop = 0; hop < seconds; hop++) {
    const node = 1 + (hop % 2)
    const add = more =>
      excerpt.add({ node, index: hop >> 1, time: hop * 1000, effects: [], ...more }, headers[node - 1])
    const effects = [{ kind: 'send', to: [3 - node], message: { kind: 'Token', hop: hop + 1 } }]
    add({
      input: { kind: 'message', from: 3 - node, message: { kind: 'Token', hop } },
      effects,
      changed: { 'Evs.hop': hop },
    })
    add({ input: { kind: 'signal', signal: { kind: 'Ended', job, ending: { code: hop === 50 ? 7 : 0, at: hop } } } })
  }
  return excerpt
}

test('twelve idle hours add no step, and a failed monitor is drawn with the state of its time', () => {
  const { steps } = storyOfExcerpt('', excerptOf(12 * 3600), [])
  expect(steps.map(one => one.takes?.sent)).toEqual([undefined, undefined, 0, undefined, undefined])
  expect(steps[4].text).toBe('00:00:50.000Z node 1: Ended(monitor of web, ending: (code: 7, at: 50))')
  expect(steps[4].pictures[0].fields).toEqual({ 'Evs.hop': '50' })
})

test('a window begins with the whole state', () => {
  const [first] = storyOfExcerpt('', excerptOf(100, { since: 60_000 }), []).steps
  expect(first.pictures[0]).toMatchObject({
    phase: 'Operational',
    fields: { 'Evs.hop': '60', 'Evs.members': '[1, 2]' },
  })
})

test('a drawing of all steps is cut at its limit', () => {
  expect(excerptOf(6000, { allSteps: true })).toMatchObject({ total: 10_000, cutAt: 5_000_000 })
})
