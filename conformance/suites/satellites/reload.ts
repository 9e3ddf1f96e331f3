import { createConnection, type Socket } from 'node:net'
import path from 'node:path'
import { listNodes, readKeys, shutDown, trackShutdown } from '../../../src/client/index.ts'
import { type NodeProcess, nodeProcess } from '../../../src/launch/processes.ts'
import { satelliteAddress, satellitePort } from './conf.ts'
import { type Fixture, reportOf, runs, waitFor } from './fixture.ts'
import { listen } from './listener.ts'

const id = 900

/** A `muster satellite` is added by a reload, serves its clients, leaves, returns, and is removed by a reload. */
export async function comesAndGoes(fixture: Fixture): Promise<void> {
  const { fleet, conf, expect } = fixture
  const log: string[] = []
  const satellite = nodeProcess({
    id,
    verb: 'satellite',
    config: fleet.config,
    folder: fleet.folderOf(id),
    seed: 1,
    trace: path.join(path.dirname(fleet.config), `${id}.jsonl`),
    startLimit: 60_000,
    stopLimit: 30_000,
    more: ['--metrics', '0'],
    log: line => void log.push(line),
  })
  const relist = async (satellites: readonly number[]) => {
    fleet.rewrite({ ...conf, satellites })
    for (const node of fleet.nodes) await node.ask({ do: 'reload' })
  }
  const state = async () => (await reportOf(fleet)).satellites.find(one => one.node === id)?.state
  const watcher = await listen(fleet.socketOf(4), 'alone')
  const attached = async () => {
    await waitFor('the new satellite is attached', async () => (await state()) === 'attached')
    await listen(fleet.socketOf(id), 'alone')
    await waitFor('its client is in the group', () => watcher.members === 2)
  }
  try {
    fleet.rewrite({ ...conf, satellites: [...conf.satellites, 2] })
    await runs(
      fixture,
      ['reload', '--state', fleet.folderOf(1)],
      4,
      /CF015: nodeid 2 is already used by the ring node op2/,
    )
    fleet.rewrite({ ...conf, satellites: [...conf.satellites, id] })
    await satellite.start()
    await relist([...conf.satellites, id])
    await attached()
    await servesClients(fixture, log)
    await shutsDown(fixture, satellite)
    await waitFor('it has left', async () => watcher.members === 1 && (await state()) === 'absent')

    await satellite.start()
    const idle = await unauthenticated(fixture, satellite)
    await attached()
    for (const socket of idle) socket.destroy()
    await relist(conf.satellites)
    await waitFor('it is removed', async () => watcher.members === 1 && (await state()) === undefined)
    await waitFor(
      'it has lost quorum',
      async () => !((await satellite.ask({ do: 'status' })) as { quorate: boolean }).quorate,
    )
    expect((await satellite.stop()) === 0, `SIGTERM did not stop it cleanly:\n${log.join('\n')}`)
  } finally {
    await satellite.kill()
    await watcher.client.close()
  }
}

async function servesClients({ fleet, conf, expect }: Fixture, log: readonly string[]): Promise<void> {
  for (const node of [id, 4]) {
    const socket = fleet.socketOf(node)
    const [keys, { ring, satellites }] = [await readKeys({ socket }), await listNodes({ socket })]
    const members = ring.map(one => one.member && one.name).join()
    expect(keys['runtime.satellite'] === (node === id ? 1 : undefined), `node ${node} has the wrong runtime.satellite`)
    expect(
      keys[`satellites.satellite.${conf.satellites.length}.nodeid`] === id,
      `cmap of node ${node} lacks satellite ${id}`,
    )
    expect(members === 'op1,op2,op3,op4', `node ${node} lists the members ${members}`)
    expect(satellites.at(-1)?.name === `sat${id}`, `node ${node} does not list satellite ${id}`)
  }
  const [, url = ''] = /metrics at (\S+)/.exec(log.join('\n')) ?? []
  const metrics = await (await fetch(url)).text()
  expect(/^muster_satellite_quorate 1$.*^muster_satellite_parent [123]$/ms.test(metrics), metrics)
}

async function shutsDown({ fleet, expect }: Fixture, satellite: NodeProcess): Promise<void> {
  const socket = fleet.socketOf(id)
  let agrees = false
  await trackShutdown({ socket, onShutdown: () => agrees })
  const refusal = await shutDown({ socket }).catch((error: Error) => error.message)
  expect(/vetoed/.test(String(refusal)), `a vetoed shutdown gave ${refusal}`)
  agrees = true
  await shutDown({ socket })
  await waitFor('the satellite has exited', () => !satellite.up())
  expect(/exit 0/.test(satellite.surprises().join()), satellite.surprises().join())
}

/** Opens one connection with a wrong greeting, and more idle ones than the satellite keeps. They must not lock a parent out. */
async function unauthenticated({ fleet }: Fixture, satellite: NodeProcess): Promise<Socket[]> {
  const connect = () =>
    createConnection(satellitePort, satelliteAddress(fleet.network, id)).on('error', () => undefined)
  const counted = (name: string) => async () =>
    name in ((await satellite.ask({ do: 'status' })) as { readonly counters: object }).counters
  const wrong = connect().end(Buffer.alloc(2 ** 20))
  await waitFor('a wrong greeting is counted', counted('stranger: no greeting'))
  const idle = Array.from({ length: 150 }, connect)
  await waitFor('displaced connections are counted', counted('stranger: displaced'))
  return [wrong, ...idle]
}
