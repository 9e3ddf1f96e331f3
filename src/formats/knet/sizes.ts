import { BLOCK, type Crypto, HASH_LENGTH } from './crypto.ts'
import { PING_LENGTH } from './frame.ts'

type IpVersion = 4 | 6

/** The combined size of the IP and UDP headers. */
const headers = { 4: 28, 6: 48 } as const

/** The length of the datagram that carries a frame. */
export function sealedLength({ cipher, hash }: Crypto, frame: number): number {
  return (cipher === 'none' ? frame : 2 * BLOCK + frame - (frame % BLOCK)) + HASH_LENGTH[hash]
}

/** The length of the IP packet that carries a frame. */
export function wireSize(crypto: Crypto, frame: number, ip: IpVersion): number {
  return headers[ip] + sealedLength(crypto, frame)
}

/** The longest frame that fits into an IP packet of `mtu` bytes. */
export function largestFrame({ cipher, hash }: Crypto, mtu: number, ip: IpVersion): number {
  const available = mtu - headers[ip] - HASH_LENGTH[hash]
  return cipher === 'none' ? available : available - (available % BLOCK) - BLOCK - 1
}

/** The payload of a full fragment. libknet leaves room for its longest header, which is that of a ping. */
export function dataMtu(crypto: Crypto, mtu: number, ip: IpVersion): number {
  return largestFrame(crypto, mtu, ip) - PING_LENGTH
}
