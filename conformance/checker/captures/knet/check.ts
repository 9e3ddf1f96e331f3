import type { CaptureFault, Datagram } from '../../../../src/formats/pcap.ts'
import { type CaptureJudgement, checkCapture, nothingToRead, type WireMachines } from '../check.ts'
import type { Survey } from './survey.ts'
import { timelineRecorder } from './timeline.ts'
import { type Unread, unwrap } from './unwrap.ts'

const keyFile = 'the key is /etc/corosync/authkey on any node, unless corosync.conf names a keyfile'

/** Checks the Totem messages of a knet capture, and adds a timeline of links and rings, which continues past a rejection. */
export function checkKnet(
  datagrams: Iterable<Datagram | CaptureFault>,
  survey: Survey,
  keys: readonly Uint8Array[],
  machines: WireMachines,
): CaptureJudgement {
  const recorder = timelineRecorder(survey)
  const unread = { sealed: 0, damaged: 0, 'other channel': 0 }
  const listener = { frame: recorder.frame, unread: (why: Unread) => void unread[why]++ }
  const messages = unwrap(datagrams, { survey, keys, copies: 'drop', listener })
  const next = () => {
    const one = messages.next()
    if (!one.done && !('error' in one.value)) recorder.message(one.value)
    return one
  }
  // An iterator without `return` stays open when the check stops early.
  const verdict = checkCapture({ [Symbol.iterator]: () => ({ next }) }, machines, survey.begin)
  while (!next().done);
  const knet = recorder.end()
  if (knet.frames === 0) return undetermined({ ...verdict, notes: [] }, describeMissingKey(survey, keys))
  const annotated = { ...verdict, knet, notes: [...verdict.notes, ...notesOf(unread)] }
  if (verdict.judgement !== 'rejected' && unread.sealed > knet.frames)
    return undetermined(annotated, `most of it cannot be decrypted; ${keyFile}`)
  if (verdict.judgement === 'undetermined' && verdict.reasons[0] === nothingToRead)
    return undetermined(annotated, 'this is knet traffic without Totem messages')
  return annotated
}

function undetermined(verdict: CaptureJudgement, reason: string): CaptureJudgement {
  return { ...verdict, judgement: 'undetermined', reasons: [reason] }
}

function describeMissingKey({ signed }: Survey, keys: readonly Uint8Array[]): string {
  const found = signed ? 'this is knet, signed' : 'this looks like knet, encrypted'
  return `${found}${keys.length === 0 ? ': pass --authkey FILE' : ', but not with any of the given keys'}; ${keyFile}`
}

function notesOf(unread: Readonly<Record<Unread, number>>): string[] {
  const notes = [
    ['knet packets that are damaged or use another key (pass --authkey once per key)', unread.sealed],
    ['knet messages that cannot be decompressed', unread.damaged],
    ['knet packets outside the Totem channel', unread['other channel']],
  ] as const
  return notes.filter(([, count]) => count > 0).map(([what, count]) => `${what}: ${count}`)
}
