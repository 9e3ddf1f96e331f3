import { isIPv4, SocketAddress } from 'node:net'
import { canonicalAddress } from '../../formats/addresses.ts'

const [AF_INET, AF_INET6] = [2, 10]

/** `sockaddr_in` or `sockaddr_in6` of Linux, for an IP address without a zone. */
export function sockaddrOf(address: string, port: number): Buffer {
  const bytes = Buffer.alloc(28)
  bytes.writeUInt16LE(isIPv4(address) ? AF_INET : AF_INET6, 0)
  bytes.writeUInt16BE(port, 2)
  if (isIPv4(address)) bytes.set(address.split('.').map(Number), 4)
  else {
    const [head = [], tail = []] = canonicalAddress(address).split('::').map(groupsOf)
    bytes.set(head, 8)
    bytes.set(tail, 24 - tail.length)
  }
  return bytes
}

function groupsOf(text: string): number[] {
  const groups = text === '' ? [] : text.split(':').map(group => Number.parseInt(group, 16))
  return groups.flatMap(group => [group >> 8, group & 255])
}

/** Formats the address as Node formats the sender of a datagram. */
export function addressIn(sockaddr: Buffer): string {
  if (sockaddr.readUInt16LE(0) === AF_INET) return sockaddr.subarray(4, 8).join('.')
  const address = sockaddr.toString('hex', 8, 24).replace(/(.{4})(?!$)/g, '$1:')
  return new SocketAddress({ address, family: 'ipv6' }).address
}
