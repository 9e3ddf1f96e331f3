/**
 * Which messages of an interrupted ring a group of members that stay together still delivers. `full`: all, in the ring's order. `own`:
 * after a gap in that order, only those of the group's own members. `over`: none.
 */
export type Mode = 0 | 1 | 2
export const [full, own, over] = [0, 1, 2] as const
