import { rec, type Value } from '../../core/value.ts'
import { within } from '../../formats/totem/bytes.ts'
import type { CmapMcast } from '../../formats/totem/messages.ts'

const key = 'totem.config_version'
/** CMAP_MCAST_REASON_* of cmap.c, and icmap's numbers for the types of values. */
const reasons = { sync: 0, reload: 1 } as const
const types = { absent: 0, uint64: 8 } as const

/** Encodes the payload `ConfigVersion` as cmap's multicast. Throws `Unsendable` for a negative version. */
export function versionMessage(version: number, reloaded: boolean): CmapMcast {
  const value = Buffer.alloc(version === 0 ? 0 : 8)
  if (version !== 0) value.writeBigUInt64LE(BigInt(within(version, 0, Number.MAX_SAFE_INTEGER)))
  const type = version === 0 ? types.absent : types.uint64
  return { kind: 'CmapMcast', reason: reloaded ? reasons.reload : reasons.sync, items: [{ key, type, value }] }
}

/** A missing version is 0, as in corosync. A huge one is capped like that of the local file. */
export function versionPayloads({ reason, items }: CmapMcast): Value[] {
  if (reason !== reasons.sync && reason !== reasons.reload) return []
  const item = items.find(one => one.key === key && one.type === types.uint64 && one.value.length === 8)
  const version = item ? Math.min(Number(Buffer.from(item.value).readBigUInt64LE()), Number.MAX_SAFE_INTEGER) : 0
  return [rec({ kind: 'ConfigVersion', version, reloaded: reason === reasons.reload })]
}
