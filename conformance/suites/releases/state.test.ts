import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, assert, describe, expect, onTestFinished, test } from 'vitest'
import type { Configuration } from '../../../gen/cluster/messages.ts'
import { loadBooth } from '../../../src/cli/shared/load-booth.ts'
import type { AnyMachine } from '../../../src/core/machine.ts'
import type { Node, NodeState, Stack } from '../../../src/core/stack.ts'
import type { Element } from '../../../src/formats/cib/xml.ts'
import { reservePort } from '../../../src/launch/ports.ts'
import { ask, controlPath } from '../../../src/runtime/control/control.ts'
import { withCurrentCib } from '../../../src/runtime/earlier/cib.ts'
import { withCurrentViews } from '../../../src/runtime/earlier/views.ts'
import { realFiles } from '../../../src/runtime/host/files.ts'
import { openStore, type Stored } from '../../../src/runtime/host/store.ts'
import { epochOf, exportedAt } from '../../../src/runtime/resources/cib/export.ts'
import { recompiled, withEncryptedSource } from '../../../src/runtime/resources/cluster.ts'
import { machineState } from '../../../src/runtime/resources/machines.ts'
import { activeRecordFile } from '../../../src/runtime/resources/records/active-record.ts'
import { memberMachines } from '../../../src/runtime/tickets/configure.ts'
import { startMember } from '../../../src/runtime/tickets/member.ts'
import { generatedMachines, linkMachines, loadSpecs } from '../../../src/spec-loader/load.ts'
import { controllerStack, corosyncStack, remoteStack, satelliteStack } from '../../../src/spec-loader/stacks.ts'
import { unpack } from '../../../src/testing/archives.ts'
import { encodeKept } from '../../../src/trace/events.ts'
import { parseRecheck, verdictFile } from '../../../src/trace/rechecks.ts'
import { updateImports } from './testing/imports.ts'

// conformance/corpus/README.md describes what had happened in each of these clusters.
const data = unpack(
  ...['93b963f', 'ffd3991', 'dc21f0e0', 'f28fc319', '0.5.0', '0.6.0', '0.7.0', '0.8.0'].map(one => `releases/${one}`),
)
afterAll(data.remove)
const at = (...names: readonly string[]): string => path.join(data.folder, ...names)

describe('the state folders of 93b963f', () => {
  test.each([1, 2, 3])('give node %i its ring sequence and its last primary view', async id => {
    expect(durable(`93b963f/ring/node-${id}`, await corosyncStack())).toMatchObject({
      Evs: { stored: id === 2 ? 18 : 14 },
      ViewFilter: { memory: { members: [1, 2, 3], included: true } },
    })
  })
})

describe('the state folders of ffd3991', () => {
  test.each([1, 2])('give node %i the replaced CIB with its constraints', async id => {
    const cib = cibOf(configurationIn(`ffd3991/cluster/node-${id}`, await controllerStack(true)))
    expect(resourcesIn(cib)).toEqual(['idle', 'shop', 'web'])
    expect(attributesOf(cib, 'rsc_location')).toMatchObject([{ rsc: 'web', node: 'beta' }])
    expect(attributesOf(cib, 'rsc_ticket')).toMatchObject([{ rsc: 'shop', ticket: 'shop' }])
    expect(valuesOf(cib, 'idle')).toMatchObject({ 'target-role': 'Stopped' })
  })

  test('give the satellite its last attachment', async () => {
    const { Satellite } = durable('ffd3991/cluster/satellite-101', await satelliteStack())
    expect(Satellite).toMatchObject({ life: 1, bond: { ring: { rep: 1, seq: 9 }, index: 8 } })
  })

  test.each([1, 2, 3])('give member %i the owner of the ticket', async id => {
    expect(await ask(await startedMember('ffd3991/cluster', id), { do: 'ticket-list' })).toMatchObject([
      { ticket: 'shop', leader: '127.77.7.11' },
      { ticket: 'spare', leader: null },
    ])
  })

  test("give a user's machines their durable fields", async () => {
    updateImports(at('ffd3991', 'project'))
    const [server, client] = [await userStack('ffd3991', 'Dispenser'), await userStack('ffd3991', 'Customer')]
    expect(durable('ffd3991/project/.muster/Counter', server, 1)).toEqual({ Dispenser: { last: 3 } })
    expect(durable('ffd3991/project/.muster/Counter', client, 2)).toEqual({ Customer: {} })
  })
})

