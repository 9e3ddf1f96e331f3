import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { run } from '../../../src/cli/conform/conform.ts'
import type { ConformOptions } from '../../../src/cli/conform/options.ts'
import { sealer } from '../../../src/formats/knet/crypto.ts'
import { encodeFrame } from '../../../src/formats/knet/frame.ts'
import { captureHead, isCapture } from '../../../src/formats/pcap.ts'
import { ethernet, ipv4, ipv6, pcap, sll2, tagged, udp } from '../../../src/formats/testing/captures.ts'
import { encodePacket } from '../../../src/formats/totem/encode-packet.ts'
import { printed } from '../../../src/testing/printed.ts'
import { programWith } from '../../../src/testing/shipped.ts'
import { checkCapture, type WireMachines, wireMachinesOf } from '../../checker/captures/check.ts'
import { checkCaptureFile } from '../../checker/captures/check-file.ts'
import { reportCapture } from '../../checker/captures/report.ts'
import {
  captured,
  capturedTwice,
  formed,
  plain,
  type Sent,
  token,
  wholeRun,
} from '../../checker/captures/testing/ring.ts'
import { mutations } from './mutate.ts'
import { recordedOf } from './recorded.ts'
import { captures, checkMutants } from './suite.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-captures-'))
let machines: WireMachines
beforeAll(async () => {
  machines = (await wireMachinesOf(await programWith('WireLaws', 'Evs'))) as WireMachines
})
afterAll(() => rmSync(folder, { recursive: true }))

/** All frames have the same IP addresses, so only the node ids in the packets identify the senders. */
const frameOf = ({ packet }: Sent) => ethernet(ipv4(udp(5405, 5405, encodePacket(packet))))
/** Builds a pcap file in which each frame is truncated to `snap` bytes. */
const fileOf = (all: readonly Sent[], snap = 65_535) =>
  pcap(
    1,
    all.map(one => frameOf(one).subarray(0, snap)),
  )
const tokensOnly = formed.filter(({ packet }) => packet.kind !== 'Mcast')
const fallen = [...tokensOnly, token(13, 5), token(14, 4)]

function put(name: string, bytes: Uint8Array): string {
  const file = path.join(folder, name)
  writeFileSync(file, bytes)
  return file
}

/** Returns the output and exit code of `muster conform`. */
const conform = (...files: readonly string[]) => conformed(files, {})
const conformed = (files: readonly string[], options: ConformOptions) => printed(() => run(files, options), folder)

