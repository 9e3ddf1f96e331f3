import { expect, test } from 'vitest'
import { Executor } from '../../gen/cluster/executor.ts'
import { rec, setOf } from '../core/value.ts'
import { Excerpt } from './excerpt.ts'
import { storyOfExcerpt } from './story-of-excerpt.ts'
import { valueText } from './value-text.ts'

const nodes = [1, 2].map(self => ({ self, stack: { machines: [{ ...Executor, name: 'Evs' }] } }))
const job = rec({ name: 'web', number: null, task: 'monitor', interval: 10_000, expected: 0 })
const stateAt = hop => [{ phase: 'Operational', members: setOf([1, 2]), hop }]

/** Two nodes pass a token each second, and monitor a resource, which fails once. The last token is never received. */
function excerptOf(seconds, options = {}) {
  const excerpt = new Excerpt(options)
  for (let hop = 0; hop < seconds; hop++) {
    const node = nodes[hop % 2]
    const add = (input, before, effects) =>
      excerpt.add({
        node,
        stretch: node,
        time: hop * 1000,
        input,
        before,
        result: { state: stateAt(hop), effects, parts: [] },
      })
    const send = { kind: 'send', to: setOf([3 - node.self]), message: rec({ kind: 'Token', hop: hop + 1 }) }
    add({ kind: 'message', from: 3 - node.self, message: rec({ kind: 'Token', hop }) }, stateAt(hop - 2), [
      { effect: send },
    ])
    const ending = rec({ status: 0, code: hop === 50 ? 7 : 0 })
    add({ kind: 'signal', signal: rec({ kind: 'Ended', job, ending }) }, stateAt(hop), [])
  }
  return excerpt
}

const stepsOf = (excerpt, more = {}) =>
  storyOfExcerpt(excerpt.steps(), { title: '', marks: [], isLost: () => true, ...more }).steps

test('twelve idle hours add no step, and a failed monitor is drawn with the state of its time', () => {
  const steps = stepsOf(excerptOf(12 * 3600))
  expect(steps.map(one => one.takes?.sent)).toEqual([undefined, undefined, 0, undefined, undefined, undefined, 5])
  expect(steps[4].text).toBe('00:00:50.000Z node 1: AgentExited(monitor of web, code 7)')
  expect(steps[4].pictures[0].fields).toEqual({ 'Evs.hop': '50' })
  expect(steps[6]).toMatchObject({ kind: 'lose', text: '11:59:59.000Z node 2: Token to node 1 is lost' })
})

test('a drawing begins with the whole state', () => {
  expect(stepsOf(excerptOf(100))[0].pictures[0]).toMatchObject({
    phase: 'Operational',
    fields: { 'Evs.hop': '0', 'Evs.members': '{1, 2}' },
  })
})

test('a drawing of all steps is cut at its limit', () => {
  expect(excerptOf(6000, { allSteps: true })).toMatchObject({ total: 10_000, cutAt: 5_000_000 })
})

test('names are those of the operator and the spec', () => {
  const steps = stepsOf(excerptOf(60), { nameOf: id => `host${id}` })
  expect(steps[4].text).toBe('00:00:50.000Z host1: AgentExited(monitor of web, code 7)')
})

test('a value is cut, and hides the text of a CIB', () => {
  const value = rec({ source: 'password', ids: setOf(Array(100_000).keys()) })
  expect(valueText(value, { hidesCib: true }, 30)).toBe('(source: 8 bytes, ids: {0, 1, …')
})