describe('the state folders of dc21f0e0', () => {
  test.each([1, 2])('give node %i the CIB and its history from the journal', async id => {
    const configuration = configurationIn(`dc21f0e0/cluster/node-${id}`, await controllerStack(true))
    const [cib, earlier] = [cibOf(configuration), cibOf(configuration, 2)]
    const history = configuration.edits.history.items
    expect(history.map(one => one.epoch)).toEqual([7, 6, 5, 4, 3, 2, 1])
    expect(history.at(-1)).toMatchObject({ origin: 1, remark: { summary: 'add the satellite' } })
    expect(['1', '2', 'web'].map(one => valuesOf(cib, one))).toMatchObject([
      { rack: '7' },
      { standby: 'on' },
      { delay: '1ms' },
    ])
    expect(resourcesIn(cib)).toEqual(expect.arrayContaining(['idle', 'job', 'web']))
    expect(resourcesIn(earlier).filter(one => !resourcesIn(cib).includes(one))).toEqual(['old'])
  })

  test('give the satellite its active resources, one of which the CIB no longer has', async () => {
    const folder = 'dc21f0e0/cluster/satellite-101'
    expect(durable(folder, await remoteStack())).toMatchObject({
      RemoteExecutor: { definitions: [['web', { epoch: 6 }]] },
    })
    expect(activeIn(folder)).toEqual(['job', 'old'])
  })

  test.each([
    { id: 1, bid: { value: 100, failback: true }, attributes: {} },
    { id: 2, bid: { value: 50, failback: false }, attributes: { lag: '3' } },
    { id: 3, attributes: {} },
  ])('give member $id the owner, its bid and its attributes', async ({ id, attributes, ...status }) => {
    const socket = await startedMember('dc21f0e0/sites', id)
    expect(await ask(socket, { do: 'ticket-list' })).toMatchObject([{ leader: '127.77.9.11', ...status }])
    expect(await ask(socket, { do: 'ticket-attributes', ticket: 'shop' })).toEqual({ attributes })
  })

  test.each([
    { site: 'a', member: 1, colour: 'green', version: 2 },
    { site: 'b', member: 2, colour: 'red', version: 1 },
  ])(
    'give site $site its copy of the replicated resources, with its version',
    async ({ site, member, colour, version }) => {
      const cib = cibOf(configurationIn(`dc21f0e0/sites/${site}`, await controllerStack(false)))
      expect(valuesOf(cib, 'shop')).toMatchObject({ colour, label: site })
      const machines = [...(await generatedMachines(['ConfigReplica'])).values()]
      expect(durable(`dc21f0e0/sites/booth-${member}/replication.shop`, { name: 'Replicas', machines })).toMatchObject({
        ConfigReplica: { known: [[{ site: 743052164 }, version]] },
      })
    },
  )
})

describe('the state folders of f28fc319', () => {
  test.each([
    { id: 1, what: 'also from the reserve of a full disk', epochs: [5, 4, 3, 2, 1], rack: '9' },
    { id: 2, what: 'up to its shutdown', epochs: [4, 3, 2, 1], rack: undefined },
  ])('give node $id the CIB and its history, $what', async ({ id, epochs, rack }) => {
    const configuration = configurationIn(`f28fc319/cluster/node-${id}`, await controllerStack(false))
    const cib = cibOf(configuration)
    expect(configuration.edits.history.items.map(one => one.epoch)).toEqual(epochs)
    expect(resourcesIn(cib)).toEqual(['idle', 'power', 'shop', 'web'])
    expect([valuesOf(cib, '1').rack, valuesOf(cib, '2').rack]).toEqual(['7', rack])
    expect(attributesOf(cib, 'date_expression')).toMatchObject([{ end: expect.stringMatching(/^2126-/) }])
    expect([cib, cibOf(configuration, 3)].map(one => valuesOf(one, 'idle')['target-role'])).toEqual([
      'Stopped',
      undefined,
    ])
  })

  test('list the resources that were active', () => {
    expect(activeIn('f28fc319/cluster/node-1')).toEqual(['shop', 'web'])
    expect(activeIn('f28fc319/cluster/node-2')).toEqual([])
  })

  test.each([1, 2, 3])('give member %i the owned and the revoked ticket', async id => {
    expect(await ask(await startedMember('f28fc319/cluster', id), { do: 'ticket-list' })).toMatchObject([
      { ticket: 'shop', leader: '127.77.10.11' },
      { ticket: 'spare', leader: null, revoked: true },
    ])
  })

  test("give a user's machine its durable fields, by their serialised names", async () => {
    expect(durable('f28fc319/project/state', await userStack('f28fc319', 'Mutex'))).toEqual({
      Mutex: { top: 'High', tally: [['High', 1]] },
    })
  })
})