describe('muster conform on captures', () => {
  test('recognises a capture by its content, gzipped or not', async () => {
    const bytes = fileOf(tokensOnly)
    expect([bytes, gzipSync(bytes), Uint8Array.of(0x0a, 0x0d, 0x0d, 0x0a)].map(one => isCapture(one))).toEqual(
      Array(3).fill(true),
    )
    const cut = gzipSync(bytes).subarray(0, captureHead)
    expect(
      [cut, Buffer.from('{"kind":"header"}'), gzipSync('x'), Uint8Array.of(0x1f, 0x8b, 0), bytes.subarray(0, 3)].map(
        one => isCapture(one),
      ),
    ).toEqual([true, false, false, false, false])
    const { exit, text } = await conform(put('good.bin', gzipSync(bytes)))
    expect([exit, text]).toEqual([0, 'accepted: good.bin: 25 datagrams of 3 nodes\n  checked against: WireLaws\n'])
  })
  test('reports the packet, the violated property and the preceding events', async () => {
    const { exit, text } = await conform(put('fallen.pcap', fileOf(fallen)))
    expect(exit).toBe(1)
    const law = /property seqNeverFalls spec\/totem\/properties\/wire\.mu:\d+:\d+: inLine\(w, token\)/
    expect(text).toMatch(law)
    expect(text.replace(law, 'THE LAW').split('\n')).toEqual([
      'rejected: fallen.pcap: packet 26, 1970-01-01T00:00:01.026500Z, +0.026000 s: '.concat(
        'Token from node 3, 10.0.0.1:5405 to 10.0.0.2:5405',
      ),
      '  node 3 sends the token of ring 1.5, hop 14, seq 4, aru 4',
      '  THE LAW',
      '  preceding events:',
      ...[8, 9, 10, 11, 12].map((hop, i) => {
        const what = `node ${(hop % 3) + 1} sends the token of ring 1.5, hop ${hop}, seq 0, aru 0`
        return `    packet ${20 + i}, +0.0${20 + i}000 s: ${what}`
      }),
      '    packet 25, +0.025000 s: node 2 sends the token of ring 1.5, hop 13, seq 5, aru 5',
      '  accepted before it: 26 datagrams of 3 nodes',
      '  checked against: WireLaws',
      '',
    ])
  })
  test('checks a truncated file up to the truncation, and reports it', async () => {
    const cut = await conform(put('cut.pcap', fileOf(tokensOnly).subarray(0, -5)))
    expect([cut.exit, cut.text.split('\n')]).toEqual([
      0,
      [
        'accepted: cut.pcap: 24 datagrams of 3 nodes',
        '  checked against: WireLaws',
        expect.stringMatching(/^ {2}not checked: the rest: the file is truncated in a packet, at offset \d+$/),
        '',
      ],
    ])
    const more = await conform(put('cut-fallen.pcap', fileOf([...fallen, token(15, 5)]).subarray(0, -5)))
    expect([more.exit, more.text.split(':')[0]]).toEqual([1, 'rejected'])
  })
  test('reports how many datagrams were truncated, and how to capture them whole', async () => {
    const few = await conform(put('few.pcap', fileOf(tokensOnly, 150)))
    expect([few.exit, few.text.split('\n')]).toEqual([
      0,
      [
        'accepted: few.pcap: 19 datagrams of 3 nodes',
        '  checked against: WireLaws',
        '  not checked: truncated packets (use "tcpdump -s 0" to capture whole packets): 6',
        '',
      ],
    ])
    const most = await conform(put('most.pcap', fileOf(tokensOnly, 96)))
    expect([most.exit, most.text.split('\n')[0]]).toEqual([
      2,
      'undetermined: most.pcap: 19 packets are truncated; use "tcpdump -s 0" to capture whole packets; the 6 complete datagrams violate no property',
    ])
    const all = await conform(put('all.pcap', fileOf(tokensOnly, 60)))
    expect([all.exit, all.text]).toEqual([2, expect.stringMatching(/: 25 packets .* it contains no readable corosync/)])
    const bad = await conform(put('bad.pcap', fileOf(fallen, 150)))
    expect([bad.exit, bad.text.split(':')[0]]).toEqual([1, 'rejected'])
  })
  test('gives no verdict on a damaged file, or on one without corosync traffic', async () => {
    const bytes = fileOf(tokensOnly)
    const damaged = await conform(put('damaged.pcap', bytes.fill(255, 24 + 2 * 103 + 8, 24 + 2 * 103 + 12)))
    expect([damaged.exit, damaged.text.split('\n')[0]]).toEqual([
      2,
      'undetermined: damaged.pcap: the file is damaged at offset 230: truncated in a packet; before it, 2 datagrams violate no property',
    ])
    const other = pcap(1, [ethernet(ipv4(udp(53, 53, Uint8Array.of(1, 2, 3))))])
    expect(await conform(put('other.pcap', other))).toEqual({
      exit: 2,
      text: [
        'undetermined: other.pcap: it contains no readable corosync traffic\n',
        '  checked against: WireLaws\n',
        '  not checked: encrypted or non-corosync packets: 1\n',
      ].join(''),
    })
  })
  test('recognises knet, and reports where to find its key', async () => {
    const ping = Uint8Array.from([1, 0x81, 0, 1, 0, 0, 2, ...Array(16).fill(9), 0, 0, 1])
    const sealed = [80, 80, 112, 96].map((size, i) => Uint8Array.from({ length: size }, (_, at) => (at * 89 + i) & 255))
    const sent = (payloads: readonly Uint8Array[], port = 5405) =>
      pcap(
        1,
        payloads.map(one => ethernet(ipv4(udp(port, port, one)))),
      )
    const where = 'the key is /etc/corosync/authkey on any node, unless corosync.conf names a keyfile'
    expect(await conform(put('knet.pcap', sent([ping], 7_000)))).toEqual({
      exit: 2,
      text: expect.stringContaining('knet.pcap: this is knet traffic without Totem messages'),
    })
    expect(await conform(put('sealed.pcap', sent(sealed)))).toEqual({
      exit: 2,
      text: `undetermined: sealed.pcap: this looks like knet, encrypted: pass --authkey FILE; ${where}\n  checked against: WireLaws\n`,
    })
    const others = [sent(sealed, 7_000), sent([...sealed, Uint8Array.of(1, 2, 3)]), sent([ping.subarray(0, 20)])]
    for (const one of others)
      expect((await conform(put('none.pcap', one))).text).toContain('it contains no readable corosync')
  })
  test('checks an encrypted ring with its key, and reports a wrong key', async () => {
    const key = Buffer.alloc(128, 7)
    const { seal } = sealer({ cipher: 'aes128', hash: 'sha1' }, key)
    const head = { kind: 'data', compression: 0, broadcast: false, fragments: 1, fragment: 0, channel: 0 } as const
    const frames = fallen.map(({ by, to, packet }, seq) => {
      const sealed = seal(encodeFrame({ ...head, node: by, seq, payload: encodePacket(packet) }))
      return ethernet(ipv6(udp(5405, 5405, sealed), { from: by, to }))
    })
    const using = (bytes: Uint8Array) =>
      conformed([put('ring.pcap', pcap(1, frames))], { authkey: [put('key', bytes)] })
    expect(await using(key)).toEqual({ exit: 1, text: expect.stringContaining(`packet ${fallen.length - 1},`) })
    expect(await using(Buffer.alloc(128))).toEqual({
      exit: 2,
      text: expect.stringContaining('not with any of the given keys'),
    })
    expect((await using(key.subarray(1))).exit).toBe(4)
  })
  test('does not reject captures that were merged with skewed clocks', async () => {
    const frame = ({ by, to, packet }: Sent) => ethernet(ipv4(udp(5405, 5405, encodePacket(packet)), { from: by, to }))
    const seenBy = (node: number, late: number) =>
      wholeRun.flatMap((one, i) => (one.by === node || one.to === node ? [{ at: i + late, frame: frame(one) }] : []))
    const merged = (late: number, explain = false) => {
      const both = [...seenBy(1, 0), ...seenBy(2, late)].sort((a, b) => a.at - b.at)
      const frames = both.map(one => one.frame)
      return conformed([put('merged.pcap', pcap(1, frames))], { explain })
    }
    expect((await merged(0.5)).exit).toBe(0)
    expect((await merged(7, true)).text).not.toContain('explained by')
    for (const late of [7, -7, 1_000]) {
      expect(await merged(late)).toEqual({
        exit: 2,
        text: [
          'undetermined: merged.pcap: this file merges captures of several hosts in an inconsistent order: ',
          "check each host's capture separately\n",
          '  checked against: WireLaws\n',
        ].join(''),
      })
    }
  })
  test('rejects a violation in a router capture that has each packet twice', async () => {
    const frames = fallen.flatMap(({ by, to, packet }) => {
      const ip = ipv4(udp(5405, 5405, encodePacket(packet)), { from: by, to })
      return [sll2(ip, 0, by), sll2(ip, 4, to)]
    })
    const { exit, text } = await conform(put('router.pcap', pcap(276, frames)))
    expect([exit, text]).toEqual([1, expect.stringContaining('property seqNeverFalls')])
  })
  test('checks a ring over IPv6', async () => {
    const file = (all: readonly Sent[]) =>
      pcap(
        1,
        all.map(({ by, to, packet }) => tagged(ipv6(udp(5405, 5405, encodePacket(packet)), { from: by, to }))),
      )
    expect((await conform(put('six.pcap', file(wholeRun)))).text).toMatch(
      `accepted: six.pcap: ${wholeRun.length} datagrams`,
    )
    const { exit, text } = await conform(put('six-fallen.pcap', file(fallen)))
    expect([exit, text]).toEqual([1, expect.stringContaining('from node 3, [fd00::3]:5405 to [fd00::1]:5405')])
  })
  test('returns a verdict for any corrupted file', async () => {
    const frames = wholeRun.map(({ by, to, packet }) =>
      ethernet(ipv4(udp(5405, 5405, encodePacket(packet)), { from: by, to })),
    )
    const file = pcap(1, [...frames, ...frames])
    const corruption = fc.tuple(fc.nat(file.length - 1), fc.integer({ min: 0, max: 255 }))
    const judgements = new Set<string>()
    await fc.assert(
      fc.property(fc.array(corruption, { maxLength: 8 }), fc.nat(file.length), (corruptions, size) => {
        const made = Uint8Array.from(file)
        for (const [at, byte] of corruptions) made[at] = byte
        const judged = checkCaptureFile(made.subarray(0, size), machines)
        judgements.add(judged.judgement)
        expect(judged.datagrams).toBeLessThanOrEqual(2 * frames.length)
      }),
      { numRuns: 200 },
    )
    expect([...judgements].sort()).toEqual(['accepted', 'rejected', 'undetermined'])
  })
  test('checks several captures separately, and refuses a trace among them', async () => {
    const [good, bad] = [put('a.pcap', fileOf(tokensOnly)), put('b.pcap', fileOf(fallen))]
    expect((await conform(good, bad, good)).exit).toBe(1)
    const trace = path.join(folder, 'c.jsonl')
    writeFileSync(trace, '{}\n')
    expect((await conform(good, trace)).exit).toBe(4)
  })
  test('does not reject a multicast from an address that belongs to no known node', () => {
    const judgement = checkCapture(captured([plain(2, 1, 1, {}, 3), plain(2, 1, 1)]), machines)
    expect([judgement.judgement, judgement.notes]).toEqual(['accepted', ['multicasts with an unknown sender: 2']])
    expect(reportCapture({ ...judgement, file: 'x' })).toContain('not checked: multicasts')
  })
})

