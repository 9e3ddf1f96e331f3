import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Datagram } from '../../../src/formats/pcap.ts'
import { programWith } from '../../../src/testing/shipped.ts'
import { type WireMachines, wireMachinesOf } from '../../checker/captures/check.ts'
import { checkCaptureFile, readRing } from '../../checker/captures/check-file.ts'
import type { KnetTimeline } from '../../checker/captures/knet/timeline.ts'
import { reportCapture } from '../../checker/captures/report.ts'
import { explainCapture } from '../../checker/shadows/explain.ts'
import { totals } from '../../checker/shadows/report.ts'
import type { SuiteOptions, SuiteResult } from '../suite.ts'
import { captureFiles, checkMutants, checkThinned } from './suite.ts'

/** An injected fault or an observed ring, at `t` seconds since 1970. */
interface Event {
  readonly t: number
  readonly event: string
  readonly members?: readonly number[]
}

interface Run {
  readonly name: string
  readonly bytes: Uint8Array
  readonly keys: readonly Uint8Array[]
  readonly events: readonly Event[]
}

const mutantCount = 60
/** In microseconds. A link failure becomes visible only with the next ping. */
const tolerance = 1.5e6

/**
 * Each capture below CORPUS/knet must be accepted and fully explained, and its timeline must have the rings and link failures that
 * NAME.json lists. Without NAME.authkey, the report on an encrypted capture must ask for the key. Mutants must be rejected.
 */
export async function knetCaptures({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const suite = 'knet-captures'
  const folder = path.join(corpus, 'knet')
  const machines = await wireMachinesOf(await programWith('WireLaws', 'Evs'))
  if (!machines) throw new TypeError('the shipped specs have no monitor WireLaws')
  const runs = captureFiles(folder).map(name => runOf(folder, name))
  const sources = runs.map(run => ({ name: run.name, datagrams: () => messagesOf(run) }))
  const checked = runs.map(run => check(run, machines))
  const trials = [...checkThinned(sources, machines), ...checkMutants(sources, machines, mutantCount)]
  // These captures are few and short, so some mutations apply to none of them.
  const applicable = trials.filter(({ failure }) => !failure?.startsWith('no capture has a place'))
  const all = [
    ...checked,
    ...applicable.map(({ name, failure }) => ({ name, lines: failure === undefined ? [] : [failure] })),
  ]
  const failures = all.filter(({ lines }) => lines.length > 0).map(({ name, lines }) => ({ name, lines }))
  return {
    suite,
    played: all.length,
    matched: all.length - failures.length,
    failures,
    leftOut: [],
    looks: checked.reduce((sum, { looks }) => sum + looks, 0),
    told: [`${runs.length} captures, and ${applicable.length} made of them with messages taken out or made wrong`],
  }
}

function runOf(folder: string, name: string): Run {
  const file = path.join(folder, name)
  const companion = (ending: string) =>
    [file.replace(/\.\w+(\.gz)?$/, ending)].filter(existsSync).map(one => readFileSync(one))
  const events = companion('.json').flatMap(text => (JSON.parse(String(text)) as { events?: Event[] }).events ?? [])
  return { name, bytes: readFileSync(file), keys: companion('.authkey'), events }
}

function messagesOf({ bytes, keys }: Run): Datagram[] {
  return [...readRing(bytes, keys)].filter((one): one is Datagram => !('error' in one))
}

function check({ name, bytes, keys, events }: Run, machines: WireMachines) {
  const judged = checkCaptureFile(bytes, machines, keys)
  const { explained, packets } = totals(explainCapture(() => readRing(bytes, keys), machines.evs))
  const asksForKey = () =>
    reportCapture({ file: name, ...checkCaptureFile(bytes, machines) }).includes('pass --authkey')
  const lines = [
    ...(judged.judgement === 'accepted' ? judged.notes : reportCapture({ file: name, ...judged }).split('\n')),
    ...(explained === packets ? [] : [`${explained} of ${packets} packets explained`]),
    ...(keys.length === 0 || asksForKey() ? [] : ['without the key it is not asked for']),
    ...events
      .filter(one => !judged.knet || !timelineHas(judged.knet, one))
      .map(one => `not told: ${JSON.stringify(one)}`),
  ]
  return { name, lines, looks: judged.datagrams }
}

function timelineHas({ begin, rings, failures }: KnetTimeline, { t, event, members }: Event): boolean {
  const after = t * 1e6 - begin
  if (event === 'ring') return rings.findLast(one => one.from <= after)?.members?.join() === members?.join()
  const [, link, what] = /^link (\d) (cut|healed)/.exec(event) ?? []
  const near = (time: number) => Math.abs(time - after) < tolerance
  return (
    link === undefined || failures.some(one => one.link === Number(link) && near(what === 'cut' ? one.from : one.until))
  )
}
