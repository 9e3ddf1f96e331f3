import type { Ident } from '../lang/tree.ts'
import { parsedSource, readSources, shippedFolder } from './load.ts'

/** Translates the serialised names of traces into those that the shipped specs declare. Other names stay as they are. */
export interface SourceNames {
  /** A message, signal, timer or variant has a `kind`, and a plain record has none. Returns its name, and those of its fields. */
  readonly record: (kind: string | undefined, fields: readonly string[]) => readonly [string | undefined, ...string[]]
  /** A state field or a phase. */
  readonly member: (machine: string, name: string) => string
}

/** The parts of a syntax tree that declare names. */
interface Declaration {
  readonly kind?: string
  readonly name?: Ident
  readonly names?: readonly Ident[]
  readonly params?: readonly Declaration[]
  readonly fields?: readonly Declaration[]
  readonly cases?: readonly Declaration[]
  readonly parts?: readonly Declaration[]
  readonly body?: Declaration
}

const serialised = (name: Ident): string => name.serialised ?? name.text
const signatureOf = (kind: string | undefined, fields: readonly string[]): string => `${kind ?? ''}(${fields.join()})`

export async function loadSourceNames(): Promise<SourceNames> {
  const records = new Map<string, readonly [string | undefined, ...string[]]>()
  const members = new Map<string, string>()
  function addRecord(name: Ident | undefined, declared: readonly Declaration[] = []): void {
    const fields = declared.flatMap(one => one.name ?? [])
    if ([name, ...fields].some(one => one?.serialised !== undefined))
      records.set(signatureOf(name && serialised(name), fields.map(serialised)), [
        name?.text,
        ...fields.map(one => one.text),
      ])
  }
  function add({ kind, name, params, body, parts = [] }: Declaration): void {
    if (kind === 'signal' || kind === 'message' || kind === 'timer') addRecord(name, params)
    if (kind === 'type') addRecord(undefined, body?.fields)
    for (const one of kind === 'type' ? (body?.cases ?? []) : []) addRecord(one.name, one.fields)
    for (const part of parts) {
      add(part)
      for (const one of [...(part.names ?? []), ...(part.fields ?? []).flatMap(field => field.name ?? [])])
        if (name && one.serialised) members.set(`${serialised(name)}.${one.serialised}`, one.text)
    }
  }
  const sources = readSources(shippedFolder()).filter(
    one => one.text.includes(' as "') && !/\/(?:models|mutants)\//.test(one.module),
  )
  for (const { tree } of await Promise.all(sources.map(parsedSource)))
    for (const item of tree?.items ?? []) add(item as Declaration)
  return {
    record: (kind, fields) => records.get(signatureOf(kind, fields)) ?? [kind, ...fields],
    member: (machine, name) => members.get(`${machine}.${name}`) ?? name,
  }
}
