import { type Fixture, inRingOrder, reportOf, settled, underTraffic, waitFor } from './fixture.ts'
import { gap } from './listener.ts'

export async function parentIsKilled(fixture: Fixture): Promise<void> {
  const { fleet, observer, expect } = fixture
  const orphans = (await reportOf(fleet)).satellites.filter(one => one.parent === 1).map(one => one.node)
  const [before, left] = [observer.received.length, observer.left.length]
  const texts = await underTraffic(fixture, 'kill', async () => {
    await waitFor('messages flow', () => observer.received.length > before + 2)
    await fleet.nodes[0]?.kill()
    await settled(fixture)
    const last = Math.max(...orphans.map(id => fleet.adopted.get(id)?.at ?? 0))
    const delay = (last - ([...fleet.rings.values()].at(-1)?.at ?? 0)) / 1000
    fixture.note(`${orphans.length} satellites were adopted ${delay.toFixed(1)} s after the new ring`)
  })
  await inRingOrder(fixture, texts)
  expect(orphans.length > 0, 'node 1 had no satellites')
  expect(observer.left.length === left, `members left the group: ${observer.left.join()}`)
}

/** Messages may be lost, but none is delivered twice, and a satellite that misses one reports a gap. */
export async function allParentsRestart(fixture: Fixture): Promise<void> {
  const { fleet, crowd, conf, observer, expect } = fixture
  const before = observer.received.length
  const texts = await underTraffic(fixture, 'restart', async () => {
    await waitFor('messages flow', () => observer.received.length > before + 2)
    await Promise.all(fleet.nodes.map(node => node.kill()))
    await Promise.all(fleet.nodes.map(node => node.start()))
    await settled(fixture)
  })
  const allSatellites = async (holds: (received: readonly string[]) => boolean) =>
    Object.values(await crowd.received()).every(holds)
  await waitFor('all are in the group again', async () =>
    Object.values(await crowd.members()).every(count => count === conf.satellites.length),
  )
  await crowd.send(conf.satellites[0] as number, 'last')
  await waitFor('all have received the last message', () => allSatellites(received => received.includes('last')))
  const all = Object.entries(await crowd.received()).map(([id, received]) => [id, received.slice(before)] as const)
  for (const [id, received] of all) {
    const messages = received.filter(text => text !== gap)
    const complete = texts.every(text => messages.includes(text))
    expect(new Set(messages).size === messages.length, `satellite ${id} received a message twice: ${received.join()}`)
    expect(complete || received.includes(gap), `satellite ${id} was not told of a gap: ${received.join()}`)
  }
}
