import { afterEach, expect, test, vi } from 'vitest'
import { Evs } from '../../../../gen/totem/evs.ts'
import { rec } from '../../../core/value.ts'
import { evsCodec } from '../codec.ts'
import { openUdp, type Transport } from '../udp.ts'
import type { KnetSettings } from './settings.ts'
import { openKnet } from './transport.ts'

const port = 20_000 + (process.pid % 10_000)
const on = (link: number, nodes: number[]) => new Map(nodes.map(node => [node, `127.54.${link}.${node}`]))
const message = rec({ kind: 'MergeDetect', ring: rec({ rep: 2, seq: 4 }) })
const soon = (check: () => void) => vi.waitFor(check, { timeout: 20_000, interval: 10 })

const opened: Transport[] = []
afterEach(() => Promise.all(opened.splice(0).map(one => one.close())))

function settingsOf(nodes: number[]): KnetSettings {
  const timers = { pingInterval: 200, pingTimeout: 60_000, pongCount: 0 }
  return {
    mode: 'passive',
    crypto: { cipher: 'none', hash: 'none' },
    compression: { model: 'none', threshold: 100 },
    pmtudInterval: 30_000,
    mtu: undefined,
    key: undefined,
    links: [0, 1].map(link => ({ link, port, sctp: false, priority: 1, ...timers, addresses: on(link, nodes) })),
  }
}

async function open(self: number, nodes: number[], over: 'knet' | 'udpu' = 'knet') {
  const heard = vi.fn()
  const udpu = { self, port, addresses: on(0, nodes), blockUnlisted: true, codec: evsCodec(Evs), deliver: heard }
  const knet = { ...udpu, settings: settingsOf(nodes), keys: [], log: () => undefined }
  const transport = await (over === 'knet' ? openKnet(knet) : openUdp(udpu))
  opened.push(transport)
  return { ...transport, heard }
}

async function relink({ knet }: Transport, settings: KnetSettings): Promise<void> {
  ;(await knet?.prepare(settings))?.commit()
}

test('an unlisted node is not answered until it is listed, and then on every link', async () => {
  const [one, two] = [await open(1, [1]), await open(2, [1, 2])]
  await soon(() => expect(Object.keys(one.counters.all())).toEqual(['unlisted address']))
  await relink(one, settingsOf([1, 2]))
  one.readdress(on(0, [1, 2]))
  for (const node of [one, two]) await soon(() => expect(node.knet?.links().map(link => link.up)).toEqual([true, true]))
  two.send(1, message)
  await soon(() => expect(one.heard).toHaveBeenCalledWith(2, message))
})

test('a link is added and the first one removed, and a link that cannot be bound changes nothing', async () => {
  const nodes = [await open(1, [1, 2]), await open(2, [1, 2])] as const
  const [one, two] = nodes
  const both = settingsOf([1, 2])
  const only = (...links: number[]): KnetSettings => ({
    ...both,
    links: both.links.filter(l => links.includes(l.link)),
  })
  const up = (node: Transport) => node.knet?.links().map(link => [link.link, link.up])
  for (const link of [0, 1, 0]) {
    for (const node of nodes) await relink(node, only(link))
    for (const node of nodes) await soon(() => expect(up(node)).toEqual([[link, true]]))
    one.heard.mockClear()
    two.send(1, message)
    await soon(() => expect(one.heard).toHaveBeenCalledWith(2, message))
  }
  const taken = both.links.map(link => ({ ...link, addresses: on(0, [1, 2]) }))
  await expect(relink(one, { ...both, links: taken })).rejects.toThrow(/^link 1: bind EADDRINUSE/)
  expect(up(one)).toEqual([[0, true]])
})

test('a udpu datagram is counted and dropped', async () => {
  const [one, two] = [await open(1, [1, 2]), await open(2, [1, 2], 'udpu')]
  two.send(1, message)
  await soon(() => expect(one.counters.all()).toMatchObject({ 'no frame of knet': 1 }))
  expect(one.heard).not.toHaveBeenCalled()
})
