import type { Verdict } from '../../../../gen/ticket/config-replication.ts'
import { largestMessage } from '../../ring/tls/links.ts'
import { maxLines } from './difference.ts'

/** The spec's version vector `Version`: each author's site and state folder, and its count of edits. */
export type VersionEntries = readonly (readonly [site: number, folder: string, count: number])[]

interface Envelope {
  /** A reply has the id of its offer. */
  readonly id: string
  readonly ticket: string
  readonly version: VersionEntries
}

export interface Offer extends Envelope {
  readonly kind: 'offer'
  readonly xml: string
  readonly dryRun: boolean
}

/** `Proceed` answers a dry run that would write. `Failed` has its cause in `lines`, the others their difference. */
export type Outcome = Verdict | 'Written' | 'Failed'

export interface Reply extends Envelope {
  readonly kind: 'reply'
  readonly outcome: Outcome
  readonly lines: readonly string[]
}

const format = 1
const maxAuthors = 1000
const verdicts: readonly Verdict[] = ['Proceed', 'InSync', 'Conflict', 'NotOwner', 'NotAccepted', 'NothingDepends']
const outcomes: readonly unknown[] = [...verdicts, 'Written', 'Failed']

/** Throws if the message is too large for the channel. */
export function encodeMessage(message: Offer | Reply): Buffer {
  const bytes = Buffer.from(JSON.stringify({ format, ...message }))
  if (bytes.length > largestMessage) throw new Error(`the resources exceed ${largestMessage} bytes`)
  return bytes
}

/** Never throws. A reply's lines reach terminals and logs, so they lose their control characters. */
export function decodeMessage(bytes: Uint8Array): Offer | Reply | { readonly refused: string } {
  const fields = parsed(bytes)
  if (fields?.format !== format) return { refused: `it is not of format ${format}` }
  const { kind, id, ticket, version, xml, dryRun, outcome, lines } = fields
  if (!isWord(id) || !isWord(ticket) || !isVersion(version)) return { refused: 'its id, ticket or version is invalid' }
  if (kind === 'offer' && typeof xml === 'string' && typeof dryRun === 'boolean')
    return { kind, id, ticket, version, xml, dryRun }
  if (kind !== 'reply' || !outcomes.includes(outcome) || !isLines(lines))
    return { refused: 'it is neither an offer nor a reply' }
  const printable = lines.map(line => line.slice(0, 1000).replace(/\p{Cc}/gu, '?'))
  return { kind, id, ticket, version, outcome: outcome as Outcome, lines: printable }
}

function parsed(bytes: Uint8Array): Readonly<Record<string, unknown>> | undefined {
  try {
    return JSON.parse(Buffer.from(bytes).toString())
  } catch {
    return undefined
  }
}

function isWord(value: unknown): value is string {
  return typeof value === 'string' && /^[\w/-]{1,64}$/.test(value)
}

function isLines(value: unknown): value is string[] {
  return Array.isArray(value) && value.length <= maxLines && value.every(line => typeof line === 'string')
}

export function isVersion(value: unknown): value is VersionEntries {
  const isCount = (one: unknown): boolean => Number.isInteger(one) && Number(one) >= 0 && Number(one) < 2 ** 32
  const isEntry = (one: unknown): boolean =>
    Array.isArray(one) && one.length === 3 && isCount(one[0]) && isWord(one[1]) && isCount(one[2])
  return Array.isArray(value) && value.length <= maxAuthors && value.every(isEntry)
}
