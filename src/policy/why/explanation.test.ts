import { expect, test } from 'vitest'
import type { Request } from '../crm-simulate/simulate.ts'
import { pairs, played, running } from '../testing/simulated.ts'
import { dummy, type Parts } from '../testing/small-cib.ts'
import { explanationsOf } from './explanation.ts'

const at = (id: string, node: string, score: string, rsc = 'x') =>
  `<rsc_location id="${id}" rsc="${rsc}" node="${node}" score="${score}"/>`
const beside = '<rsc_colocation id="c" rsc="x" with-rsc="y" score="INFINITY"/>'
const disabled = dummy('y', pairs('meta_attributes', { 'target-role': 'Stopped' }))

test.each<[string, Partial<Parts>, Request]>([
  [
    'x runs on b: location big gives b a score of 90; b wins by 95 to 0.',
    { constraints: at('small', 'b', '5') + at('big', 'b', '90') },
    {},
  ],
  [
    'x runs on b: on a, location cli-ban-x, left by a move or ban command, bans it.',
    { constraints: at('cli-ban-x', 'a', '-INFINITY') },
    {},
  ],
  ['x runs on a: the scores are equal (0), and it runs on a already.', {}, {}],
  ['x is to run on b (now stopped): no other node is available.', {}, { nodeDown: ['a'] }],
  [
    'x is to run on b (now on unclean node a): ',
    {
      options: { 'stonith-enabled': 'true' },
      resources: `${dummy('x')}<primitive id="z" class="stonith" type="fence_x"/>`,
    },
    { nodeFail: ['a'] },
  ],
  [
    'failed there too often (start returned 1, error occurred; fail count INFINITY',
    {},
    { opInject: ['x_start_0@a=1'] },
  ],
  ['x cannot start on a: it is blocked due to no quorum.', {}, { quorum: 'false' }],
  ['it needs ticket t, which is not granted', { constraints: '<rsc_ticket id="n" rsc="x" ticket="t"/>' }, {}],
  ['x runs nowhere: fencing is enabled and there is no fence device', { options: { 'stonith-enabled': 'true' } }, {}],
  ['on a and b, no location constraint allows it there', { options: { 'symmetric-cluster': 'false' } }, {}],
  [
    'keeps it with y, which is placed nowhere. y runs nowhere: its target-role is Stopped.',
    { resources: dummy('x') + disabled, constraints: beside },
    {},
  ],
  [
    'the preferences of y, which is colocated with it, contribute 7 for b',
    { resources: `<group id="g">${dummy('x')}${dummy('y')}</group>`, constraints: at('l', 'b', '7', 'y') },
    {},
  ],
])('says: %s', (words, parts, request) => {
  const { decision } = played(running({ resources: dummy('x'), ...parts }), request)
  expect(explanationsOf(decision, 'x')[0]?.explanation.join(' ')).toContain(words)
})
