import { expect, test } from 'vitest'
import { type Element, readXml } from '../formats/cib/xml.ts'
import { heldBackByTickets } from './held-by-tickets.ts'

const { root } = readXml(
  `<cib><configuration><resources><group id="site"><primitive id="ip"/><primitive id="web"/></group>
  <primitive id="report"/><primitive id="replica"/><primitive id="other"/></resources><constraints>
  <rsc_ticket id="a" rsc="site" ticket="shop"/><rsc_ticket id="b" rsc="replica" ticket="not.shop"/>
  <rsc_order id="c" first="web" then="report"/></constraints></configuration></cib>`,
  'CIB',
)

test.each([
  [[], ['ip', 'report', 'site', 'web']],
  [['shop'], ['replica']],
])('with the tickets %j, %j are not meant to run', (granted, held) => {
  expect([...heldBackByTickets(root as Element, new Set(granted))].sort()).toEqual(held)
})
