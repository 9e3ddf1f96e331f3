/** What the runtime has read, before it computed the signal of the same event. No reading has a parameter that may be secret. */
export interface Readings {
  /** The system clock in milliseconds, and the seconds by which its time zone is behind UTC. */
  readonly time: { readonly wall: number; readonly zone: number }
  /** The records of the previous daemon. A boot is named by a hash of its id, or by an empty text if it is unknown. */
  readonly records: {
    readonly boot: string
    readonly lastBoot: string
    readonly rememberedIn: string
    /** By instance, the boot in which it was active. */
    readonly active: Texts
    /** The content of the file `finished-start`. */
    readonly finished: string
  }
  /** The attributes of each `fencing-level`, and the host lists of each device. A host map has lost its plugs. */
  readonly fencing: { readonly target: string; readonly levels: readonly Texts[]; readonly devices: readonly Texts[] }
  /** The values that booth.conf has for a ticket. If it is `whole`, the other options have boothd's defaults. */
  readonly booth: { readonly options: Texts; readonly whole: boolean }
  /** The exit codes of a ticket's handler. A program that was killed has -1. */
  readonly handler: { readonly exits: readonly number[] }
  /** The tickets that a site's cluster reports as granted, and the one that has asked. */
  readonly grants: { readonly granted: readonly string[]; readonly ticket: string }
}

type Texts = Readonly<Record<string, string>>

export type Reading<K extends keyof Readings = keyof Readings> = {
  [Of in K]: { readonly kind: 'reading'; readonly of: Of } & Readings[Of]
}[K]
