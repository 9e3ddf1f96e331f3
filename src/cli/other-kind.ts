import { closeSync, openSync, readSync } from 'node:fs'
import { looksPosted } from '../formats/cib/recognise.ts'
import { isPipe, plainHeadOf } from '../formats/input/files.ts'
import { isBzip2 } from '../formats/packed.ts'
import { isCapture } from '../formats/pcap.ts'
import { encodingOf, textIn } from '../logs/decoded.ts'

/** As much of a file tells its kind. */
const looked = 4_096

/** How corosync marks its lines, and how a journal names it. */
const logged = /\[(MAIN|TOTEM|QUORUM|SYNC|KNET|VOTEQ|SERV|QB|CFG|CPG|WD)\s*\]|corosync\[\d+\]/

/** Whether it begins as a CIB does, in any of its forms. Of bzip2 and of standard input that is taken for granted. */
export function isCib(file: string): boolean {
  if (file === '-') return true
  const head = isPipe(file) ? Buffer.of() : plainHeadOf(file, 4 * looked)
  const text = textIn(head)
  if (
    isBzip2(head) ||
    (head.length > 0 && /\.(?:crm|pcs)$/.test(file)) ||
    /^\s*<(?:\?xml[^>]*>\s*<)?!DOCTYPE cib/.test(text)
  )
    return true
  return (
    !/^[ \t]*(?:(?:totem|nodelist|quorum)\s*\{|(?:site|arbitrator)\s*=\s*"?[\d:.]+"?$)|^\{"muster":/m.test(text) &&
    looksPosted(text)
  )
}

/** What a file is that is no configuration, and what takes it; nothing for a configuration, or what may be one. */
export function otherKind(file: string): string | undefined {
  const bytes = beginOf(file)
  if (bytes === undefined || bytes.length === 0) return undefined
  if (isCapture(bytes)) return 'a packet capture: muster conform judges it'
  if (isBzip2(bytes)) return 'compressed with bzip2, in which only CIBs are read: unpack it with bunzip2 first'
  if (encodingOf(bytes) !== 'bytes') return 'a text in UTF-16, which corosync does not read: save it as UTF-8'
  if (bytes.includes(13) && !bytes.includes(10) && !bytes.includes(0))
    return 'one single line for corosync: its lines end with a carriage return, and a line feed is missing'
  const text = bytes.toString('utf8').replace(/^\uFEFF/, '')
  if (/^\s*<(\?xml|!--|[a-z])/i.test(text))
    return /<cib[\s>]/.test(text) ? 'a CIB: muster check says what it survives' : 'XML, and no corosync.conf'
  if (/^\{"muster":/.test(text)) return 'a trace: muster conform judges it'
  if (logged.test(text) && !/^\s*\w+\s*\{\s*$/m.test(text)) return 'a log of corosync: muster conform judges it'
  return bytes.includes(0) ? 'no text' : undefined
}

/** What a file is that nobody can judge; nothing for a trace, or what may be a damaged one. */
export function notJudged(file: string): string | undefined {
  const text = beginOf(file)?.toString('latin1') ?? ''
  if (/^\s*(\{|$)/.test(text)) return undefined
  if (/^\s*(totem|nodelist|quorum|logging)\s*\{/m.test(text))
    return 'a corosync.conf: muster check says what it survives'
  return otherKind(file)
}

function beginOf(file: string): Buffer | undefined {
  try {
    const handle = openSync(file, 'r')
    try {
      const bytes = Buffer.alloc(looked)
      return bytes.subarray(0, readSync(handle, bytes, 0, looked, 0))
    } finally {
      closeSync(handle)
    }
  } catch {
    // Whoever reads the file says why it cannot be read.
    return undefined
  }
}
