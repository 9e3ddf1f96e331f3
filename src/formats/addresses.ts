import { isIP } from 'node:net'

/** Normalises an address, so that different spellings compare equal. IPv6 addresses get their shortest form. */
export function canonicalAddress(address: string): string {
  if (isIP(address) !== 6) return address.toLowerCase()
  return new URL(`http://[${address.replace(/%.*$/, '')}]/`).hostname.slice(1, -1)
}

/**
 * Classifies a text as the resolver does: as an IP address, a host name, or neither. The legacy forms of inet_aton (`127.1`,
 * `0x7f000001`) are converted to a dotted quad.
 */
export function addressOf(text: string): { readonly ip: string } | { readonly name: string } | undefined {
  if (isIP(text) !== 0) return { ip: text }
  const legacy = parseInetAton(text)
  if (legacy !== undefined) return { ip: legacy }
  const looksNumeric = /^[0-9.]+$/.test(text) || text.includes(':')
  const labels = text.replace(/\.$/, '').split('.')
  const isName = text.length < 254 && labels.every(one => /^[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?$/i.test(one))
  return isName && !looksNumeric ? { name: text } : undefined
}

/** Parses one to four numbers, of which the last fills the remaining bytes. A leading 0 means octal. */
export function parseInetAton(text: string): string | undefined {
  const parts = text.split('.')
  if (parts.length > 4 || !parts.every(part => /^(0x[0-9a-f]+|0[0-7]*|[1-9]\d*)$/i.test(part))) return undefined
  const numbers = parts.map(part => (/^0[0-7]/.test(part) ? Number.parseInt(part, 8) : Number(part)))
  const last = numbers.pop() as number
  if (numbers.some(one => one > 255) || last >= 256 ** (4 - numbers.length)) return undefined
  const whole = numbers.reduce((sum, one, i) => sum + one * 256 ** (3 - i), last)
  return [24, 16, 8, 0].map(shift => Math.floor(whole / 2 ** shift) % 256).join('.')
}
