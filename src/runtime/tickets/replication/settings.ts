/** A parameter that has another value at each site, such as an address or a path. */
export interface LocalValue {
  readonly resource: string
  readonly name: string
  readonly value: string
  /** `FILE:LINE`. */
  readonly at: string
}

/** One site's replication settings for one ticket. */
export interface TicketSettings {
  readonly accept: boolean
  /** A number is a period in milliseconds. */
  readonly send: 'manual' | 'on-change' | number
  readonly values: readonly LocalValue[]
}

export type Settings = ReadonlyMap<string, TicketSettings>

export const defaultSettings: TicketSettings = { accept: false, send: 'manual', values: [] }

const maxValues = 100

/** Reads the file of `--replication`. Throws its first error, with line and cause. */
export function readSettings(text: string, file: string, tickets: ReadonlySet<string>): Settings {
  const all = new Map<string, TicketSettings>()
  let ticket: string | undefined
  for (const [i, written] of text.split('\n').entries()) {
    const line = written.trim()
    if (line === '' || line.startsWith('#')) continue
    const at = `${file}:${i + 1}`
    try {
      const { words, value } = assignmentIn(line)
      if (words.join(' ') === 'ticket') {
        if (!tickets.has(value)) throw new Error(`the booth.conf has no ticket ${value}`)
        if (all.has(value)) throw new Error(`duplicate ticket ${value}`)
        ticket = value
        all.set(ticket, defaultSettings)
      } else if (ticket === undefined) throw new Error('expected "ticket = NAME" first')
      else all.set(ticket, withSetting(all.get(ticket) as TicketSettings, words, value, at))
    } catch (error) {
      throw new Error(`${at}: ${(error as Error).message}`)
    }
  }
  return all
}

function assignmentIn(line: string): { readonly words: readonly string[]; readonly value: string } {
  const equals = line.indexOf('=')
  if (equals < 0) throw new Error('expected "KEY = VALUE"')
  if (/[^\P{Cc}\t]/u.test(line)) throw new Error('the line contains a control character')
  const words = line.slice(0, equals).trim().split(/\s+/)
  const rest = line.slice(equals + 1).trim()
  if (!/^["']/.test(rest)) {
    const value = (rest.split(/(?:^|\s)#/, 1)[0] as string).trim()
    if (value === '') throw new Error('expected a value; write "" for an empty one')
    return { words, value }
  }
  const end = rest.indexOf(rest.charAt(0), 1)
  if (end < 0) throw new Error('unterminated quoted value')
  if (/^\s*[^\s#]/.test(rest.slice(end + 1))) throw new Error('unexpected text after the quoted value')
  return { words, value: rest.slice(1, end) }
}

function withSetting(before: TicketSettings, words: readonly string[], value: string, at: string): TicketSettings {
  const [key, resource, name, ...more] = words
  if (key === 'local') {
    if (resource === undefined || name === undefined || more.length > 0)
      throw new Error('expected "local RESOURCE PARAMETER = VALUE"')
    if (before.values.some(one => one.resource === resource && one.name === name))
      throw new Error(`duplicate value for ${name} of ${resource}`)
    if (before.values.length === maxValues) throw new Error(`a ticket has at most ${maxValues} local values`)
    return { ...before, values: [...before.values, { resource, name, value, at }] }
  }
  if (words.join(' ') === 'accept') {
    if (value !== 'yes' && value !== 'no') throw new Error('accept must be yes or no')
    return { ...before, accept: value === 'yes' }
  }
  if (words.join(' ') !== 'send')
    throw new Error(`unknown key ${words.join(' ')}; expected ticket, accept, send or local`)
  if (value === 'manual' || value === 'on-change') return { ...before, send: value }
  if (!/^[1-9]\d{0,5}$/.test(value)) throw new Error('send must be manual, on-change or a period in seconds')
  return { ...before, send: Number(value) * 1000 }
}