describe('the suite of captures', () => {
  test('mutants of a synthetic ring are rejected at the expected packet', () => {
    const trials = checkMutants([{ name: 'ring', datagrams: () => capturedTwice(wholeRun) }], machines, 140)
    expect(trials.filter(({ failure }) => failure !== undefined)).toEqual([])
  })
  test('each mutation reports the first packet that it changes', () => {
    const datagrams = capturedTwice(wholeRun)
    for (const [kind, mutation] of Object.entries(mutations)) {
      const mutated = mutation(recordedOf(datagrams), { ...fixed, between: least => least })
      const first = mutated?.datagrams.findIndex((one, i) => one.payload !== datagrams[i]?.payload)
      expect([kind, first]).toEqual([kind, mutated?.changed])
    }
  })
  test('checks the captures of a corpus, and is skipped if it has none', async () => {
    const corpus = path.join(folder, 'corpus')
    mkdirSync(corpus)
    expect((await captures({ corpus })).skipped).toMatch('no capture of corosync')
    writeFileSync(path.join(corpus, 'bad.pcap'), fileOf(fallen))
    const { matched, played, failures } = await captures({ corpus })
    expect([matched, played, failures.length]).toEqual([0, 1, 1])
    expect(failures[0]?.lines[0]).toMatch('rejected at packet 26 by seqNeverFalls')
  })
})

/** A stub of `Random` that always picks the first item. */
const fixed = {
  next: () => 0,
  chance: () => false,
  pick: <T>(items: readonly T[]) => items[0] as T,
  fork: () => fixed,
} as unknown as Parameters<(typeof mutations)[string]>[1]
