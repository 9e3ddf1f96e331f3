import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { random } from '../../../core/random.ts'
import { boothKeys } from '../../../formats/booth/booth-conf.ts'
import { clusterOptions, enumOptions, metaOptions, operationOptions } from '../../../formats/cib/option-names.ts'
import { readCib } from '../../../formats/cib/read-cib.ts'
import { cibShape } from '../../../formats/cib/schema/elements.ts'
import type { Shape, ShapeOf } from '../../../formats/cib/schema/shape.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { type CorosyncConf, readCorosyncConf } from '../../../formats/corosync-conf.ts'
import { deviceWords, nodelistWords, nodeWords, quorumWords, rootWords } from '../../../formats/vocabulary.ts'
import { editedCib, edits, factsOf } from '../cib.ts'
import { editedLayout, type Layout, textOf } from '../layouts.ts'
import type { Setup, SiteSetup } from '../setup.ts'
import { drawCluster } from '../simulate.ts'
import { undrawnOptions } from '../testing/undrawn-options.ts'

const seeds = 500
const constraints = { rsc_ticket: 'constraints', rsc_order: 'constraints', 'fencing-level': 'fencing-topology' }
const keyworded = ['loss-policy', 'kind']
const byAction = (name: string): string => name.replace(/^pcmk_\w+_(timeout|retries|action)$/, 'pcmk_ACTION_$1')

function shapeAt(...path: string[]): Shape {
  const blank = { attributes: {}, children: [] } as unknown as Element
  return path.reduce((shape, name) => (shape.children.get(name) as ShapeOf)(blank), cibShape(blank))
}

function withKeywords(name: string, { attributes }: Shape, attribute: string): string[] {
  return (attributes.get(attribute)?.expected ?? '').split(/, | or /).map(word => `${name}=${word.toLowerCase()}`)
}

/** The options in the vocabularies and the schema that Muster reads its files by. Fence devices have none, so their code is searched. */
function acceptedOptions(): Set<string> {
  const sections = { quorum: quorumWords, 'quorum.device': deviceWords, nodelist: nodelistWords, node: nodeWords }
  const fencer = globSync('src/{runtime/resources/{agents/fence-*,fencing/*},policy/devices}.ts')
    .filter(file => !file.endsWith('.test.ts'))
    .map(file => readFileSync(file, 'utf8').replaceAll(/\$\{\w+\}|\(\.\+\)/g, 'any'))
  return new Set([
    ...rootWords.sections.flatMap(name => (name in sections ? [] : `${name}.*`)),
    ...Object.entries(sections).flatMap(([section, { keys }]) =>
      Object.keys(keys).flatMap(key => (/^(ring\d_addr|name|nodeid)$/.test(key) ? [] : `${section}.${key}`)),
    ),
    ...boothKeys.map(key => `booth.${key}`),
    ...clusterOptions,
    ...metaOptions,
    ...operationOptions,
    ...[...enumOptions].flatMap(([name, values]) => values.map(value => `${name}=${value}`)),
    ...withKeywords('on-fail', shapeAt('configuration', 'resources', 'primitive', 'operations', 'op'), 'on-fail'),
    ...Object.entries(constraints).flatMap(([element, section]) => {
      const shape = shapeAt('configuration', section, element)
      return [...shape.attributes.keys()].flatMap(key => [
        `${element}.${key}`,
        ...(keyworded.includes(key) ? withKeywords(`${element}.${key}`, shape, key) : []),
      ])
    }),
    ...fencer.flatMap(text => text.match(/pcmk_[a-z_]*[a-z]\b/g) ?? []).map(byAction),
  ])
}

function inCib({ name, attributes, children }: Element): string[] {
  const prefix = name in constraints ? `${name}.` : name === 'op' ? '' : undefined
  const pairs =
    name === 'nvpair' ? [[attributes.name, attributes.value]] : prefix === undefined ? [] : Object.entries(attributes)
  const own = pairs.flatMap(([key = '', value = '']) => [
    `${prefix ?? ''}${byAction(key)}`,
    `${prefix ?? ''}${key}=${value.toLowerCase()}`,
  ])
  return [...own, ...children.flatMap(inCib)]
}

const plain = readCorosyncConf(
  'totem {\nversion: 2\n}\nnodelist {\nnode {\nnodeid: 1\nring0_addr: 10.0.0.1\n}\n}\nquorum {\ndevice {\nmodel: none\n}\n}\n',
  'corosync.conf',
).conf as CorosyncConf

/** An option counts if its value differs from the default. */
function inConf({ quorum, nodes, dynamic }: CorosyncConf): string[] {
  const differing = (section: string, given: object, defaults: object = {}): string[] =>
    Object.entries(given).flatMap(([key, value]) =>
      value === defaults[key as keyof object]
        ? []
        : `${section}.${key.replaceAll(/[A-Z]/g, one => `_${one.toLowerCase()}`)}`,
    )
  return [
    ...differing('quorum', quorum, plain.quorum),
    ...differing('quorum.device', quorum.device ?? {}, plain.quorum.device),
    ...(nodes.some(one => one.votes !== 1) ? ['node.quorum_votes'] : []),
    ...(dynamic ? ['nodelist.dynamic'] : []),
  ]
}

function inSetup({ sites, booth }: Setup): string[] {
  const ofBooth = booth
    ? [...booth.conf.spans.keys(), ...booth.conf.tickets.flatMap(one => [...one.written.keys()])]
    : []
  return [
    ...sites.flatMap(site => [...inConf(site.conf), ...inCib(readCib(site.cib, 'CIB').root as Element)]),
    ...ofBooth.map(key => `booth.${key}`),
  ]
}

/** The options that the simulated operators set, in a whole CIB or in a text. */
function inEdits(site: SiteSetup): string[] {
  const facts = factsOf(site)
  const [resource = ''] = facts.primitives.keys()
  const versions = edits.flatMap(how =>
    ['node', 'resource'].map(scope =>
      editedCib(facts, {
        serial: 1,
        maintenance: { scope, name: scope === 'node' ? 'a1' : resource },
        edit: { how, resource, node: 'a1' },
      }),
    ),
  )
  let [layout, next]: [Layout, number] = [{ bundles: [], orders: [] }, 0]
  for (let i = 0; i < 5; i++) ({ layout } = editedLayout(random(i), layout, 'add', () => next++))
  return [
    ...versions.flatMap(cib => inCib(readCib(cib, 'CIB').root as Element)),
    ...textOf(layout).toLowerCase().split(/\s+/),
  ]
}

test('each option that Muster accepts is drawn, or is listed with the reason why it is not', () => {
  const setups = Array.from({ length: seeds }, (_, seed) => drawCluster(seed))
  const drawn = new Set([...setups.flatMap(inSetup), ...inEdits(setups[0]?.sites[0] as SiteSetup)])
  const listed = Object.values(undrawnOptions).flatMap(names => names.trim().split(/\s+/))
  expect([...acceptedOptions().difference(drawn)].sort()).toEqual(listed.sort())
  expect(setups.some(({ booth }) => booth?.conf.tickets.length === 2)).toBe(true)
  expect(setups.some(({ booth, sites }) => booth && sites[0]?.cib.includes('on-fail="block"'))).toBe(true)
})
