import { isIPv4, isIPv6 } from 'node:net'
import { crc32 } from 'node:zlib'

/** Parses an IP address as the resolver does: 127.0.0.012 is 127.0.0.10, and 10.1 is 10.0.0.1. Host names give `undefined`. */
export function readAddress(text: string): string | undefined {
  if (isIPv4(text)) return text
  if (isIPv6(text) && !text.includes('%')) return new URL(`http://[${text}]/`).hostname.slice(1, -1)
  const parts = text.split('.')
  if (parts.length > 4 || !parts.every(part => /^(0x[0-9a-f]+|0[0-7]*|[1-9]\d*)$/i.test(part))) return undefined
  const numbers = parts.map(part => (/^0[0-7]+$/.test(part) ? Number.parseInt(part, 8) : Number(part)))
  // The last part fills the bytes that are left.
  const last = numbers.pop() as number
  const bytesLeft = 4 - numbers.length
  if (numbers.some(one => one > 255) || last >= 256 ** bytesLeft) return undefined
  const rest = Array.from({ length: bytesLeft }, (_, i) => Math.floor(last / 256 ** (bytesLeft - 1 - i)) % 256)
  return [...numbers, ...rest].join('.')
}

/** The id of a member on booth's wire: the CRC-32 of its address, with the highest bit cleared. */
export function memberId(address: string): number {
  return crc32(bytesOf(address)) & 0x7fff_ffff
}

function bytesOf(address: string): Buffer {
  if (isIPv4(address)) return Buffer.from(address.split('.').map(Number))
  const [head = '', tail] = address.split('::')
  const groups = (part: string | undefined) => (part ? part.split(':') : [])
  const [before, after] = [groups(head), groups(tail)]
  const zeros = Array.from({ length: 8 - before.length - after.length }, () => '0')
  return Buffer.from([...before, ...zeros, ...after].map(one => one.padStart(4, '0')).join(''), 'hex')
}
