import type { RingId } from '../../formats/totem/bytes.ts'

/** Formats a ring id as corosync 3 does: representative and sequence, both in hexadecimal. Other node ids are decimal. */
export function ringName({ rep, seq }: RingId): string {
  return `${rep.toString(16)}.${seq.toString(16)}`
}

export function sameRing(one: RingId, other: RingId): boolean {
  return one.rep === other.rep && one.seq === other.seq
}

/** Parses a ring id such as `1a.2c`. Returns `undefined` if it is invalid. */
export function readRing(text: string): RingId | undefined {
  const [, rep, seq] = /^([0-9a-f]+)\.([0-9a-f]+)$/.exec(text) ?? []
  return ringOf(Number.parseInt(rep ?? '', 16), Number.parseInt(seq ?? '', 16))
}

/**
 * Formats the ring id in the name of a lineage. The representative is decimal, and must remain so: applications store these names, and
 * compare names from nodes of different versions.
 */
export function ringOfLineage({ rep, seq }: RingId): string {
  return `${rep}.${seq.toString(16)}`
}

/** Parses a ring id such as `26.2c`, whose representative is node 26. */
export function readRingOfLineage(text: string): RingId | undefined {
  const [, rep, seq] = /^([1-9]\d*)\.([0-9a-f]+)$/.exec(text) ?? []
  return ringOf(Number(rep), Number.parseInt(seq ?? '', 16))
}

/** A node id is 32 bits wide and never 0. Sequences have 64 bits; those that a number holds exactly are enough for any ring. */
function ringOf(rep: number, seq: number): RingId | undefined {
  return rep >= 1 && rep <= 0xffff_ffff && Number.isSafeInteger(seq) ? { rep, seq } : undefined
}
