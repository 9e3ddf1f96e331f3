import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { ethernet, ipv4, pcap, udp } from '../../../src/formats/testing/captures.ts'
import type { ByteOrder } from '../../../src/formats/totem/bytes.ts'
import { encodePacket } from '../../../src/formats/totem/encode-packet.ts'
import type { Mcast } from '../../../src/formats/totem/packet.ts'
import { encodeGroupMessage, encodePayload } from '../../../src/formats/totem/payload.ts'
import { encodeService } from '../../../src/formats/totem/service.ts'
import { swapped } from '../../../src/formats/totem/testing/swap.ts'
import { unpack } from '../../../src/testing/archives.ts'
import { checkSample } from './samples.ts'
import { checkFile, wire, wireFiles } from './suite.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-wire-'))
afterAll(() => rmSync(folder, { recursive: true }))

const body = encodeService({ kind: 'VotequorumNodeInfo', nodeid: 1, votes: 1, expectedVotes: 3, flags: 8 })
const whole = encodeGroupMessage({ groups: ['a'], body }, 'little')
const header = { nodeid: 1, targetNodeid: 0 }
function mcast(seq: number, payload: Uint8Array, order: ByteOrder = 'little'): Uint8Array {
  const ring = { rep: 1, seq: 5 }
  const fields = { header, systemFrom: 1, seq, thisSeqno: seq, ring, nodeId: 0, guarantee: 0, order } as const
  return encodePacket({ kind: 'Mcast', ...fields, payload } satisfies Mcast)
}
/** All fields of the body are numbers of 32 bits. */
const swappedMessage = encodeGroupMessage({ groups: ['a'], body: Uint8Array.from(Buffer.from(body).swap32()) }, 'big')
const first = encodePayload({ fragmented: 1, continuation: 0, pieces: [whole, whole.slice(0, 9)] }, 'little')
const second = encodePayload({ fragmented: 0, continuation: 1, pieces: [whole.slice(9)] }, 'little')
const capture = (payloads: Uint8Array[]) =>
  pcap(
    1,
    payloads.map(one => ethernet(ipv4(udp(40_000, 5405, one)))),
  )

describe('the wire suite', () => {
  test('reads datagrams, their payloads and messages, fragmented or not, each multicast once', () => {
    const { looks, lines, leftOut, tally } = checkFile(
      capture([mcast(1, first), mcast(2, second), mcast(1, first)]),
      'x',
    )
    // 3 datagrams, 2 payloads, 2 messages with a group and a body each.
    expect([looks, lines, leftOut]).toEqual([9, [], []])
    expect([...(tally?.of ?? [])]).toEqual([
      ['Mcast', 3],
      ['payload', 2],
      ['VotequorumNodeInfo', 2],
    ])
  })
  test('decodes big-endian datagrams, and compares them by value', () => {
    const join = { kind: 'Join', header, systemFrom: 1, ringSeq: 5, procList: [1, 2], failedList: [] } as const
    const payload = encodePayload({ fragmented: 0, continuation: 0, pieces: [swappedMessage] }, 'big')
    const bytes = capture([swapped(encodePacket(join)), mcast(1, payload, 'big')])
    const { looks, lines, tally } = checkFile(bytes, 'x')
    expect([looks, lines]).toEqual([5, []])
    expect([...(tally?.of.keys() ?? [])]).toEqual(['Join', 'Mcast', 'payload', 'VotequorumNodeInfo'])
  })
  test('reports which packet differs and how, and where a file is truncated', () => {
    const bytes = capture([Uint8Array.of(0x70, 0xc0, 3, 9), mcast(1, Uint8Array.of(1))])
    expect(checkFile(bytes, 'x').lines).toEqual([
      'packet 0 from 10.0.0.1:40000: too short at 4',
      'packet 1 from 10.0.0.1:40000: too short at 1',
    ])
    expect(checkFile(bytes.slice(0, -1), 'x').leftOut).toContain('truncated in a packet at offset 86')
  })
  test('reports a capture without plaintext Totem traffic on the port', () => {
    const bytes = capture([Uint8Array.of(1, 2, 3), Uint8Array.of(4, 5, 6)])
    const { looks, lines, leftOut } = checkFile(bytes, 'x')
    expect({ looks, lines, leftOut }).toEqual({
      looks: 0,
      lines: [],
      leftOut: ['2 datagrams of knet, or encrypted ones'],
    })
  })
  test('goes through all captures and samples below a folder', async () => {
    mkdirSync(path.join(folder, 'below'))
    writeFileSync(path.join(folder, 'below/good.pcap'), capture([mcast(1, first)]))
    writeFileSync(path.join(folder, 'other.pcap'), pcap(1, [ethernet(ipv4(udp(1, 2, Uint8Array.of(1))))]))
    writeFileSync(path.join(folder, 'bad.pcapng.gz'), 'no capture')
    writeFileSync(path.join(folder, 'notes.txt'), 'no capture')
    const result = await wire({ corpus: folder })
    expect(result).toEqual({
      suite: 'wire',
      matched: 1,
      played: 2,
      looks: 4,
      failures: [{ name: 'bad.pcapng.gz', lines: ['neither pcap nor pcapng at offset 0'] }],
      leftOut: [{ name: 'other.pcap', reason: 'no datagram of corosync in it' }],
    })
  })
  test('compares a sample with its expected fields', () => {
    const hex = '70c00305000100000000000000010000000500000000000000'
    const sample = (decoded: object) => checkSample({ name: 'cancel', length: 25, hex, decoded: decoded as never })
    expect(sample({ type: 'hold_cancel', ring: '1.5', nodeid: 1, len: 25, endian: '<' })).toEqual([])
    expect(sample({ ring: '1.6' })).toEqual(['cancel: ring is "1.5", expected "1.6"'])
  })
})

describe('the recorded datagrams of corosync 3.1.7', () => {
  const { folder: corpus, remove } = unpack('corosync')
  afterAll(remove)
  const names = wireFiles(corpus)
  const seen = new Set<string>()
  test.each(names)('%s comes back byte for byte', name => {
    const { looks, lines, tally } = checkFile(readFileSync(path.join(corpus, name)), name)
    expect(lines).toEqual([])
    expect(looks).toBeGreaterThan(0)
    for (const kind of tally?.of.keys() ?? []) seen.add(kind)
  })
  test('include every kind of datagram and message', () => {
    const expected = [
      ...['OrfToken', 'Mcast', 'EncapsulatedMcast', 'MergeDetect', 'Join', 'CommitToken', 'HoldCancel'],
      ...['SyncServiceBuild', 'SyncBarrier', 'CmapMcast', 'VotequorumNodeInfo'],
      ...['CpgProcJoin', 'CpgProcLeave', 'CpgJoinList', 'CpgMcast', 'CpgDownlist'],
    ]
    expect([...seen]).toEqual(expect.arrayContaining(expected))
  })
})
