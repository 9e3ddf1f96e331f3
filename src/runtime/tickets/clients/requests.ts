import { decodeMessage, type Stamp, sizes, terminated } from '../wire.ts'

/** A request of `booth` or `geostore`. A connection carries one. */
export interface ClientRequest {
  readonly verb: (typeof verbs)[keyof typeof verbs]
  readonly ticket: string
  /** The name and value of an attribute. */
  readonly name: string
  readonly value: string
  /** `-F`, `-w` and `-C`. */
  readonly immediate: boolean
  readonly wait: boolean
  readonly commit: boolean
  readonly stamp: Stamp
}

// biome-ignore format: a table of constants
const verbs = {
  CLst: 'list', Peer: 'peers', CGnt: 'grant', CRvk: 'revoke',
  ASet: 'set', AGet: 'get', ADel: 'delete', ALst: 'attributes',
} as const
const valueSize = 128
const attributeSize = 2 * sizes.name + valueSize
export const maxRequestSize = sizes.header + attributeSize + sizes.mac

/** The length of the request that begins with `start`, or that of a header while the header is incomplete. */
export function lengthOf(start: Buffer): number {
  return start.length < sizes.header
    ? sizes.header
    : Math.min(Math.max(start.readUInt32BE(24), sizes.header), maxRequestSize)
}

/** Never throws: any input gives a request or a reason for refusing it. */
export function decodeRequest(bytes: Buffer, key?: Uint8Array): ClientRequest | { readonly refused: string } {
  const ofAttribute = bytes.toString('latin1', 28, 29) === 'A'
  const read = decodeMessage(bytes, ofAttribute ? attributeSize : sizes.ticket, key)
  if ('refused' in read) return read
  const { header, body, stamp } = read
  if (!Object.hasOwn(verbs, header.cmd)) return { refused: 'its command is unknown' }
  const ticket = terminated(body, 0, sizes.name)?.toString('latin1')
  const name = ofAttribute ? terminated(body, sizes.name, sizes.name)?.toString() : ''
  const value = ofAttribute ? terminated(body, 2 * sizes.name, valueSize)?.toString() : ''
  if (ticket === undefined || name === undefined || value === undefined)
    return { refused: 'a name or value in it is not terminated' }
  const has = (bit: number): boolean => (header.options & bit) !== 0
  const verb = verbs[header.cmd as keyof typeof verbs]
  return { verb, ticket, name, value, stamp, immediate: has(1), wait: has(2), commit: has(4) }
}

export function isMutation({ verb }: Pick<ClientRequest, 'verb'>): boolean {
  return verb === 'grant' || verb === 'revoke' || verb === 'set' || verb === 'delete'
}
