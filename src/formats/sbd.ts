import { looksLikeCibOrText } from './cib/recognise.ts'
import { headOf, isPipe } from './input/files.ts'
import { lossyTextIn } from './input/text.ts'

export interface Given<T> {
  readonly value: T
  readonly file: string
  readonly line: number
}

/** The contents of `/etc/sysconfig/sbd` or of the output of `sbd -d DEVICE dump`. Times are seconds. */
export interface SbdFile {
  readonly file: string
  /** The `SBD_…` variables; none in a dump. */
  readonly settings: ReadonlyMap<string, Given<string>>
  readonly headers: readonly SbdHeader[]
  /** Lines that set a variable in a way that only a shell could evaluate. */
  readonly unread: readonly number[]
}

export interface SbdHeader {
  readonly watchdog: Given<number>
  readonly msgwait: Given<number>
  readonly loop: number
  /** An old header has none. */
  readonly uuid: string | undefined
}

/** In seconds. */
export const defaultIoTimeout = 3

/** The value of the option `-I`, of which the last one wins. */
export function ioTimeoutIn(options = ''): number {
  return Number([...options.matchAll(/(?:^|\s)-[A-Za-z]*I\s*(\d+)/g)].at(-1)?.[1] ?? defaultIoTimeout)
}

/** The disks in a value of `SBD_DEVICE`. */
export const disksIn = (devices = ''): string[] => devices.split(/[;\s]+/).filter(Boolean)

/** The number of bytes to inspect. The packaged file has several pages of comments. */
const inspected = 16_384

/** Whether a file has sbd's settings or the header of its disk, and no other configuration. */
export function isSbd(file: string): boolean {
  if (file === '-' || isPipe(file)) return false
  const head = lossyTextIn(headOf(file, inspected))
  if (/^\s*(?:totem|nodelist)\s*\{/m.test(head) || looksLikeCibOrText(head.replace(/^\s*#.*/gm, ''))) return false
  return /^[ \t]*(?:(?:export )?SBD_[A-Z_]+=|Timeout \(msgwait\))/m.test(head)
}

/** Reads a sysconfig file, a dump, or both in one text. The last assignment of a variable wins. Never throws. */
export function readSbd(text: string, file: string): SbdFile {
  const settings = new Map<string, Given<string>>()
  const headers: SbdHeader[] = []
  const unread: number[] = []
  let watchdog: Given<number> | undefined
  let uuid: string | undefined
  let loop = 1
  for (const [i, raw] of text.split(/\r\n?|\n/).entries()) {
    const [content, at] = [raw.trim(), { file, line: i + 1 }]
    if (content.startsWith('Header version')) uuid = undefined
    uuid = /^UUID *: *(\S+)$/.exec(content)?.[1] ?? uuid
    loop = Number(/^Timeout \(loop\) *: *(\d+)$/.exec(content)?.[1] ?? loop)
    const [, timeout, seconds] = /^Timeout \((watchdog|msgwait)\) *: *(\d+)$/.exec(content) ?? []
    if (timeout === 'watchdog') watchdog = { ...at, value: Number(seconds) }
    else if (timeout && watchdog) headers.push({ watchdog, msgwait: { ...at, value: Number(seconds) }, loop, uuid })
    else if (/^Timeout \((?:watchdog|msgwait)\)/.test(content)) unread.push(at.line)
    if (!/^(?:export )?SBD_/.test(content)) continue
    const [, name, ...forms] =
      /^(?:export )?(SBD_\w+)=(?:"([^"$`]*)"|'([^']*)'|([^\s"'$`]*))(?:\s+#.*)?$/.exec(content) ?? []
    const value = forms.find(one => one !== undefined) ?? ''
    if (name === undefined || (name === 'SBD_WATCHDOG_TIMEOUT' && !/^(?:\d+s?)?$/.test(value))) unread.push(at.line)
    else settings.set(name, { ...at, value })
  }
  return { file, settings, headers, unread }
}