describe.each([
  { release: '0.5.0', until: 1_798_831_109_320.1, bytes: 36_471 },
  { release: '0.6.0', until: 1798943595579.4, bytes: 42542 },
  { release: '0.7.0', until: 1799124231085.1, bytes: 45052 },
  { release: '0.8.0', until: 1799579564445, bytes: 45544 },
])('the state folders of $release', ({ release, until, bytes }) => {
  test.each([
    { id: 1, epochs: [5, 4, 3, 2, 1], rack: '9' },
    { id: 2, epochs: [4, 3, 2, 1], rack: undefined },
  ])('give node $id the CIB, its history and the active resource', async ({ id, epochs, rack }) => {
    const folder = `${release}/cluster/node-${id}`
    const configuration = configurationIn(folder, await controllerStack(false))
    const cib = cibOf(configuration)
    expect(configuration.edits.history.items.map(one => one.epoch)).toEqual(epochs)
    expect([cib, cibOf(configuration, 1)].map(resourcesIn)).toEqual([['power', 'web'], ['power']])
    expect([valuesOf(cib, '1').rack, valuesOf(cib, '2').rack]).toEqual(['7', rack])
    expect(attributesOf(cib, 'rsc_location')).toMatchObject([{ rsc: 'web', node: 'beta' }])
    expect(activeIn(folder)).toEqual(['web'])
  })

  test.each([1, 2, 3])('give member %i the owned and the revoked ticket', async id => {
    expect(await ask(await startedMember(`${release}/cluster`, id), { do: 'ticket-list' })).toMatchObject([
      { ticket: 'shop', leader: '127.77.10.11' },
      { ticket: 'spare', leader: null, revoked: true },
    ])
  })

  test('give the verdict of the recheck, and how far it reaches', () => {
    expect(parseRecheck(readFileSync(verdictFile(at(`${release}/cluster/node-1`), 'node'), 'utf8'))).toMatchObject({
      latest: 'accepted',
      until,
      cursor: { bytes },
    })
  })
})

/** The id of the node whose state file is in the folder. */
function ownerOf(folder: string): number {
  return Number(/kept_(\d+)/.exec(readdirSync(at(folder)).join())?.[1])
}

function stateIn(
  folder: string,
  stack: Stack,
  id: number,
  convert: (stored: Stored) => Stored | string = stored => stored,
): NodeState {
  const { state } = openStore(at(folder), stack, id, { adapt: stored => convert(withCurrentViews(stored)) }).kept
  assert(state, `${folder} has no state`)
  return state
}

/** The durable fields as JSON, after they were decoded with today's types. */
function durable(folder: string, stack: Stack, id: number = ownerOf(folder)): Stored {
  return encodeKept(stack, stateIn(folder, stack, id))
}

function configurationIn(folder: string, stack: Stack): Configuration {
  const state = stateIn(folder, stack, ownerOf(folder), stored =>
    withCurrentCib(stored, { recompiled, withEncryptedSource }),
  )
  const stored = machineState({ stack } as Node, state, 'CibStore')?.stored
  assert(stored, `${folder} has no CIB`)
  return stored.current
}

function cibOf(configuration: Configuration, epoch: number = epochOf(configuration)): Element {
  const root = exportedAt(configuration, epoch)
  if ('error' in root) throw new Error(root.error)
  return root
}

function elementsIn(root: Element): Element[] {
  return [root, ...root.children.flatMap(elementsIn)]
}

function attributesOf(root: Element, tag: string): Element['attributes'][] {
  return elementsIn(root).flatMap(one => (one.name === tag ? [one.attributes] : []))
}

function resourcesIn(cib: Element): string[] {
  return attributesOf(cib, 'primitive')
    .flatMap(one => one.id ?? [])
    .sort()
}

/** The name-value pairs of the node or resource with this id. */
function valuesOf(cib: Element, id: string): Record<string, string | undefined> {
  const pairs = elementsIn(cib).flatMap(one => (one.attributes.id === id ? attributesOf(one, 'nvpair') : []))
  return Object.fromEntries(pairs.map(({ name, value }) => [name, value]))
}

function activeIn(folder: string): string[] {
  const list = activeRecordFile(realFiles, at(folder, 'active-resources.json')).load()
  return (list as { readonly probe: { readonly name: string } }[]).map(one => one.probe.name).sort()
}

async function userStack(release: string, machine: string): Promise<Stack> {
  const { program } = await loadSpecs(at(release, 'project', 'spec'))
  assert(program, `the specs of the project of ${release} have errors`)
  return { name: machine, machines: [(await linkMachines(program))(machine)] }
}

/** Starts one ticket member on loopback, and returns its control socket. It runs alone, so it knows only what it has stored. */
async function startedMember(cluster: string, position: number): Promise<string> {
  const folder = at(cluster, `booth-${position}`)
  const conf = await loadBooth(at(cluster, 'booth.conf'))
  assert(conf)
  const self = ownerOf(`${cluster}/booth-${position}/shop`)
  const addresses = new Map(conf.members.map(one => [one.id as number, one.ip as string]))
  const machines = await generatedMachines(memberMachines)
  const mode = { keeps: 'Registry', reports: false, watches: false, floating: false } as const
  const member = await startMember({
    self,
    conf,
    mode,
    folder,
    port: await reservePort([...addresses.values()], 23_415),
    machineOf: name => machines.get(name) as AnyMachine,
    reread: async () => ({ conf }),
    drawIncarnation: () => 1,
    registry: true,
    isSite: conf.members[position - 1]?.role === 'site',
    patience: () => 0,
    seed: 1,
    log: () => {},
  })
  onTestFinished(async () => {
    // The second request ends the wait for the other members.
    member.stop()
    member.stop()
    await member.ended
  })
  return controlPath(folder)
}
