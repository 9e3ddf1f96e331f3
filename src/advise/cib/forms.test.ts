import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readCibOrText } from '../../formats/cib/read-cib-or-text.ts'
import { seed, usually } from '../../testing/random.ts'
import { checkCib } from './check.ts'

const nodes = ['elm', 'oak', 'ash']
const tops = ['db-clone', 'pair', 'web']
const pairsOf = (set, id, values) =>
  `<${set} id="${id}">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</${set}>`
const words = values =>
  Object.entries(values)
    .map(pair => pair.join('='))
    .join(' ')

const score = fc.constantFrom('INFINITY', '-INFINITY', '50')
const two = fc.shuffledSubarray(tops, { minLength: 2, maxLength: 2 })
const clusters = fc.record({
  size: fc.integer({ min: 2, max: 3 }),
  promotion: fc.array(fc.constantFrom(undefined, 1001, 10, -1000), { minLength: 3, maxLength: 3 }),
  stickiness: fc.constantFrom(0, 100),
  meta: fc.constantFrom({}, { 'target-role': 'Stopped' }, { 'is-managed': 'false' }, { 'migration-threshold': 2 }),
  location: fc.option(fc.tuple(fc.constantFrom(...tops), fc.constantFrom('elm', 'oak'), score)),
  colocation: fc.option(fc.tuple(two, score, fc.boolean())),
  order: fc.option(fc.tuple(two, fc.boolean())),
})

/** The statements of a cluster, each as XML, crm and pcs text. */
function statementsOf({ size, promotion, stickiness, meta, location, colocation, order }) {
  const monitor = id => `<op id="${id}-monitor" name="monitor" interval="10s"/>`
  const primitive = (id, more = '', ops = '') =>
    `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy">${more}<operations>${monitor(id)}${ops}</operations></primitive>`
  const plain = id => `${id} ocf:pacemaker:Dummy op monitor interval=10s`
  const promoted = 'monitor interval=9s role=Promoted'
  const hasMeta = Object.keys(meta).length > 0
  const webMeta = hasMeta ? ` meta ${words(meta)}` : ''
  const constraints = []
  if (location) {
    const [rsc, node, value] = location
    constraints.push([
      `<rsc_location id="l" rsc="${rsc}" node="${node}" score="${value}"/>`,
      `location l ${rsc} ${value}: ${node}`,
      `pcs constraint location add l ${rsc} ${node} ${value}`,
    ])
  }
  if (colocation) {
    const [[rsc, other], value, byRole] = colocation
    const role = byRole && other === 'db-clone'
    constraints.push([
      `<rsc_colocation id="c" rsc="${rsc}" with-rsc="${other}" score="${value}"${role ? ' with-rsc-role="Promoted"' : ''}/>`,
      `colocation c ${value}: ${rsc} ${other}${role ? ':Promoted' : ''}`,
      `pcs constraint colocation add ${rsc} with ${role ? 'Promoted ' : ''}${other} ${value} id=c`,
    ])
  }
  if (order) {
    const [[first, next], byRole] = order
    const action = byRole && first === 'db-clone' ? 'promote' : 'start'
    constraints.push([
      `<rsc_order id="o" first="${first}" first-action="${action}" then="${next}" then-action="start"/>`,
      `order o Mandatory: ${first}:${action} ${next}:start`,
      `pcs constraint order ${action} ${first} then start ${next} id=o`,
    ])
  }
  return {
    nodes: nodes.slice(0, size).map((name, i) => {
      const own = promotion[i] !== undefined && { 'master-db': promotion[i] }
      return [
        `<node id="${i + 1}" uname="${name}">${own ? pairsOf('instance_attributes', name, own) : ''}</node>`,
        `node ${i + 1}: ${name}${own ? ` attributes ${words(own)}` : ''}`,
        own ? `pcs node attribute ${name} ${words(own)}` : '',
      ]
    }),
    resources: [
      [
        `<primitive id="power" class="stonith" type="fence_ipmilan">${pairsOf('instance_attributes', 'p', { pcmk_delay_max: 5 })}<operations>${monitor('power')}</operations></primitive>`,
        'primitive power stonith:fence_ipmilan params pcmk_delay_max=5 op monitor interval=10s',
        'pcs stonith create power fence_ipmilan pcmk_delay_max=5 op monitor interval=10s',
      ],
      [
        `<clone id="db-clone">${pairsOf('meta_attributes', 'd', { promotable: true })}${primitive('db', '', '<op id="db-9" name="monitor" interval="9s" role="Promoted"/>')}</clone>`,
        `primitive ${plain('db')} op ${promoted}\nclone db-clone db meta promotable=true`,
        `pcs resource create ${plain('db')} ${promoted} promotable`,
      ],
      [
        `<group id="pair">${primitive('low')}${primitive('high')}</group>`,
        `primitive ${plain('low')}\nprimitive ${plain('high')}\ngroup pair low high`,
        `pcs resource create ${plain('low')} --group pair\npcs resource create ${plain('high')} --group pair`,
      ],
      [
        primitive('web', hasMeta ? pairsOf('meta_attributes', 'w', meta) : ''),
        `primitive ${plain('web')}${webMeta}`,
        `pcs resource create ${plain('web')}${webMeta}`,
      ],
    ],
    constraints,
    rsc_defaults: [
      [
        pairsOf('meta_attributes', 'all', { 'resource-stickiness': stickiness }),
        `rsc_defaults resource-stickiness=${stickiness}`,
        `pcs resource defaults resource-stickiness=${stickiness}`,
      ],
    ],
  }
}

function formsOf(cluster) {
  const sections = Object.entries(statementsOf(cluster))
  const text = form => sections.flatMap(([, all]) => all.map(one => one[form])).join('\n')
  const xml = sections.map(([name, all]) => `<${name}>${all.map(([one]) => one).join('\n')}</${name}>`).join('\n')
  return [
    `<cib><configuration><crm_config/>${xml}</configuration><status/></cib>`,
    text(1),
    `pcs cluster setup lab ${nodes.slice(0, cluster.size).join(' ')}\n${text(2)}`,
  ]
}

async function verdictOf(text) {
  const { root, diagnostics, ...read } = readCibOrText(text, 'input')
  const { verdict, findings } = await checkCib('input', root, diagnostics, { faults: 1, now: 1_700_000_000, ...read })
  return [verdict, ...new Set(findings.flatMap(one => (one.severity === 'note' ? [] : one.property)).sort())].join(' ')
}

test('a configuration gets one verdict as XML, as crm text and as pcs commands', async () => {
  const property = fc.property(clusters, async cluster => {
    const [xml, crm, pcs] = await Promise.all(formsOf(cluster).map(verdictOf))
    expect({ crm, pcs }).toEqual({ crm: xml, pcs: xml })
  })
  const noSuccessor = { size: 2, promotion: [1001, -1000], stickiness: 100, meta: {} }
  await fc.assert(property, { seed, numRuns: usually(2), examples: [[noSuccessor]] })
})
