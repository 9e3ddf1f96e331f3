import { isIPv4, isIPv6 } from 'node:net'
import { crc32 } from 'node:zlib'
import { canonicalAddress, parseInetAton } from '../addresses.ts'

/** Parses an IP address as the resolver does: 127.0.0.012 is 127.0.0.10, and 10.1 is 10.0.0.1. Host names give `undefined`. */
export function readAddress(text: string): string | undefined {
  return isIPv6(text) && !text.includes('%') ? canonicalAddress(text) : parseInetAton(text)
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
