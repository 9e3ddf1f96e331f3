import { createHash } from 'node:crypto'
import { readKeyFile } from '../../os/trust.ts'

/** A secret that all nodes of a cluster share. */
export interface Authkey {
  /** Identifies the key on the wire without revealing it: the first four bytes of a hash. */
  readonly id: number
  readonly secret: Uint8Array
}

const minKeyBytes = 32
const maxKeyBytes = 4096

/**
 * Reads key files. The first key encrypts, and all keys decrypt. A file holds 32 to 4,096 raw bytes, as `corosync-keygen` writes them,
 * and must be readable only by its owner. Errors name the file and the reason.
 */
export function readAuthkeys(files: readonly string[]): Authkey[] {
  const keys = files.map(readAuthkey)
  const duplicate = files.find((_, i) => keys.findIndex(one => one.id === keys[i]?.id) < i)
  if (duplicate !== undefined) throw new Error(`${duplicate}: the same key is given twice`)
  return keys
}

function readAuthkey(file: string): Authkey {
  const bytes = readKeyFile(file)
  if (bytes.length < minKeyBytes)
    throw new Error(`${file}: ${bytes.length} bytes are too few for a key; corosync-keygen writes 256`)
  if (bytes.length > maxKeyBytes) throw new Error(`${file}: a key must not exceed ${maxKeyBytes} bytes`)
  return authkey(Uint8Array.from(bytes))
}

export function authkey(secret: Uint8Array): Authkey {
  return { id: createHash('sha256').update('muster authkey id').update(secret).digest().readUInt32BE(0), secret }
}
