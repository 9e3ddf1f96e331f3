import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import path from 'node:path'
import type { NodeId } from '../../../core/machine.ts'
import { projectRoot } from '../../../spec-loader/project.ts'
import { type Authkey, readAuthkeys } from '../../ring/authkey.ts'
import { createEnvelope, type Envelope } from '../../ring/envelope.ts'
import { messageOf, SetupError } from '../errors.ts'
import { isLoopback, type NodeAddresses } from './addresses.ts'

export interface KeyOptions {
  /** Key files, of which the first encrypts. Beyond loopback, the default is `.muster/authkey` in the project. */
  readonly authkey?: readonly string[] | undefined
  /** Sends and accepts messages without a key, also beyond loopback. */
  readonly plaintext?: boolean | undefined
}

/** From the root of a project. */
export const projectKey: string = path.join('.muster', 'authkey')

/** The keys of a node, or `undefined` if it uses plaintext. Throws a `SetupError` if it needs a key and has none. */
export function keysOf({ addresses }: NodeAddresses, { authkey, plaintext }: KeyOptions): Authkey[] | undefined {
  if (plaintext && authkey) throw new SetupError('give either --authkey or --plaintext')
  if (authkey?.length === 0) throw new SetupError('authkey names no file')
  const remote = [...addresses.values()].find(address => !isLoopback(address))
  if (plaintext || (!authkey && !remote)) return undefined
  const standard = path.join(projectRoot() ?? '.', projectKey)
  if (!authkey && !existsSync(standard))
    throw new SetupError(
      `there is no key, so traffic to ${remote?.host} could be forged; copy the same 32 or more random bytes to ${standard} ` +
        'on all nodes, with mode 0600, or name their file with --authkey, or allow plaintext with --plaintext',
    )
  try {
    return readAuthkeys(authkey ?? [standard])
  } catch (error) {
    throw new SetupError(messageOf(error), { cause: error })
  }
}

/** The envelope of the ring, for these peers. */
export function envelopeFor(
  self: NodeId,
  peers: readonly NodeId[],
  keys: readonly Authkey[],
  greet: (to: NodeId, bytes: Uint8Array) => void,
): Envelope {
  return createEnvelope({ self, peers, keys, greet, cipher: 'aes256', randomBytes, now: () => performance.now() })
}
