import type { NodeId } from '../../../../src/core/machine.ts'
import type { Header } from '../../../../src/trace/format.ts'
import { rawLines, readTrace } from '../../../../src/trace/read.ts'
import { maxSteps } from '../model-runs/history.ts'
import { type Entry, entryOf, type Place, Problem, reading } from './entries.ts'
import { plainLinesOf } from './generated.ts'
import { isObject, type Mapping, type Members, noMapping } from './mapping.ts'

/** The lines of all files of a run. */
export interface Lines {
  /** By ascending node, in the order of the files. */
  readonly entries: ReadonlyMap<NodeId, readonly Entry[]>
  /** Lines that a crash cut off. */
  readonly torn: readonly Place[]
  /** The number of lines that are not events. */
  readonly skipped: number
}

const limits = { lines: maxSteps, characters: 2 ** 28, nodes: 256 }

function headerOf(file: string): Header | undefined {
  const [first] = readTrace(file)
  return first?.kind === 'header' ? first.header : undefined
}

/** Throws a `Problem` at the first malformed event. */
export function readLines(files: readonly string[], mapping: Mapping, specNames: ReadonlySet<string>): Lines {
  const reader = new Reader(mapping, specNames)
  for (const file of new Set(files)) reader.read(file)
  const { entries, torn, skipped } = reader
  return { entries: new Map([...entries].sort(([a], [b]) => a - b)), torn, skipped }
}

class Reader {
  readonly entries = new Map<NodeId, Entry[]>()
  readonly torn: Place[] = []
  skipped = 0
  readonly #mapping: Mapping
  readonly #specNames: ReadonlySet<string>
  #lines = 0
  #characters = 0

  constructor(mapping: Mapping, specNames: ReadonlySet<string>) {
    this.#mapping = mapping
    this.#specNames = specNames
  }

  read(file: string): void {
    const before = this.#lines
    if (headerOf(file)) this.#generated(file)
    else this.#plain(file)
    if (this.#lines > before) return
    const keys = `"${this.#key('node')}" and "${this.#key('event')}"`
    throw new Problem({ file, line: 1 }, `no line is an event: a JSON object with ${keys}; --map translates other keys`)
  }

  #generated(file: string): void {
    const headers = new Map<NodeId, Header>()
    for (const line of readTrace(file)) {
      if (line.kind === 'problem')
        throw new Problem({ file, line: line.diagnostic.span.line }, line.diagnostic.message, line.diagnostic.code)
      if (line.kind === 'header') headers.set(line.header.node, line.header)
      if (line.kind !== 'event') continue
      this.#characters += line.at.text.length
      reading(line.at, () => {
        for (const json of plainLinesOf(line.event, headers.get(line.event.node) as Header))
          this.#add({ ...(entryOf(json, line.at, noMapping, this.#specNames) as Entry), generated: true })
      })
    }
  }

  #plain(file: string): void {
    const damage = new DamagedLines()
    const marks = ['node', 'event'].map(key => `"${this.#key(key).split('.').at(-1)}"`)
    for (const raw of rawLines(file)) {
      if ('severity' in raw) throw new Problem({ file, line: raw.span.line }, raw.message, raw.code)
      const [{ text }, place] = [raw, { file, line: raw.line }]
      const { json, before } = objectIn(text)
      const entry = json && reading(place, () => entryOf(json, place, this.#mapping, this.#specNames))
      if (before.includes('{') && marks.some(mark => before.includes(mark))) {
        this.torn.push(place)
        damage.found(place, this.#writerOf(before.split(marks[0] as string, 2)[1] ?? ''))
      } else if (!entry) this.skipped++
      if (!entry) continue
      this.#characters += text.length
      damage.follow(entry)
      this.#add(entry)
    }
  }

  /** Finds the node that wrote a damaged line, from the text after the node's key. */
  #writerOf(rest: string): NodeId | undefined {
    const [, text, number] = /^\s*:\s*(?:"([^"]*)"|(\d+)\D)/.exec(rest) ?? []
    return this.#mapping.nodes.get(text ?? number ?? '') ?? (Number(text ?? number) || undefined)
  }

  #key(name: string): string {
    return this.#mapping.keys.get(name) ?? name
  }

  #add(entry: Entry): void {
    if (!this.entries.has(entry.node)) this.entries.set(entry.node, [])
    this.entries.get(entry.node)?.push(entry)
    if (++this.#lines > limits.lines || this.#characters > limits.characters || this.entries.size > limits.nodes)
      throw new Problem(
        entry,
        `a run has at most ${limits.lines} lines, ${limits.characters >> 20} MiB and ${limits.nodes} nodes`,
      )
  }
}

/** Accepts a damaged line as a torn write only if its writer's next event, if any, is a start or a crash. */
class DamagedLines {
  readonly #nodes = new Set<NodeId>()
  /** By node: the damaged line that may be its last, and how many nodes may have written that. */
  readonly #open = new Map<NodeId, { readonly place: Place; writers: number }>()

  found(place: Place, writer: NodeId | undefined): void {
    const writers = writer === undefined ? [...this.#nodes] : [writer]
    const line = { place, writers: writers.length }
    for (const node of writers) this.#open.set(node, line)
  }

  follow({ node, event }: Entry): void {
    this.#nodes.add(node)
    const line = this.#open.get(node)
    this.#open.delete(node)
    if (line && event !== 'start' && event !== 'crash' && --line.writers === 0)
      throw new Problem(line.place, 'not JSON, and not the last line before a crash', 'TR001')
  }
}

/** Returns the JSON object at the end of a line, and the text before it: a logger's prefix, or a torn line. */
function objectIn(text: string): { readonly json?: Members; readonly before: string } {
  let tries = text.trimEnd().endsWith('}') ? 16 : 0
  for (let at = text.indexOf('{'); at >= 0 && tries-- > 0; at = text.indexOf('{', at + 1)) {
    try {
      const json: unknown = JSON.parse(text.slice(at))
      if (isObject(json)) return { json, before: text.slice(0, at) }
    } catch {
      // It may begin at the next brace.
    }
  }
  return { before: text }
}
