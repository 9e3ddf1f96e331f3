/** sendmmsg(2) and recvmmsg(2), which Node lacks, with the structs of Linux on 64 bits, little endian. */
export interface Mmsg {
  /** `send` and `receive` return the number of datagrams transferred, or -1. Neither blocks. */
  readonly send: (fd: number, vector: Vector, count: number) => number
  readonly receive: (fd: number, vector: Vector) => number
  readonly vector: (slots: number, slotSize: number) => Vector
}

const MSG_DONTWAIT = 0x40
/** Sizes of `mmsghdr`, `iovec` and a padded `sockaddr_in6`, and offsets in the first two. */
const sizes = { header: 64, iovec: 16, name: 32 } as const
const at = { name: 0, nameLength: 8, iov: 16, iovCount: 24, received: 56, iovLength: 8 } as const

/** Returns `undefined` on other platforms, or if the optional package koffi is not installed. */
export async function loadMmsg(): Promise<Mmsg | undefined> {
  if (process.platform !== 'linux' || !['x64', 'arm64'].includes(process.arch)) return undefined
  try {
    const koffi: Koffi = (await import('koffi' as string)).default
    const libc = koffi.load(null)
    const sendmmsg = libc.func('int sendmmsg(int, void *, unsigned int, int)')
    const recvmmsg = libc.func('int recvmmsg(int, void *, unsigned int, int, void *)')
    return {
      send: (fd, { memory }, count) => sendmmsg(fd, memory, count, MSG_DONTWAIT),
      receive: (fd, { memory, slots }) => recvmmsg(fd, memory, slots, MSG_DONTWAIT, null),
      vector: (slots, slotSize) => new Vector(slots, slotSize, koffi.address),
    }
  } catch {
    return undefined
  }
}

/** The part of koffi that is used. Importing its own types would make the build depend on it. */
interface Koffi {
  readonly load: (path: null) => { readonly func: (prototype: string) => (...given: unknown[]) => number }
  readonly address: (memory: Buffer) => bigint
}

/** An array of `mmsghdr` and all that it points to, in one buffer. The pointers are written once, and stay within it. */
class Vector {
  readonly memory: Buffer
  readonly slots: number
  readonly #slotSize: number
  readonly #view: DataView

  constructor(slots: number, slotSize: number, addressOf: Koffi['address']) {
    this.slots = slots
    this.#slotSize = slotSize
    this.memory = Buffer.alloc(this.#data(slots))
    const view = new DataView(this.memory.buffer)
    this.#view = view
    const base = addressOf(this.memory)
    const point = (from: number, to: number) => view.setBigUint64(from, base + BigInt(to), true)
    for (let slot = 0; slot < slots; slot++) {
      const header = slot * sizes.header
      point(header + at.name, this.#name(slot))
      view.setUint32(header + at.nameLength, sizes.name, true)
      point(header + at.iov, this.#iovec(slot))
      view.setUint32(header + at.iovCount, 1, true)
      point(this.#iovec(slot), this.#data(slot))
      view.setUint32(this.#iovec(slot) + at.iovLength, slotSize, true)
    }
  }

  put(slot: number, sockaddr: Uint8Array, datagram: Uint8Array): void {
    if (slot >= this.slots || datagram.length > this.#slotSize) throw new RangeError('no room for the datagram')
    this.memory.set(sockaddr, this.#name(slot))
    this.memory.set(datagram, this.#data(slot))
    this.#view.setUint32(this.#iovec(slot) + at.iovLength, datagram.length, true)
  }

  /** Returns a copy of a received datagram. */
  datagram(slot: number): Buffer {
    const length = this.#view.getUint32(slot * sizes.header + at.received, true)
    const copy = Buffer.allocUnsafe(length)
    copy.set(new Uint8Array(this.#view.buffer, this.#data(slot), length))
    return copy
  }

  sockaddr(slot: number): Buffer {
    return this.memory.subarray(this.#name(slot), this.#name(slot + 1))
  }

  sameSender(one: number, other: number): boolean {
    const [view, a, b] = [this.#view, this.#name(one), this.#name(other)]
    for (let i = 0; i < sizes.name; i += 4) if (view.getInt32(a + i) !== view.getInt32(b + i)) return false
    return true
  }

  #iovec(slot: number): number {
    return this.slots * sizes.header + slot * sizes.iovec
  }
  #name(slot: number): number {
    return this.#iovec(this.slots) + slot * sizes.name
  }
  #data(slot: number): number {
    return this.#name(this.slots) + slot * this.#slotSize
  }
}
