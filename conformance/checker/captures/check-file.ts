import { type CaptureFault, emptyTally, readCapture } from '../../../src/formats/pcap.ts'
import { type CaptureJudgement, checkCapture, type WireMachines } from './check.ts'
import type { RingDatagram } from './decode.ts'
import { checkKnet } from './knet/check.ts'
import { survey } from './knet/survey.ts'
import { type Unwrapping, unwrap } from './knet/unwrap.ts'
import { isMerged } from './merged.ts'

/** Checks a capture file. If the way in which it was captured prevents a verdict, the result gives the cause and a remedy. */
export function checkCaptureFile(
  file: Uint8Array,
  machines: WireMachines,
  keys: readonly Uint8Array[] = [],
): CaptureJudgement {
  const packets = emptyTally()
  const knet = survey(readCapture(file), keys)
  const datagrams = readCapture(file, packets)
  const verdict = knet ? checkKnet(datagrams, knet, keys, machines) : checkCapture(datagrams, machines)
  if (verdict.judgement === 'rejected' && isMerged(readRing(file, keys, 'keep'))) return outOfOrder(verdict)
  return packets.cutOff > 0 ? withTruncation(verdict, packets.cutOff) : verdict
}

/** The messages of Totem in a capture, whichever transport carried them, and the datagrams of other programs. */
export function readRing(
  file: Uint8Array,
  keys: readonly Uint8Array[],
  copies: Unwrapping['copies'] = 'drop',
): Iterable<RingDatagram | CaptureFault> {
  const knet = survey(readCapture(file), keys)
  return knet ? unwrap(readCapture(file), { survey: knet, keys, copies }) : readCapture(file)
}

/** The monitor trusts the order of the file, so a violation in a merged capture may be an effect of clock skew. */
function outOfOrder({ datagrams, nodes, laws, notes }: CaptureJudgement): CaptureJudgement {
  const cause = 'this file merges captures of several hosts in an inconsistent order'
  const reasons = [`${cause}: check each host's capture separately`]
  return { judgement: 'undetermined', merged: true, reasons, datagrams, nodes, laws, notes }
}

/** Acceptance means little if more packets were truncated than checked, so the verdict is then undetermined. */
function withTruncation(verdict: CaptureJudgement, cutOff: number): CaptureJudgement {
  const remedy = 'use "tcpdump -s 0" to capture whole packets'
  if (verdict.judgement === 'rejected' || (verdict.judgement === 'accepted' && cutOff <= verdict.datagrams))
    return { ...verdict, notes: [...verdict.notes, `truncated packets (${remedy}): ${cutOff}`] }
  const { datagrams, nodes, laws, notes } = verdict
  const reasons = [
    `${cutOff} packets are truncated; ${remedy}`,
    ...(verdict.judgement === 'undetermined'
      ? verdict.reasons
      : [`the ${datagrams} complete datagrams violate no property`]),
  ]
  return { judgement: 'undetermined', reasons, datagrams, nodes, laws, notes }
}
