// Written by `npm run gen` from spec/votequorum.mu. Do not edit.

/** The entry to votequorum for a stack that builds on it: the machine, and the signal that reports the quorum. */

export { type QuorumChanged, QuorumChangedShape } from './votequorum/messages.ts'
export { Votequorum, type VotequorumConfig, type VotequorumState } from './votequorum/votequorum.ts'
