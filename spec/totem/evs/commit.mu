/// The Commit phase of `Evs`. The commit token travels twice around the agreed members. The first rotation collects the state of each
/// member's old ring, and the second distributes it and starts Recovery.
///
/// `saved` holds the token that this node forwarded last, for retransmission: `Forming` is a commit token, and `Ringing` a regular one.
/// A token's `hop` is corosync's `token_seq`, and its `moreOld` is `retrans_flg`.

use totem/types: Ring
use totem/evs/messages: Entry, Token, CommitToken

part of Evs {
  /// The representative creates the commit token. As in corosync, the ring sequence number rises by four.
  routine startCommit() {
    let next = Ring(rep: self, seq: highestRingSeq + 4)
    if not mayCreate(next.seq) { reserve(next.seq) }
    when mayCreate(next.seq) else "the number is being reserved, and the next join tries again"
    enterCommit(CommitToken(ring: next, hop: 0, moreOld: false, members: toList(candidates()), entries: [], index: 0))
  }

  /// Saves the old ring's id if it is not saved yet, adds this node's entry, adopts the new ring id, writes its sequence number to
  /// disk (`stored`), and forwards the token. An entry's `received` means that the member lacks no message of its old ring.
  routine enterCommit(c: CommitToken) {
    if not oldSaved {
      oldRing := ring
      oldSaved := true
    }
    become Commit
    oldAru := aru
    oldHigh := high
    let mine = Entry(oldRing: oldRing, aru: aru, delivered: delivered, received: aru == high)
    let entries = withEntry(c.entries, mine)
    received := entries[c.index].received
    ring := c.ring
    if config.reserve == 0 { stored := c.ring.seq } else { reserve(c.ring.seq) }
    highestRingSeq := max(highestRingSeq, c.ring.seq)
    joining := c.members
    sentLast := 0
    backlogLast := 0
    let token = c with { hop: c.hop + 1, entries: entries, index: c.index + 1 }
    saved := Forming(token, token.members[token.index mod size(token.members)])
    cancel joinAgain
    cancel consensusLost
    arm tokenLost
    arm resend
    sendSaved()
  }

  /// Appends an entry. Among members of the same old ring, it clears `received` for each whose aru is below the highest.
  fn withEntry(entries: list<Entry>, mine: Entry): list<Entry> {
    let all = append(entries, mine)
    let most = max([e.aru for e in all where e.oldRing == mine.oldRing])
    return [if e.oldRing == mine.oldRing and e.aru < most then e with { received: false } else e for e in all]
  }

  on CommitToken as c in Gather {
    when { n for n in c.members } == candidates() else "its members differ from the agreed candidates"
    when c.ring.seq > ring.seq else "an old commit token"
    when c.index == size(c.entries) and c.index < size(c.members) else "the commit token is not on its first rotation"
    enterCommit(c)
  }

  /// The second rotation, when all entries are present. Like corosync, the handler compares only the ring sequence number. Two
  /// representatives may choose the same number, but a node commits only to a number above its ring's, and a token has all its entries
  /// only after all its members have committed to it. Such a token with this number therefore belongs to this ring.
  on CommitToken as c in Commit {
    when c.ring.seq == ring.seq else "it belongs to another ring"
    when c.index == size(c.members) and size(c.entries) == size(c.members) else "the commit token lacks entries"
    enterRecovery(c)
  }

  /// After the second rotation the representative sends the first regular token, once. Like corosync, it does not check the ring id.
  on CommitToken in Recovery {
    when isRep() and not originated else "only the representative starts the ring token, and once"
    originated := true
    hasSetMoreOld := retransQueue != []
    saved := Ringing(
      Token(
        ring: ring,
        seq: 0,
        hop: 0,
        aru: -1,
        aruBy: Some(self),
        missing: [],
        fcc: 0,
        backlog: 0,
        moreOld: retransQueue != []
      )
    )
    arm tokenLost
    arm resend
    sendSaved()
  }

  ignore CommitToken in Operational because "this ring is installed"
}
