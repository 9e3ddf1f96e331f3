import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { type CaptureTally, type Datagram, emptyTally, readCapture } from '../../../src/formats/pcap.ts'
import { type SuiteOptions, type SuiteResult, skipped } from '../suite.ts'
import { checkSample, readSamples } from './samples.ts'
import { checker, type Tally } from './tally.ts'

/** corosync's default port. Datagrams with Totem's magic number are checked on any port. */
const port = 5405
const captures = /\.(pcap|pcapng|cap)(\.gz)?$/
const samples = /wire_samples\.txt$/

/** Tests the codecs: every datagram in the corpus's captures and samples must decode, and re-encode to the same bytes. */
export async function wire({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const suite = 'wire'
  const names = wireFiles(corpus)
  if (names.length === 0) return skipped(suite, `no capture below ${corpus}`)
  const results = names.map(name => ({ name, ...checkFile(readFileSync(path.join(corpus, name)), name) }))
  const played = results.filter(one => one.looks > 0 || one.lines.length > 0)
  const failures = played.filter(one => one.lines.length > 0).map(({ name, lines }) => ({ name, lines }))
  return {
    suite,
    matched: played.length - failures.length,
    played: played.length,
    looks: played.reduce((sum, one) => sum + one.looks, 0),
    failures,
    leftOut: results.flatMap(({ name, leftOut }) => leftOut.map(reason => ({ name, reason }))),
  }
}

/** Lists the captures and samples below a folder, as sorted relative paths. */
export function wireFiles(folder: string): string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  return names.filter(name => captures.test(name) || samples.test(name)).sort()
}

interface FileResult {
  readonly looks: number
  /** The differences. */
  readonly lines: readonly string[]
  readonly leftOut: readonly string[]
  /** These two are present only for captures. */
  readonly tally?: Tally
  readonly packets?: CaptureTally
}

export function checkFile(bytes: Uint8Array, name: string): FileResult {
  return samples.test(name) ? checkSamples(Buffer.from(bytes).toString('utf8')) : checkCapture(bytes)
}

function checkSamples(text: string): FileResult {
  const all = readSamples(text)
  return { looks: all.length, lines: all.length === 0 ? ['no sample'] : all.flatMap(checkSample), leftOut: [] }
}

function checkCapture(bytes: Uint8Array): FileResult {
  const { datagram, tally } = checker()
  const packets = emptyTally()
  const unrecognised: Datagram[] = []
  const faults: string[] = []
  const check = (one: Datagram) =>
    datagram(one.payload, `packet ${one.index} from ${one.from.address}:${one.from.port}`)
  for (const one of readCapture(bytes, packets)) {
    if ('error' in one) faults.push(`${one.error} at offset ${one.offset}`)
    else if (hasTotemMagic(one.payload)) check(one)
    else if (one.from.port === port || one.to.port === port) unrecognised.push(one)
  }
  // If no datagram has Totem's magic number, the traffic is knet or encrypted. Otherwise every datagram on the port must decode.
  const plaintext = tally.looks > 0
  if (plaintext) for (const one of unrecognised) check(one)
  const more = tally.wrong - tally.lines.length
  const leftOut = [
    ...(plaintext ? faults : []),
    ...(!plaintext && unrecognised.length + faults.length === 0 ? ['no datagram of corosync in it'] : []),
    ...(!plaintext && unrecognised.length > 0 ? [`${unrecognised.length} datagrams of knet, or encrypted ones`] : []),
    ...(tally.lost > 0 ? [`${tally.lost} messages whose fragments are not all there`] : []),
    ...(packets.unfinished > 0 ? [`${packets.unfinished} datagrams whose IP fragments are not all there`] : []),
    ...(packets.cutOff > 0 ? [`${packets.cutOff} packets caught in part`] : []),
  ]
  const lines = [...tally.lines, ...(more > 0 ? [`and ${more} more`] : [])]
  return { looks: tally.looks, lines: plaintext ? lines : faults, leftOut, tally, packets }
}

function hasTotemMagic([first, second]: Uint8Array): boolean {
  return (first === 0x70 && second === 0xc0) || (first === 0xc0 && second === 0x70)
}
