import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { keyPrefix, keySize } from './keys.ts'

/*
 * Encrypts text that machines carry without reading it and that a trace must not reveal: the XML of a CIB.
 *
 *     muster-encrypted:CHUNK.CHUNK.:muster-key:KEY
 *
 * The text cannot simply be masked, because Totempg cuts it into fragments that a replay must reproduce byte for byte. So it travels
 * with its own key, and traces blank the key (`keys.ts`). This protects only traces: peers and the state file have the key. The key
 * comes last, so that blanking changes neither the equality nor the order of two texts.
 *
 * A chunk encrypts several lines, and consists of nonce, ciphertext and tag. Its boundaries and nonce depend only on its content, so
 * a small change to the text changes little of the ciphertext. Earlier releases wrote one ciphertext, without nonce or full stop.
 */
const prefix = 'muster-encrypted:'
const encryptedPattern = new RegExp(`^${prefix}([\\w.-]+):${keyPrefix}([\\w-]{22})$`)
/** In characters of base64. */
const nonceLength = 16
const authTagLength = 16
const idsPerChunk = 32

/** In bytes. */
const longestText: number = 16 * 1024 * 1024

/** Encrypts a text with a new key, unless it is already encrypted. */
export function encrypted(text: string, random: (size: number) => Uint8Array = randomBytes): string {
  return text.startsWith(prefix) ? text : encryptChunks(Buffer.from(random(keySize)), text, [])
}

/** Encrypts `text` with the key of `before`, and reuses unchanged chunks. If `before` is not encrypted, returns `text`. */
export function encryptedLike(before: string, text: string): string {
  const [, body, key] = encryptedPattern.exec(before) ?? []
  return body && key ? encryptChunks(Buffer.from(key, 'base64url'), text, chunksIn(body)) : text
}

/** Encrypts an encrypted text again, with a key that follows from its present one and `salt`. */
export function withDerivedKey(text: string, salt: string): string {
  return encrypted(decrypted(text), size => createHmac('sha256', text).update(salt).digest().subarray(0, size))
}

/** The key of an encrypted text. */
export function keyIn(text: string): string | undefined {
  return text.startsWith(prefix) ? text.slice(text.lastIndexOf(':') + 1) : undefined
}

/** Returns plain text unchanged. Returns an empty string if the text is damaged or its key was blanked. */
export function decrypted(text: string): string {
  if (!text.startsWith(prefix)) return text
  const [, body = '', key = ''] = encryptedPattern.exec(text) ?? []
  return decryptChunks(key, body.endsWith('.') ? chunksIn(body) : ['A'.repeat(nonceLength) + body])
}

/** For `--trace-secrets`: adds the member `clear` to each line that is the first to hold an encrypted text, or a change of one. */
export function revealing(): (line: string) => string {
  const keys = new Set<string>()
  const seen = new Set<string>()
  return line => {
    if (!line.includes('"source":"')) return line
    for (const [, key = ''] of line.matchAll(new RegExp(`${keyPrefix}([\\w-]{22})`, 'g'))) keys.add(key)
    const clear: string[] = []
    for (const [run, before] of line.matchAll(/(?<=(muster-encrypted:)|\\")[\w.-]{40,}/g)) {
      const chunks = before && !run.includes('.') ? ['A'.repeat(nonceLength) + run] : chunksIn(run)
      const unseen = chunks.filter(one => !seen.has(one.slice(-nonceLength)))
      const plain = [...keys].map(key => decryptChunks(key, unseen)).join('')
      if (plain === '') continue
      clear.push(plain)
      for (const one of unseen) seen.add(one.slice(-nonceLength))
    }
    return clear.length === 0 ? line : `${line.slice(0, -1)},"clear":${JSON.stringify(clear)}}`
  }
}

const chunksIn = (body: string): string[] => body.split('.').slice(0, -1)

function encryptChunks(key: Buffer, text: string, known: readonly string[]): string {
  const byNonce = new Map(known.map(one => [one.slice(0, nonceLength), one]))
  const chunks = [...piecesOf(text)].map(piece => {
    const nonce = createHmac('sha256', key).update(piece).digest('base64url').slice(0, nonceLength)
    const found = byNonce.get(nonce)
    if (found) return found
    const cipher = createCipheriv('aes-128-gcm', key, Buffer.from(nonce, 'base64url'))
    const bytes = Buffer.concat([cipher.update(deflateRawSync(piece)), cipher.final(), cipher.getAuthTag()])
    return nonce + bytes.toString('base64url')
  })
  return `${prefix}${chunks.join('.')}.:${keyPrefix}${key.toString('base64url')}`
}

/** Content-defined chunking: cuts after lines selected by a hash of their `id`. Values are not hashed, as chunk sizes are visible. */
function* piecesOf(text: string): Iterable<string> {
  let start = 0
  for (const { 0: rest, 1: id = '', index } of text.matchAll(/ id="([^"\n]*)[^\n]*\n?/g)) {
    let hash = 0
    for (let i = 0; i < id.length; i++) hash = Math.imul(hash ^ id.charCodeAt(i), 0x9e3779b1)
    if ((hash >>> 16) % idsPerChunk !== 1 || index - start < 200) continue
    yield text.slice(start, index + rest.length)
    start = index + rest.length
  }
  yield text.slice(start)
}

function decryptChunks(key: string, chunks: readonly string[]): string {
  let maxOutputLength = longestText + 1
  try {
    const pieces = chunks.map(chunk => {
      const bytes = Buffer.from(chunk.slice(nonceLength), 'base64url')
      const nonce = Buffer.from(chunk.slice(0, nonceLength), 'base64url')
      const cipher = createDecipheriv('aes-128-gcm', Buffer.from(key, 'base64url'), nonce, { authTagLength })
      cipher.setAuthTag(bytes.subarray(-authTagLength))
      const compressed = Buffer.concat([cipher.update(bytes.subarray(0, -authTagLength)), cipher.final()])
      const piece = inflateRawSync(compressed, { maxOutputLength, chunkSize: 4000 })
      maxOutputLength -= piece.length
      return piece.toString()
    })
    return pieces.join('')
  } catch {
    return ''
  }
}
