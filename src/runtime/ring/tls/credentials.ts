import { constants, createPrivateKey, X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import path from 'node:path'
import type { SecureContextOptions, TLSSocket } from 'node:tls'
import type { NodeId } from '../../../core/machine.ts'
import { readKeyFile } from '../../../os/trust.ts'
import type { LinkOptions } from './links.ts'

type Members = Pick<LinkOptions, 'addresses' | 'names'>

export interface Credentials {
  readonly context: SecureContextOptions
  readonly certificate: X509Certificate
  readonly file: string
  /** The fingerprints of the CAs. */
  readonly authorities: readonly string[]
}

/** Throws, with file and cause, unless the folder has a key and a certificate of this member from one of its CAs. */
export function readCredentials(options: Members & Pick<LinkOptions, 'folder' | 'self'>): Credentials {
  const read = <T>(name: string, what: string, parse: (pem: string) => T): { file: string; pem: string; parsed: T } => {
    const file = path.join(options.folder, name)
    const pem = readKeyFile(file, name === 'key.pem' ? 'secret' : 'public').toString()
    try {
      return { file, pem, parsed: parse(pem) }
    } catch {
      throw new Error(`${file}: expected ${what} in PEM format`)
    }
  }
  const ca = read('ca.pem', 'certificates', certificatesIn)
  const { file, pem, parsed: chain } = read('cert.pem', 'a certificate', certificatesIn)
  const key = read('key.pem', 'an unencrypted private key', createPrivateKey)
  const certificate = chain[0] as X509Certificate
  if (!certificate.checkPrivateKey(key.parsed)) throw new Error(`${key.file} is not the key of ${file}`)
  if (!chain.some(one => ca.parsed.some(issuer => one.verify(issuer.publicKey))))
    throw new Error(`${file} is not signed by a CA of ${ca.file}`)
  if (membersNamedBy(certificate, options).join() !== String(options.self))
    throw new Error(
      `${file} must name ${options.addresses.get(options.self)} and no other member; ${namesOf(certificate)}`,
    )
  // A resumed session would skip the check of the certificate.
  const secureOptions = constants.SSL_OP_NO_TICKET
  const authorities = ca.parsed.map(one => one.fingerprint256)
  return {
    certificate,
    file,
    authorities,
    context: { ca: ca.pem, cert: pem, key: key.pem, minVersion: 'TLSv1.3', secureOptions },
  }
}

/** The reason why the certificate is not valid at this time, if there is one. */
export function validityError({ validFrom, validTo }: X509Certificate, wall: number): string | undefined {
  if (wall > Date.parse(validTo)) return `expired on ${validTo}`
  return wall < Date.parse(validFrom) ? `is not valid before ${validFrom}, or the clock is wrong` : undefined
}

/** Returns the member at the other end of a completed handshake, or why it is refused. `code` comes from a small fixed set. */
export function authenticate(
  socket: TLSSocket,
  members: Members,
  wall: number,
): NodeId | { readonly code: string; readonly why: string } {
  const certificate = socket.getPeerX509Certificate()
  if (!certificate) return { code: 'anonymous', why: 'it has no certificate' }
  if (!socket.authorized) {
    const code = String(socket.authorizationError)
    return {
      code,
      why: `its certificate ${validityError(certificate, wall) ?? 'does not verify against ca.pem'} (${code})`,
    }
  }
  const why = `its certificate must name exactly one member; ${namesOf(certificate)}`
  const [member, ...others] = membersNamedBy(certificate, members)
  if (member === undefined) return { code: 'unlisted', why }
  return others.length === 0 ? member : { code: 'names', why }
}

/** A certificate for two members would have two votes. */
function membersNamedBy(certificate: X509Certificate, { addresses, names }: Members): NodeId[] {
  const has = (name: string | undefined): unknown =>
    name &&
    (isIP(name) ? certificate.checkIP(name) : certificate.checkHost(name, { subject: 'never', wildcards: false }))
  return [...addresses].flatMap(([id, address]) => (has(address) || has(names?.get(id)) ? id : []))
}

function namesOf({ subjectAltName }: X509Certificate): string {
  return `its subjectAltName is ${subjectAltName ?? 'missing'}`
}

function certificatesIn(pem: string): X509Certificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [pem]
  return blocks.map(block => new X509Certificate(block))
}
