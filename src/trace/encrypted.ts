import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { keyPrefix, keySize } from './keys.ts'

/*
 * Text that machines carry without reading it, and that a trace must not reveal: the XML of a CIB.
 *
 *     muster-encrypted:CIPHERTEXT:muster-key:KEY
 *
 * Masking the text itself would not do: Totempg cuts it into fragments, which a replay has to reproduce byte for byte. So it
 * travels with a key of its own, and traces blank the key (`keys.ts`). This protects traces only. Peers and the state file have
 * the key. It comes last, so that blanking changes neither equality nor order of two texts.
 */
const prefix = 'muster-encrypted:'
const form = `${prefix}([\\w-]+):${keyPrefix}([\\w-]{22})`
const whole = new RegExp(`^${form}$`)
const anywhere = new RegExp(form, 'g')
/** Each key encrypts one text. */
const nonce = Buffer.alloc(12)
const authTagLength = 16
const maxOutputLength = 4 * 1024 * 1024

/** A text that is encrypted already stays as it is. */
export function encrypted(text: string, random: (size: number) => Uint8Array = randomBytes): string {
  if (text.startsWith(prefix)) return text
  const key = Buffer.from(random(keySize))
  const cipher = createCipheriv('aes-128-gcm', key, nonce)
  const bytes = Buffer.concat([cipher.update(deflateRawSync(text)), cipher.final(), cipher.getAuthTag()])
  return `${prefix}${bytes.toString('base64url')}:${keyPrefix}${key.toString('base64url')}`
}

/** Plain text stays as it is. Empty if the text is damaged, or comes from a trace and has no key. */
export function decrypted(text: string): string {
  if (!text.startsWith(prefix)) return text
  const [, ciphertext = '', key = ''] = whole.exec(text) ?? []
  const bytes = Buffer.from(ciphertext, 'base64url')
  try {
    const cipher = createDecipheriv('aes-128-gcm', Buffer.from(key, 'base64url'), nonce, { authTagLength })
    cipher.setAuthTag(bytes.subarray(-authTagLength))
    const packed = Buffer.concat([cipher.update(bytes.subarray(0, -authTagLength)), cipher.final()])
    return inflateRawSync(packed, { maxOutputLength }).toString()
  } catch {
    return ''
  }
}

/** For `--trace-secrets`: adds the member `clear` to each line that is the first to hold an encrypted text. */
export function revealing(): (line: string) => string {
  const seen = new Set<string>()
  return line => {
    const clear: string[] = []
    for (const [text, , key = ''] of line.matchAll(anywhere)) {
      const plain = seen.has(key) ? '' : decrypted(text)
      if (plain !== '') clear.push(plain)
      seen.add(key)
    }
    return clear.length === 0 ? line : `${line.slice(0, -1)},"clear":${JSON.stringify(clear)}}`
  }
}
