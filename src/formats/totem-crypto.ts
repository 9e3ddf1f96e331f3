import type { Crypto } from './knet/crypto.ts'
import type { Options } from './options.ts'
import type { Report } from './report.ts'

/** The program for which a file is read. corosync rejects some encryption settings that Muster nodes support. */
export type Reader = 'corosync' | 'Muster'

export interface TotemCrypto {
  readonly encrypted: boolean
  /** The AES variant and the cluster's key file. They matter only with encryption. */
  readonly cipher: 'aes128' | 'aes192' | 'aes256'
  readonly keyfile: string
  /** The file turns encryption off explicitly, rather than by default. */
  readonly plain: boolean
}

/** The cipher and hash default to none, or to aes256 and sha256 with `secauth: on`. */
export function cryptoNames(o: Options): Crypto {
  const secured = o.text('secauth') === 'on'
  const cipher = o.text('crypto_cipher') ?? (secured ? 'aes256' : 'none')
  const hash = o.text('crypto_hash') ?? (secured ? 'sha256' : 'none')
  return { cipher, hash } as Crypto
}

export function readCrypto(o: Options, transport: string, reader: Reader, report: Report): TotemCrypto {
  const { cipher, hash } = cryptoNames(o)
  const encrypted = cipher !== 'none' || hash !== 'none'
  const span = o.span('crypto_cipher') ?? o.span('crypto_hash') ?? o.span('secauth')
  if (encrypted && span && reader === 'corosync') {
    if (transport !== 'knet') {
      const message = `corosync encrypts over knet only, and does not start with this over ${transport}`
      const more = hash === 'none' ? ' and crypto_hash: sha256' : ''
      report.error('CF024', span, message, `write transport: knet${more}, or remove the crypto settings`)
    } else if (hash === 'none') {
      const message = `crypto_cipher: ${cipher} requires a crypto_hash`
      report.error('CF023', o.span('crypto_hash') ?? span, message, 'write crypto_hash: sha256')
    }
  }
  const isOff = ['crypto_cipher', 'crypto_hash'].some(name => o.text(name) === 'none') || o.text('secauth') === 'off'
  return {
    encrypted,
    cipher: cipher === 'aes128' || cipher === 'aes192' ? cipher : 'aes256',
    keyfile: o.text('keyfile') ?? '/etc/corosync/authkey',
    plain: !encrypted && isOff,
  }
}
