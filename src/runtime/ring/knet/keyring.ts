import { isDeepStrictEqual } from 'node:util'
import { type Crypto, openFrame, type Sealer, sealer } from '../../../formats/knet/crypto.ts'
import type { Frame } from '../../../formats/knet/frame.ts'
import type { Authkey } from '../authkey.ts'
import type { KnetSettings } from './settings.ts'

/** The generations of key, cipher and hash. `Rekeying` of spec/totem/knet.mu refers to them by number. */
export interface Keyring {
  /** Adds a generation, unless the newest is the same. */
  readonly load: (secrets: Secrets) => boolean
  readonly sealerOf: (generation: number) => Sealer
  /** Decrypts a datagram with the first generation that accepts it: the newest first, and those without a hash last. */
  readonly open: (datagram: Uint8Array) => { readonly frame: Frame; readonly generation: number } | undefined
  /** Forgets all but the newest. */
  readonly retire: () => void
}

export interface Secrets {
  readonly crypto: Crypto
  /** The first key encrypts, and all keys decrypt. */
  readonly keys: readonly Uint8Array[]
}

export function secretsOf({ crypto, key }: KnetSettings, files: readonly Authkey[]): Secrets {
  if (crypto.hash === 'none') return { crypto, keys: [new Uint8Array()] }
  // corosync takes `totem.key` with the NUL that ends it.
  return { crypto, keys: key === undefined ? files.map(one => one.secret) : [Buffer.from(`${key}\0`)] }
}

export function createKeyring(first: Secrets): Keyring {
  let newest = generationOf(0, first)
  let all = [newest]
  return {
    load: secrets => {
      if (isDeepStrictEqual(secrets, newest.secrets)) return false
      newest = generationOf(newest.generation + 1, secrets)
      // A generation without a hash is tried last, because it would mistake a signature for payload.
      all = [newest, ...all].sort((a, b) => Number(a.plain) - Number(b.plain))
      return true
    },
    sealerOf: generation => (all.find(one => one.generation === generation) ?? newest).sealers[0] as Sealer,
    open: datagram => {
      for (const { generation, sealers } of all) {
        const frame = openFrame(sealers, datagram)
        if (frame) return { frame, generation }
      }
      return undefined
    },
    retire: () => {
      all = [newest]
    },
  }
}

function generationOf(generation: number, secrets: Secrets) {
  return {
    generation,
    secrets,
    plain: secrets.crypto.hash === 'none',
    sealers: secrets.keys.map(key => sealer(secrets.crypto, key)),
  }
}
