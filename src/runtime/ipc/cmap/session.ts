import type { Connection, Session } from '../library.ts'
import { type CsError, message, type Request } from '../wire.ts'
import type { Change, Store } from './store.ts'
import { checkedValue, integer, integerOf, isInteger, maxValueSize, types, type Value } from './values.ts'

/** One of the maps that a handle can choose. */
export interface KeyMap extends Pick<Store, 'get' | 'next' | 'track'> {
  /** Deletes the key if `value` is undefined. */
  readonly write: (key: string, value: Value | undefined) => CsError | Promise<CsError>
}

/** The limits for one connection. Pacemaker and corosync-qdevice use fewer than ten. */
export const maxHandles = { iterators: 256, tracks: 256 } as const

const [DELETE, MODIFY, ADD, PREFIX] = [1, 2, 4, 8]
const noBytes = Buffer.alloc(0)

interface Track {
  readonly key: string
  readonly kinds: number
  readonly clientHandle: bigint
}

/** Serves the requests of libcmap, in the layouts of ipc_cmap.h. `maps` is indexed by cmap_map_t; a session starts with the first. */
export function cmapSession(maps: readonly [KeyMap, ...KeyMap[]], { event }: Pick<Connection, 'event'>): Session {
  const iterators = new Map<bigint, { readonly prefix: string; last: string }>()
  const tracks = new Map<bigint, Track>()
  let [map] = maps
  let lastHandle = 0n
  let untrack: (() => void) | undefined

  function iterate(request: Request): Buffer {
    const prefix = keyOf(request)
    if (iterators.size >= maxHandles.iterators) return message(4, 'NoResources', 32)
    iterators.set(++lastHandle, { prefix, last: '' })
    return message(4, 'Ok', 32, { 24: lastHandle })
  }

  function next(request: Request): Buffer {
    const iterator = iterators.get(request.u64(16))
    if (!iterator) return message(5, 'BadHandle', 304)
    const key = map.next(iterator.prefix, iterator.last)
    const value = key === undefined ? undefined : map.get(key)
    if (key === undefined || !value) return message(5, 'NoSections', 304)
    iterator.last = key
    return message(5, 'Ok', 304, { 24: key.length, 32: key, 288: value.bytes.length, 296: typeCode(value) })
  }

  function track(request: Request): Buffer {
    const added = { key: keyOf(request), kinds: request.u32(280), clientHandle: request.u64(288) }
    if (added.kinds > (DELETE | MODIFY | ADD | PREFIX)) return message(7, 'InvalidParam', 32)
    if (tracks.size >= maxHandles.tracks) return message(7, 'NoResources', 32)
    tracks.set(++lastHandle, added)
    untrack ??= map.track(change => {
      for (const one of tracks.values()) if (matches(one, change)) event(notification(one, change))
    })
    return message(7, 'Ok', 32, { 24: lastHandle })
  }

  function endTrack(request: Request): Buffer {
    const found = tracks.get(request.u64(16))
    tracks.delete(request.u64(16))
    if (tracks.size === 0) closed()
    return message(8, found ? 'Ok' : 'BadHandle', 32, { 24: found?.clientHandle ?? 0n })
  }

  function choose(request: Request): Buffer {
    const chosen = maps[request.u32(16)]
    if (iterators.size + tracks.size > 0) return message(10, 'Busy')
    map = chosen ?? map
    return message(10, chosen ? 'Ok' : 'NotExist')
  }

  function closed(): void {
    untrack?.()
    untrack = undefined
  }

  return {
    requests: {
      0: request => status(0, set(map, request)),
      1: request => status(1, map.write(keyOf(request), undefined)),
      2: request => get(map, request),
      3: request => status(3, adjust(map, request)),
      4: iterate,
      5: next,
      6: request => message(6, iterators.delete(request.u64(16)) ? 'Ok' : 'BadHandle'),
      7: track,
      8: endTrack,
      9: choose,
    },
    closed,
  }
}

/** libcmap leaves the bytes after an empty name uninitialised. */
function keyOf(request: Request): string {
  return request.text(24, Math.min(request.u16(16), 256))
}

function typeCode(value: Value | undefined): number {
  return value ? types.indexOf(value.type) + 1 : 0
}

function status(id: number, error: CsError | Promise<CsError>): Buffer | Promise<Buffer> {
  return typeof error === 'string' ? message(id, error) : error.then(later => message(id, later))
}

function set(map: KeyMap, request: Request): CsError | Promise<CsError> {
  const [type, length] = [types[request.u8(288) - 1], request.u64(280)]
  const value = type && length <= maxValueSize && checkedValue(type, request.slice(296, Number(length)))
  return value ? map.write(keyOf(request), value) : 'InvalidParam'
}

/** A client that passes a buffer size of 0 asks only for the length and the type. */
function get(map: KeyMap, request: Request): Buffer {
  const [value, capacity] = [map.get(keyOf(request)), request.u64(280)]
  if (!value) return message(2, 'NotExist', 40)
  if (capacity > 0 && capacity < value.bytes.length) return message(2, 'InvalidParam', 40)
  const bytes = capacity > 0 ? value.bytes : noBytes
  return message(2, 'Ok', 40 + bytes.length, { 24: value.bytes.length, 32: typeCode(value), 40: bytes })
}

function adjust(map: KeyMap, request: Request): CsError | Promise<CsError> {
  const [key, step] = [keyOf(request), BigInt(request.i32(280))]
  const value = map.get(key)
  if (!value) return 'NotExist'
  return isInteger(value.type) ? map.write(key, integer(value.type, (integerOf(value) ?? 0n) + step)) : 'InvalidParam'
}

function kindOf({ now, old }: Change): number {
  return now ? (old ? MODIFY : ADD) : DELETE
}

function matches({ key, kinds }: Track, change: Change): boolean {
  return (kinds & kindOf(change)) !== 0 && (kinds & PREFIX ? change.key.startsWith(key) : change.key === key)
}

function notification({ clientHandle }: Track, change: Change): Buffer {
  const { key } = change
  const [now, old] = [change.now?.bytes ?? noBytes, change.old?.bytes ?? noBytes]
  return message(9, 'Ok', 336 + now.length + old.length, {
    24: clientHandle,
    32: key.length,
    40: key,
    296: kindOf(change),
    304: typeCode(change.now),
    312: typeCode(change.old),
    320: now.length,
    328: old.length,
    336: Buffer.concat([now, old]),
  })
}
