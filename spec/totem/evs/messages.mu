/// The messages of the Totem single-ring protocol, and the types and signals that the parts of `Evs` share. See `totem/evs`.

use totem/types: Ring, SequencedMessage

/// The reason for entering Gather, in the order of corosync's numbers.
type Cause =
  | ConsensusTimeout
  | TokenLostInOperational
  | TokenLostInGather
  | TokenLostInCommit
  | TokenLostInRecovery
  | FailedToReceive
  | ForeignInOperational
  | ForeignInGather
  | MergeInOperational
  | MergeInGather
  | MergeDuringJoin
  | JoinInOperational
  | JoinInCommit
  | JoinInRecovery
  | InterfaceUp

/// A retransmission request for one multicast.
type RetransmitRequest as "Missing" = { ring: Ring, seq: int }
/// One member's entry in the commit token: its old ring, its aru and last delivered message there, and whether it has received all of
/// that ring's messages.
type Entry = { oldRing: Ring, aru: int, delivered: int, received: bool }

/// The regular token. `seq` is the highest sequence number assigned. `aru` starts at -1, below every sequence number, and `aruBy` is
/// the member that set it below `seq`. `missing` lists the retransmission requests. `fcc` (flow control count) counts the messages
/// sent in the last rotation, and `backlog` those still queued. `moreOld` is corosync's `retrans_flg`: a member still has messages of
/// an old ring to retransmit. `hop` is corosync's `token_seq`, which rises each time that the token is forwarded.
message Token(
  ring: Ring,
  seq: int,
  hop: int,
  aru: int,
  aruBy: Node?,
  missing: list<RetransmitRequest>,
  fcc: int,
  backlog: int,
  moreOld: bool
)
/// A numbered message. A retransmission is identical to the original.
message Mcast(of: SequencedMessage)
/// A proposed membership: the nodes that the sender knows (`proc`), and those among them that it considers failed.
message Join(proc: set<Node>, failed: set<Node>, ringSeq: int, leaving: bool)
/// Travels twice around the new ring. `index` counts the members that have added their entry.
message CommitToken(ring: Ring, hop: int, moreOld: bool, members: list<Node>, entries: list<Entry>, index: int)
message MergeDetect(ring: Ring)
message HoldCancel(ring: Ring)

/// The last token that this node forwarded, regular or commit, which it keeps for retransmission.
type SavedToken as "Saved" = Nothing | Ringing(token: Token) | Forming(token: CommitToken, next: Node)

/// Output: the node has entered Gather. corosync logs the same event.
signal GatherEntered(cause: Cause)
/// Output: a counter of this ring has reached `renewAt`, so the node forms a new one.
signal RingExhausted(ring: Ring)
/// Output: a message has received its sequence number. Monitors treat this as the send event.
signal Sequenced(of: SequencedMessage)

/// Returns the member that follows `n` on the ring.
fn ringSuccessor(ring: list<Node>, n: Node): Node = first([m for m in ring where m > n]) ?? ring[0]
