import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type Cluster, satellitesOf } from '../../../../gen/cluster/messages.ts'
import { emptyHistory } from '../../../../gen/cluster/outcomes.ts'
import { asFenced, asLost, asOnline } from '../../../../gen/cluster/peers.ts'
import { asLastReported, independentOf } from '../../../../gen/cluster/remote-grace.ts'
import { runScheduler, type Step, stepsIn, stepsOf } from '../../../../gen/cluster/steps.ts'
import type { NodeEntry } from '../../../../gen/policy/cib.ts'
import { tags } from '../../../../gen/tags.ts'
import { List, mapOf, rec, type SortedMap, setOf } from '../../../core/value.ts'
import { encrypted } from '../../../trace/encrypted.ts'
import { type Admission, clusterOf } from '../cluster.ts'
import { whyNotRemoved } from './nodes.ts'
import { readSupply, supplyText } from './supply.ts'

const satellite = '<node id="101" uname="compute" type="remote"/>'
const onlyRemote = `<rsc_location id="l" rsc="all" resource-discovery="exclusive">
  <rule id="r" score="0"><expression id="e" attribute="#kind" operation="eq" value="remote"/></rule></rsc_location>`

function load(nodes: string, constraints = '', admission: Admission = {}, more = ''): ReturnType<typeof clusterOf> {
  const text = `<cib><configuration><nodes>${nodes}</nodes><resources>
    <primitive id="power" class="stonith" type="fence_x"/>
    <clone id="all"><primitive id="nova" class="ocf" provider="heartbeat" type="Dummy"/></clone>
    ${more}</resources><constraints>${constraints}</constraints></configuration></cib>`
  return clusterOf(text, 'CIB', [{ id: 1, name: 'ring' }], admission)
}

/** The ring node is online. */
function withState(cluster: Cluster | undefined, state: (entry: NodeEntry) => NodeEntry): Cluster {
  const { cib } = cluster as Cluster
  const nodes = new List(cib.nodes.items.map(one => (one.name === 'ring' ? asOnline(one, emptyHistory) : state(one))))
  return rec({ ...cluster, cib: rec({ ...cib, quorate: true, nodes }) }) as Cluster
}

function deedsIn({ cib }: Cluster, steps: SortedMap<number, Step> = stepsOf(cib)): string[] {
  const on = (host: number) => cib.nodes.at(host)?.name
  return [...steps]
    .flatMap(([, { deed }]) => {
      if (deed.kind === tags.RunOperation) return `${deed.job.task} ${deed.job.name} ${on(deed.host)}`
      return deed.kind === tags.FenceNode ? `fence ${on(deed.host)}` : []
    })
    .sort()
}

describe('a satellite in the CIB', () => {
  test('is a remote node that runs no fence device', () => {
    const cluster = withState(load(satellite, onlyRemote).cluster, one => asOnline(one, emptyHistory))
    expect(satellitesOf(cluster).items).toEqual([101])
    expect(deedsIn(cluster)).toEqual([
      'monitor nova compute',
      'monitor power ring',
      'start nova compute',
      'start power ring',
    ])
  })

  test('is fenced if it has never been seen', () => {
    expect(deedsIn(withState(load(satellite).cluster, one => one))).toContain('fence compute')
  })

  test('is fenced also by a release that does not know its mark', () => {
    const unmarked = (entry: NodeEntry) => {
      const blocks = entry.permanent.items.map(one =>
        rec({ ...one, values: mapOf([...one.values].filter(([name]) => name !== '#satellite')) }),
      )
      return rec({ ...entry, permanent: new List(blocks) }) as NodeEntry
    }
    expect(deedsIn(withState(load(satellite).cluster, unmarked))).toContain('fence compute')
  })

  test.each([
    ['<node id="1" uname="other" type="remote"/>', '', /a ring node cannot/],
    ['<node id="101" uname="ring" type="remote"/>', '', /a ring node cannot/],
    ['<node id="102" uname="compute" type="remote"/>', '', /no satellite with nodeid 102/],
    ['<node id="compute" uname="compute" type="remote"/>', '', /remote nodes are not supported/],
    [satellite, '<rsc_ticket id="t" rsc="all" ticket="shop"/>', /tickets are not supported/],
  ])('is refused as %s %s', (nodes, constraints, why) => {
    const { cluster, diagnostics } = load(nodes, constraints, { isListed: id => id === 101 })
    expect(cluster).toBeUndefined()
    expect(diagnostics.map(one => one.message).join()).toMatch(why)
  })

  test('is not where a clone without scores in the CIB is promoted', () => {
    const clone = `<clone id="dbs"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
      <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>`
    const warnings = (nodes: string) => load(nodes, '', {}, clone).diagnostics.map(one => one.message)
    expect(warnings(satellite)).toEqual([expect.stringMatching(/^db is never promoted on a satellite/)])
    expect(warnings('')).toEqual([])
  })

  test('can be removed only when it is known to be down', () => {
    const removing = (state: (entry: NodeEntry) => NodeEntry) =>
      whyNotRemoved(withState(load(satellite).cluster, state), load('').cluster as Cluster)
    expect(removing(one => asOnline(one, emptyHistory))).toMatch(/^compute may still run/)
    expect(removing(one => one)).toMatch(/^compute may still run/)
    expect(removing(asFenced)).toBeUndefined()
  })
})

describe('while a satellite is in its grace period', () => {
  const web = '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>'
  const place = (node: string, score: string, more = '') =>
    `<rsc_location id="at-${node}" rsc="web" node="${node}" score="${score}" ${more}/>`
  const banned = place('compute', '-INFINITY')

  test.each([
    ['starts', 'is banned from it', banned],
    ['starts', 'is exclusive to others', place('ring', '0', 'resource-discovery="exclusive"')],
    ['waits', 'may run there', place('ring', 'INFINITY')],
    ['waits', 'is only not probed there', place('compute', '-5', 'resource-discovery="never"')],
    ['waits', 'is banned only as promoted', place('compute', '-INFINITY', 'role="Promoted"')],
    ['waits', 'precedes what may run there', `${banned}<rsc_order id="o" first="web" then="all"/>`],
    ['waits', 'avoids what may run there', `${banned}<rsc_colocation id="c" rsc="web" with-rsc="all" score="-5"/>`],
  ])('a resource %s that %s', (verdict, _, constraints) => {
    const cluster = withState(load(satellite, constraints, {}, web).cluster, one => asLost(asOnline(one, emptyHistory)))
    const away = setOf([cluster.hosts.get(101) as number])
    const transition = runScheduler(asLastReported(cluster.cib, away))
    const deeds = deedsIn(cluster, independentOf(stepsIn(transition), transition.work, away))
    expect(deeds.filter(one => !/^monitor \w+ ring/.test(one))).toEqual([
      'start power ring',
      ...(verdict === 'starts' ? ['start web ring'] : []),
    ])
  })
})

describe('the parameters of a job', () => {
  const source = encrypted('<cib/>')

  test('arrive as they were, and are not in clear on the way', () => {
    const values = { password: 'hunter2 "\n id="é' }
    const supply = { ofResource: new Map(Object.entries(values)), attributes: { parameters: values, meta: { a: 'b' } } }
    expect(supplyText(source, supply)).not.toContain('hunter2')
    expect(readSupply(supplyText(source, supply))).toEqual(supply)
  })

  test('are not read from other text', async () => {
    const check = (text: string) => readSupply(text) === undefined
    await fc.assert(fc.property(fc.oneof(fc.json(), fc.string()), check), { seed: 45, numRuns: 200 })
  })
})
