export interface Frame {
  /** Microseconds since 1970, rounded down, or 0 if the file has no timestamp. */
  readonly time: number
  /** LINKTYPE_ of tcpdump.org. */
  readonly linkType: number
  /** A view of the file, starting at the link-layer header. The snapshot length may have truncated it. */
  readonly bytes: Uint8Array
  /** The packet's index in the file, from 0. */
  readonly index: number
  /** The interface id, in a pcapng file. */
  readonly interface?: number
}

/** The capture file is invalid at this offset. `readCapture` catches this error. */
export class BadCapture extends Error {
  readonly offset: number
  /** The file is merely truncated here. */
  readonly cutOff: boolean
  constructor(message: string, offset: number, cutOff = false) {
    super(message)
    this.offset = offset
    this.cutOff = cutOff
  }
}

/** In bytes. A packet that runs past the end of the file and claims a larger size counts as damaged, not truncated. */
export const maxPacketSize = 2 ** 20

/** LINKTYPE_ numbers; raw IP has had several. */
export const linkTypes = {
  null: [0],
  ethernet: [1],
  raw: [12, 14, 101, 228, 229],
  loop: [108],
  sll: [113],
  sll2: [276],
} as const
export const supportedLinkTypes: ReadonlySet<number> = new Set<number>(Object.values(linkTypes).flat())
