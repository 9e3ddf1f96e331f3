/**
 * The archive members in memory, gzipped or unchanged, under names that begin with that of their archive. They are read like files, and
 * never written to disk.
 */
export const archiveMembers: Map<string, readonly Uint8Array[]> = new Map()
