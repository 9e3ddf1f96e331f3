import { existsSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { ResourcesStatus } from '../../../src/runtime/resources/status/status.ts'
import { cibOf, type Resource } from './cib.ts'
import { type Nodes, names, type Snapshot } from './nodes.ts'
import { password } from './secrets.ts'

/** A fault or an operator's action. `expect` waits for a condition, and records a failure if it times out. */
export interface Scenario {
  readonly name: string
  /** The requirements of the scenario, as keys of `missingRequirements` in suite.ts. */
  readonly needs: readonly string[]
  readonly play: (nodes: Nodes, expect: Expect) => Promise<void>
}
export type Expect = (what: string, holds: (now: Snapshot) => boolean) => Promise<void>

/** Real agents, and those for trials: a service that a test can end, and resources that hang, refuse or do not exist. */
export function resourcesIn(folder: string): readonly Resource[] {
  const parameters = { state: `${folder}/trials/`, journal: path.join(folder, 'journal') }
  const trial = { agent: 'ocf:muster:Trial', parameters }
  return [
    { id: 'power', agent: 'stonith:fence_muster', parameters: { password } },
    { id: 'web', ...trial, monitor: 1_000 },
    {
      id: 'service',
      agent: 'ocf:heartbeat:Dummy',
      on: node => ({ state: serviceFile(folder, node) }),
      meta: { 'migration-threshold': '2' },
      monitor: 300,
    },
    { id: 'slow', ...trial, on: node => (node === 'beta' ? { delay: '60s' } : {}), prefers: 'beta', start: 2_000 },
    { id: 'stubborn', agent: 'ocf:muster:Trial', parameters: { ...parameters, fail: refusal(folder) } },
    { id: 'unknown', agent: 'ocf:heartbeat:NoSuchAgent' },
  ]
}

/** While it exists, `service` runs on this node. */
export function serviceFile(folder: string, node: string): string {
  return path.join(folder, `service-${node}`)
}

/** While it exists, `stubborn` cannot be stopped. */
function refusal(folder: string): string {
  return path.join(folder, 'refusal')
}

/** The node of a resource, if the cluster is idle and the resource runs on exactly one. */
const whereIs = (now: Snapshot | ResourcesStatus, resource: string): string | undefined => {
  const on = now.resources.find(one => one.name === resource)?.on ?? []
  return now.settled && on.length === 1 ? on[0] : undefined
}
const runsOn = (now: Snapshot, resource: string, wanted: (node: string) => boolean): boolean => {
  const node = whereIs(now, resource)
  return node !== undefined && wanted(node)
}

export function scenariosIn(folder: string): readonly Scenario[] {
  const now = async (nodes: Nodes) => (await nodes.ask({ do: 'resources' })) as unknown as ResourcesStatus
  return [
    {
      name: 'an agent hangs where its resource is to start: it starts elsewhere',
      needs: [],
      play: async (nodes, expect) => {
        await expect('slow runs elsewhere', seen => runsOn(seen, 'slow', node => node !== 'beta'))
        await expect('its failure is told', seen => seen.of('slow').failures.some(one => one.includes('on beta')))
        await expect('the log says why', () =>
          nodes.logged(/node 2: start of slow failed with 1 \(error\): start took longer than 2000 ms/),
        )
      },
    },
    {
      name: 'an agent is missing on all nodes: nothing else suffers',
      needs: [],
      play: async (nodes, expect) => {
        await expect('all others run', seen =>
          seen.resources.every(one => one.on.length === (one.name === 'unknown' ? 0 : 1)),
        )
        await expect('the log says what is missing', () => nodes.logged(/unknown.*NoSuchAgent/))
        await expect('the page says so', seen => seen.of('unknown').failures.length === 3)
      },
    },
    {
      name: 'a service dies twice: it starts again in place, and then elsewhere',
      needs: ['service'],
      play: async (nodes, expect) => {
        const first = whereIs(await now(nodes), 'service') ?? ''
        const failed = (seen: Snapshot) => seen.of('service').failures.some(one => one.includes(`on ${first}`))
        rmSync(serviceFile(folder, first), { force: true })
        await expect('it runs there again', seen => failed(seen) && whereIs(seen, 'service') === first)
        rmSync(serviceFile(folder, first), { force: true })
        await expect('it runs elsewhere', seen => failed(seen) && runsOn(seen, 'service', node => node !== first))
        await nodes.ask({ do: 'resources-cleanup', resource: 'service' })
        await expect('its failures are forgiven', seen => seen.of('service').failures.length === 0 && seen.settled)
      },
    },
    {
      name: 'a node in standby runs nothing',
      needs: [],
      play: async (nodes, expect) => {
        const node = whereIs(await now(nodes), 'web') ?? ''
        await nodes.ask({ do: 'resources-standby', node, on: true })
        await expect('all went elsewhere', seen => seen.settled && seen.resources.every(one => !one.on.includes(node)))
        await expect('web runs', seen => whereIs(seen, 'web') !== undefined)
        await nodes.ask({ do: 'resources-standby', node, on: false })
        await expect('it is back', seen => seen.settled && seen.is(node) === 'online')
      },
    },
    {
      name: 'a stop fails: its node is fenced, and the resource runs again',
      needs: [],
      play: async (nodes, expect) => {
        const node = whereIs(await now(nodes), 'stubborn') ?? ''
        writeFileSync(refusal(folder), '')
        await nodes.ask({ do: 'resources-standby', node, on: true })
        await expect('the log says that it failed', () => nodes.logged(/stop of stubborn failed/))
        await expect('and that the node is fenced', () => nodes.logged(new RegExp(`${node} is fenced`)))
        rmSync(refusal(folder))
        await expect('it is back, still in standby', seen => seen.settled && seen.is(node) === 'standby')
        await nodes.ask({ do: 'resources-standby', node, on: false })
        await expect('it runs again', seen => seen.is(node) === 'online' && whereIs(seen, 'stubborn') !== undefined)
      },
    },
    {
      name: 'a node dies: its resources start elsewhere',
      needs: [],
      play: async (nodes, expect) => {
        const dead = whereIs(await now(nodes), 'web') ?? ''
        await nodes.node(dead).kill()
        rmSync(serviceFile(folder, dead), { force: true })
        await expect(
          'web runs elsewhere',
          seen => seen.is(dead) === 'offline' && runsOn(seen, 'web', one => one !== dead),
        )
        await nodes.node(dead).start()
        await expect('the node is back', seen => seen.settled && names.every(one => seen.is(one) === 'online'))
      },
    },
    {
      name: 'another CIB: what is gone stops, what is new starts',
      needs: [],
      play: async (nodes, expect) => {
        const kept = resourcesIn(folder).filter(one => one.id === 'power' || one.id === 'web')
        const web = whereIs(await now(nodes), 'web')
        const cib = cibOf({}, [
          ...kept,
          { id: 'fresh', agent: 'ocf:muster:Trial', parameters: { state: `${folder}/trials/` } },
        ])
        await nodes.ask({ do: 'resources-configure', cib })
        await expect('fresh runs', seen => whereIs(seen, 'fresh') !== undefined)
        await expect('the others are gone', seen => seen.settled && seen.resources.length === 3)
        await expect('the service was really stopped', () => names.every(one => !existsSync(serviceFile(folder, one))))
        await expect('web stayed where it was', seen => whereIs(seen, 'web') === web)
      },
    },
  ]
}

/** A control: without fencing, a resource starts elsewhere while the partitioned node is still stopping it. */
export const unfenced: Scenario = {
  name: 'without fencing, a resource starts while its old node still stops it',
  needs: [],
  play: async (nodes, expect) => {
    await expect('web runs on alpha', seen => whereIs(seen, 'web') === 'alpha')
    await nodes.node('alpha').ask({ do: 'cut', nodes: [2, 3] })
    await expect('another node has started it', () => nodes.logged(/node [23]: start of web done/))
  },
}
