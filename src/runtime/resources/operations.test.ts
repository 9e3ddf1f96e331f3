import { expect, test } from 'vitest'
import { parametersOf } from './operations.ts'
import { cib, clusterIn, trial } from './testing/cib.ts'

const pair = (name: string, value: string) => `<nvpair id="${name}-${value}" name="${name}" value="${value}"/>`
const only = (node: string, pairs: string) =>
  `<instance_attributes id="of-${node}" score="1"><rule id="r-${node}" score="INFINITY">
    <expression id="e-${node}" attribute="#uname" operation="eq" value="${node}"/></rule>${pairs}</instance_attributes>`
const text = cib(
  trial(
    'web',
    only('beta', pair('state', '/beta')) +
      `<instance_attributes id="all">${pair('state', '/all')}${pair('delay', '1s')}</instance_attributes>`,
  ),
)

test('a rule gives a node parameters of its own', () => {
  expect(parametersOf(clusterIn(text), 1, 'web').get('state')).toBe('/beta')
  expect(parametersOf(clusterIn(text), 1, 'web').get('delay')).toBe('1s')
})
test('a changed CIB is parsed again', () => {
  expect(parametersOf(clusterIn(text.replaceAll('/all', '/new')), 0, 'web').get('state')).toBe('/new')
  expect(parametersOf(clusterIn(text), 0, 'web').get('state')).toBe('/all')
})
test('a resource that is no longer configured has no parameters', () => {
  expect(parametersOf(clusterIn(text), 0, 'old')).toEqual(new Map())
  expect(parametersOf(clusterIn(text), 7, 'web')).toEqual(new Map())
})
