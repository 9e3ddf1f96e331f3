import { satelliteIds } from './conf.ts'
import { type Fixture, inRingOrder, reportOf, runs, settled, underTraffic } from './fixture.ts'

/** An operator moves satellites while they send. No client notices. */
export async function commands(fixture: Fixture): Promise<void> {
  const { fleet, crowd, conf, observer, expect } = fixture
  const third = conf.satellites.length / 3
  const satellites = (node: number, words: string, code: number, pattern: RegExp) =>
    runs(fixture, ['satellite', ...words.split(' '), '--state', fleet.folderOf(node)], code, pattern)
  const loads = async () => {
    await settled(fixture)
    const parents = Object.values(await crowd.parents())
    return satelliteIds(4, 1)
      .map(node => parents.filter(parent => parent === node).length)
      .join()
  }
  const id = (await reportOf(fleet)).satellites.find(one => one.parent !== 3)?.node as number

  await satellites(
    4,
    'list',
    0,
    /^101 +sat101 +\S+:5495 +attached +op[123] .*^4 +op4 +no parent +0 +0$.*^(\d+) of \1 /ms,
  )
  await satellites(1, `move sat${id} op4`, 1, /cannot move sat\d+ to op4: that node is not a parent/)
  await satellites(1, 'move nobody op1', 4, /there is no satellite with the name or nodeid nobody/)
  const texts = await underTraffic(fixture, 'commands', async () => {
    await satellites(1, `move sat${id} op3`, 0, /^moved 1 satellite;/)
    expect((await crowd.parents())[id] === 3, `satellite ${id} does not have node 3 as its parent`)
    await satellites(
      2,
      'drain op1 --json',
      0,
      /^\{"changed":true,"moved":\[\{"satellite":\d+,"from":1,"to":[23]\}.*"failed":\[\]/,
    )
    const drained = await loads()
    expect(drained === `0,${1.5 * third},${1.5 * third},0`, `after the drain the loads are ${drained}`)
    const metrics = (await fleet.scrape(2)).split('\n')
    const attached = `muster_satellites{state="attached"} ${3 * third}`
    for (const line of [attached, 'muster_parent_drained{parent="1"} 1', 'muster_parent_satellites{parent="1"} 0'])
      expect(metrics.includes(line), `the metrics lack ${line}`)
    await satellites(3, 'undrain 1', 0, /^moved 0 satellites/)
    await satellites(4, 'rebalance', 0, RegExp(`^moved ${third} satellites; op1 has ${third}, op2 has ${third},`))
    const balanced = await loads()
    expect(balanced === `${third},${third},${third},0`, `after rebalancing the loads are ${balanced}`)
  })
  await inRingOrder(fixture, texts)
  expect(observer.left.length === 0, `members left the group: ${observer.left.join()}`)
}
