import { isIP } from 'node:net'

/** Two ways to write one address are one address; IPv6 is brought to its shortest form. */
export function canonicalAddress(address: string): string {
  if (isIP(address) !== 6) return address.toLowerCase()
  return new URL(`http://[${address.replace(/%.*$/, '')}]/`).hostname.slice(1, -1)
}

/**
 * What a text is to those who look addresses up: an IP address, in four numbers also where it has fewer or others (`127.1`,
 * `0x7f000001`); a name, which some machine may know; or nothing.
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

/** One to four numbers, the last of which fills what is left of 32 bits; 0 in front means octal. */
function parseInetAton(text: string): string | undefined {
  const parts = text.split('.')
  if (parts.length > 4 || !parts.every(part => /^(0x[0-9a-f]{1,8}|0[0-7]{0,11}|[1-9][0-9]{0,9})$/i.test(part)))
    return undefined
  const numbers = parts.map(part => (/^0[0-7]/.test(part) ? Number.parseInt(part, 8) : Number(part)))
  const last = numbers.pop() as number
  if (numbers.some(one => one > 255) || last >= 256 ** (4 - numbers.length)) return undefined
  const whole = numbers.reduce((sum, one, i) => sum + one * 256 ** (3 - i), last)
  return [24, 16, 8, 0].map(shift => Math.floor(whole / 2 ** shift) % 256).join('.')
}
