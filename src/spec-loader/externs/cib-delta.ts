import { createHash } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { deltaOf, joinedTextDelta, textDelta, withDelta } from '../../core/delta.ts'
import type { Shape } from '../../core/shape.ts'
import { List, type Rec, rec } from '../../core/value.ts'
import { withoutKeys } from '../../trace/keys.ts'
import { provideShipped } from './provide.ts'

/** A `Cluster` value of any release of the spec. */
type Sourced = Rec & { readonly source: string }

/** The fields of `Delta` in `spec/cluster/edits.mu`. */
export interface ClusterDelta {
  readonly source: string
  readonly compiled: string
}

const digestLength = 22
const maxOutputLength = 64 * 1024 * 1024

/**
 * The extern functions of `spec/cluster/replication.mu` and `edits.mu`, and those of the models' editor. The former never compress, because zlib's
 * output may differ where a trace is replayed.
 */
export function provideCibDeltas(shape: Shape): void {
  provideShipped('cluster/replication', {
    digestOf,
    patched: (cluster: Sourced, source: string, compiled: string) => {
      const made = patchedCluster(shape, cluster, { source, compiled })
      return new List(made ? [made] : [])
    },
  })
  provideShipped('cluster/edits', { joined })
  provideShipped('cluster/models/editor', {
    deltaBetween: (before: Sourced, after: Sourced) => rec({ kind: 'Delta', ...clusterDelta(shape, before, after) }),
    tokenOf: (count: number) => String(count),
  })
}

export function clusterDelta(shape: Shape, before: Sourced, after: Sourced): ClusterDelta {
  const delta = deltaOf(shape, before, rec({ ...after, source: before.source }))
  return {
    source: sourceDelta(before.source, after.source),
    compiled: digestOf(before.source) + deflateRawSync(JSON.stringify(delta)).toString('base64'),
  }
}

/** Applies a delta. Returns `undefined` if it is damaged or was made for another CIB. */
export function patchedCluster(shape: Shape, before: Sourced, delta: ClusterDelta): Rec | undefined {
  const digest = digestOf(before.source)
  if (!delta.compiled.startsWith(digest)) return undefined
  const packed = Buffer.from(delta.compiled.slice(digest.length), 'base64')
  const compiled = withDelta(
    shape,
    before,
    parsed(() => inflateRawSync(packed, { maxOutputLength }).toString()),
  )
  const source = patchedSource(before.source, delta.source)
  return compiled && source !== undefined ? rec({ ...(compiled as Rec), source }) : undefined
}

export function sourceDelta(before: string, after: string): string {
  return JSON.stringify(textDelta(before, after))
}

export function patchedSource(before: string, delta: string): string | undefined {
  return withDelta(
    { kind: 'text' },
    before,
    parsed(() => delta),
  ) as string | undefined
}

type Described = Rec & { readonly undo: string }

/** A damaged delta gives one that applies to no text. */
function joined(later: Described, earlier: Described): Rec {
  let undo = ''
  try {
    undo = JSON.stringify(joinedTextDelta(JSON.parse(later.undo), JSON.parse(earlier.undo)))
  } catch {
    // `exportedAt` reports the damage.
  }
  return rec({ ...later, undo, bytes: undo.length })
}

/** Hashes a CIB without its keys, because a replay lacks them. */
function digestOf(source: string): string {
  return createHash('sha256').update(withoutKeys(source)).digest('base64url').slice(0, digestLength)
}

function parsed(text: () => string): unknown {
  try {
    return JSON.parse(text())
  } catch {
    return undefined
  }
}
