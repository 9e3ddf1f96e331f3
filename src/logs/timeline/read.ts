import { millisecondsOf, timeIn } from '../../formats/log-times.ts'
import { type ProgramLine, programLine } from '../../formats/program-line.ts'
import type { LoggedLine } from '../lines.ts'
import { type Details, type Entry, type EntryKind, unnamedHost, type Wordings } from './entry.ts'
import { rejoined } from './rejoined.ts'
import { booth } from './wordings/booth.ts'
import { dlm } from './wordings/dlm.ts'
import { kernel, systemd } from './wordings/kernel.ts'
import { muster } from './wordings/muster.ts'
import { agents, fenceAgents, pacemaker } from './wordings/pacemaker.ts'
import { proxmox } from './wordings/proxmox.ts'
import { qdevice, qnetd } from './wordings/quorum-device.ts'
import { sbd } from './wordings/sbd.ts'

const tables = [pacemaker, muster, agents, fenceAgents, sbd, proxmox, qdevice, qnetd, booth, dlm, kernel, systemd]
const bootMark = /^-- (?:Reboot|Boot \w+) --/
/** The latest events are retained per kind, so that routine lines do not displace a fencing. */
const mostOfKind = 1_000

export interface FileEntries {
  entries: readonly Entry[]
  dropped: number
}

/** Collects the events of one file that are not corosync's. */
export function entryReader(file: string): {
  readonly hear: (line: LoggedLine) => void
  readonly all: () => FileEntries
} {
  const byKind = new Map<EntryKind, Entry[]>()
  let dropped = 0
  /** A boot mark has neither time nor host: it takes those of the line before it. */
  let last: { readonly text: string; readonly host: string | undefined } | undefined

  function add(fact: Fact, program: string, line: number): void {
    const time = timeIn(utf8(last?.text.slice(0, 120) ?? ''))
    const at = time === undefined ? undefined : millisecondsOf(time)
    const host = last?.host ?? unnamedHost
    const told = { file, line, ...(time !== undefined && { time }), ...(at !== undefined && { at }) }
    const same = byKind.get(fact.kind) ?? []
    byKind.set(fact.kind, same)
    same.push({ node: host, ...fact, program, host, told, at: at ?? 0 })
    if (same.length > 2 * mostOfKind) dropped += same.splice(0, mostOfKind).length
  }

  function hear({ text, number, found }: LoggedLine): void {
    const line = found ? undefined : programLine(text)
    if (!found && !line) {
      if (last && bootMark.test(text)) add({ kind: 'boot' }, 'journal', number)
      else if (last && text.startsWith('\0')) add({ kind: 'zeros' }, 'journal', number)
      return
    }
    const first = last === undefined
    last = { text, host: (found ?? line)?.host }
    const fact = line && factOf(line)
    if (line && fact && !(first && fact.kind === 'boot')) add(fact, line.program, number)
  }
  const whole = rejoined(hear)
  return {
    hear: whole.hear,
    all: () => {
      whole.end()
      return { entries: [...byKind.values()].flat().sort((a, b) => a.told.line - b.told.line), dropped }
    },
  }
}

type Fact = Partial<Details> & { readonly kind: EntryKind }

export function wordingsOf(program: string): Wordings | undefined {
  return tables.find(({ programs }) => programs.test(program))
}

export function tellsEvent(text: string): boolean {
  const line = programLine(text.replace(/\r$/, ''))
  return line !== undefined && factOf(line) !== undefined
}

function factOf({ program, said }: ProgramLine): Fact | undefined {
  const table = wordingsOf(program)
  if (!table) return undefined
  const [brief = said] = said.split(' | ', 1)
  for (const [kind, pattern, fixed] of table.lines) {
    const found = pattern.exec(kind === 'node-id' ? said : brief)
    if (!found) continue
    if (kind === undefined) return undefined
    const details = Object.entries(found.groups ?? {}).flatMap(([name, text]) =>
      text ? [[name, name === 'reason' ? reasonOf(text) : utf8(text)]] : [],
    )
    const resource = table === agents ? { resource: /\(([^:)]+)/.exec(program)?.[1] } : {}
    return { kind, ...fixed, ...resource, ...Object.fromEntries(details) }
  }
  return undefined
}

/** `1 (unknown error)` leaves a parenthesis that nothing opens. */
function reasonOf(text: string): string {
  const open = text.split('(').length < text.split(')').length
  return utf8(open ? text.replace(')', '') : text).slice(0, 200)
}

function utf8(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString('utf8')
}
