/// The entry to votequorum for a stack that builds on it: the machine, and the signal that reports the quorum.

export use votequorum/messages: QuorumChanged
export use votequorum/votequorum: Votequorum
