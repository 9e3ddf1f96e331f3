import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Cfg } from '../../../../gen/corosync/cfg.ts'
import type { Multicast } from '../../../../gen/totem/types.ts'
import type { Named } from '../../../core/machine.ts'
import type { Node } from '../../../core/stack.ts'
import { rec, setOf } from '../../../core/value.ts'
import { simClock } from '../../../simulate/sim-clock.ts'
import { configureNode } from '../../control/configure.ts'
import { signalDispatcher } from '../../groups/listeners.ts'
import { createHost } from '../../host/host.ts'
import { u32 } from '../cmap/values.ts'
import type { IpcContext } from '../library.ts'
import { connect, type TestClient } from '../testing/client.ts'
import { errors } from '../wire.ts'
import { cfgLibrary } from './service.ts'
import { nodeAddresses } from './status.ts'

const seed = Number(process.env.MUSTER_SEED ?? 44)
const [kill, shutdown, reply, reload, track] = [2, 3, 4, 7, 10]

/** Node 1 of a ring of two over udpu, which delivers nothing. */
function served() {
  const clock = simClock()
  const sent: Named[] = []
  const { node } = configureNode({ name: 'Cfg', machines: [Cfg] }, 1, {}) as { node: Node }
  const ports = {
    now: clock.now,
    after: (ms: number, fire: () => void) => clock.at(clock.now() + ms, fire),
    send: () => undefined,
    choose: () => 0,
    save: () => undefined,
    record: undefined,
    observe: signalDispatcher([
      { handlerFor: kind => library.handlerFor?.(kind) },
      { handlerFor: kind => (kind === 'Multicast' ? signal => sent.push((signal as Multicast).payload) : undefined) },
    ]),
  }
  const host = createHost(node, ports, { incarnation: 0, changes: false, onHalt: why => expect.fail(why.message) })
  const addresses = new Map([1, 2].map(id => [id, `10.0.0.${id}`]))
  const ring = { transport: {}, addresses: () => addresses, conf: () => ({ totem: { netmtu: 1500 } }) }
  const context = { host, ring, daemon: { log: () => undefined } } as unknown as IpcContext
  const library = cfgLibrary(context, { get: () => u32(700) })
  host.start()
  host.sendSignal(rec({ kind: 'Regular', ring: rec({ rep: 1, seq: 4 }), members: setOf([1, 2]) }))
  return { clock, sent, client: () => connect(library) }
}

async function results(client: TestClient): Promise<number[]> {
  await new Promise(setImmediate)
  return client.responses.map(one => one.u32(16))
}

test('no reply within cfg.shutdown_timeout is a veto, even if another client agrees twice', async () => {
  const { clock, sent, client } = served()
  const [eager, silent, operator] = [client(), client(), client()]
  for (const one of [eager, silent]) one.ask(track)
  operator.ask(shutdown, 24)
  for (const _ of [1, 2]) eager.ask(reply, 24, { 16: 1 })
  clock.run(699)
  expect(await results(operator)).toEqual([])
  clock.run(700)
  expect([await results(operator), sent]).toEqual([[errors.Busy], []])
})

test('kills and reloads do not pile up while the ring delivers nothing', async () => {
  const { sent, client } = served()
  for (let i = 0; i < 40; i++) {
    const one = client()
    one.ask(kill, 288, { 16: 2, 24: 4, 26: 'why' })
    one.ask(reload)
    one.close()
  }
  const last = client()
  last.ask(reload)
  expect(await results(last)).toEqual([errors.TryAgain])
  expect(sent).toEqual([{ kind: 'KillNode', node: 2, reason: 'why' }, ...Array(16).fill({ kind: 'ReloadConfig' })])
})

test('addresses are of the family of the first link', () => {
  const links = ['fe80::1%eth0', '10.0.0.1'].map((address, link) => ({ link, address, connected: true, mtu: 0 }))
  const response = nodeAddresses({ self: 1, knet: true, links: new Map([[1, links]]) }, 1)
  expect(response.toString('hex', 24)).toBe(`0a00000001000000fe80${'0'.repeat(27)}1`)
})

test(`any bytes get a response, or end the connection as malformed (seed ${seed})`, async () => {
  const byte = fc.oneof(fc.constant(0), fc.nat(2), fc.nat(255))
  // A reload waits for the ring, and 8 would reopen the log of the test.
  const id = fc.nat(13).filter(one => one !== reload && one !== 8)
  const property = fc.property(id, fc.array(byte, { maxLength: 300, size: 'max' }), async (kind, body) => {
    const client = served().client()
    const bytes = Buffer.concat([Buffer.alloc(16), Buffer.from(body)])
    bytes.writeInt32LE(kind)
    client.send(bytes)
    await results(client)
    if (client.log.length > 0) expect(client.log).toEqual([expect.stringContaining('malformed request')])
    else expect(client.responses.map(one => one.u32(8) === one.bytes.length)).toEqual([true])
  })
  await fc.assert(property, { seed, numRuns: 300 })
})
