import { createHash } from 'node:crypto'
import { tags } from '../../../gen/tags.ts'
import type { AnyMachine } from '../../core/machine.ts'
import type { Shape } from '../../core/shape.ts'
import { key, List, type Value } from '../../core/value.ts'
import { keysFirst, keysInPlace } from '../../trace/keys.ts'
import { provideCibDeltas } from './cib-delta.ts'
import { packedText, unpackText } from './packed.ts'
import { provideShipped } from './provide.ts'

/** The machines that send their messages through a CPG group: the module of each, and the signal that carries them. */
const carriers: Readonly<Record<string, readonly [module: string, signal: string]>> = {
  ParentWords: ['satellite/stacks', tags.ParentMulticast],
  ControllerWords: ['cluster/stacks', 'Announce'],
}

/** By machine, the signals whose types the provided functions use. Those of two releases differ. */
const providedFor = new Map<string, AnyMachine['hears']>()

/**
 * Provides the extern functions that a machine needs: the codec of its messages, the replicator's CIB deltas, or the digest of a plan.
 * They replace those of any other release of that machine. Repeating the call is cheap.
 */
export function provideExterns({ name, hears }: Pick<AnyMachine, 'name' | 'hears'>): void {
  if (providedFor.get(name) === hears) return
  providedFor.set(name, hears)
  const cluster = hears.find(one => one.name === 'FirstCib')?.fields[0]?.shape
  if (name === 'Replicator' && cluster) provideCibDeltas(cluster)
  if (name === 'Controller') provideShipped('cluster/controller/plan-digests', { digestOfPlan })
  const [module, signal] = carriers[name] ?? []
  const messageShape: Shape | undefined = hears.find(one => one.name === signal)?.fields[0]?.shape
  if (!module || !messageShape) return
  provideShipped(module, {
    written: (message: Value) => keysFirst(packedText(messageShape, message)),
    read: (body: string) => {
      const message = unpackText(messageShape, keysInPlace(body))
      return new List(message === undefined ? [] : [message])
    },
    sizeOf: (body: string) => body.length,
    cut: (body: string, from: number, upTo: number) => body.slice(from, upTo),
    joined: (parts: List<string>) => parts.items.join(''),
  })
}

function digestOfPlan(steps: Value): string {
  return createHash('sha256').update(key(steps)).digest('base64url').slice(0, 22)
}
