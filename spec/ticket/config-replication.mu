/// Decides which site may overwrite another site's copy of the resources that depend on a ticket.
///
/// Each copy has a version vector. A site counts an edit whenever its CIB differs from the copy that it last read or wrote, and a copy
/// replaces only those whose edits it includes. Late and repeated offers therefore need no sequence numbers, and a site that takes the
/// ticket over with an old copy cannot undo the edits that it missed.
///
/// `ticket/config-exchange` orders the steps of an exchange, and this machine answers each with `Decided`.
///
/// Invariants: no edit is lost unless an operator forces it (`noEditLost`, in `ConfigTwoSites`, `ConfigThreeSites` and `ConfigForced`),
/// and copies go only from the owner to sites that accept them (`onlyOwnerSends`, `ownerKeepsItsCopy` and `optedIn`, in
/// `ConfigDirection`).

/// The digest of a copy as it is in this site's CIB, with this site's addresses and paths.
type Digest = int
const nothing: Digest = 0

/// A member that loses its state folder becomes another author, so that its new edits do not pass for known ones.
type Author = { site: Node, folder: text }
type Version = map<Author, int>

type Verdict =
  // The next step may follow: sending, comparing, or writing the CIB.
  | Proceed
  | InSync
  // The receiver has edits that the offer lacks.
  | Conflict
  | NotOwner
  | NotAccepted
  | NothingDepends

/// The CIB's record of its copy, reported each time that the CIB is read. Another member process of this site may have written it.
signal Recall(version: Version, recorded: Digest)
/// `owner` is the ticket's, as far as this member knows. `commanded`: an operator asked. `local` has just been read from the CIB.
signal Publish(owner: Node?, commanded: bool, local: Digest)
signal Admit(sender: Node, owner: Node?, accepts: bool)
signal Compare(version: Version, offered: Digest, local: Digest)
/// The offer and its record are in the CIB, which had not changed since it was read for `Compare`.
signal Stored(version: Version, offered: Digest)
/// A receiver's answer. `force`: the operator discards that site's edits.
signal Acknowledged(verdict: Verdict, version: Version, force: bool)
/// The result of each signal above but `Recall`, with this site's version.
signal Decided(verdict: Verdict, version: Version)

fn includes(later: Version, earlier: Version): bool = forall author, count in earlier: get(later, author) ?? 0 >= count

fn merged(a: Version, b: Version): Version =
  { author: max(get(a, author) ?? 0, get(b, author) ?? 0) for author in keys(a) + keys(b) }

machine ConfigReplica {
  config {
    sites: set<Node>
    /// Unique to this process. The nonce of the first start is stored as the id of the state folder.
    nonce: text = "-"
  }
  durable {
    folder: text = ""
    known: Version = {}
    digest: Digest = nothing
  }

  on start {
    if folder == "" { folder := config.nonce }
  }

  /// An older record, as in a restored backup, is ignored: the restored copy then counts as an edit.
  on Recall(version, recorded) {
    when not includes(known, version) else "it is known"
    known := merged(known, version)
    digest := recorded
  }

  /// Before the first grant there is no owner, and the operator chooses the source.
  on Publish(owner, commanded, local) {
    observe(local)
    if owner != Some(self) and not (owner == None and commanded) {
      decide(NotOwner)
    } else if local == nothing {
      // A cluster that has lost its CIB must not empty the others.
      decide(NothingDepends)
    } else {
      decide(Proceed)
    }
  }

  on Admit(sender, owner, accepts) {
    if not accepts {
      decide(NotAccepted)
    } else if sender not in config.sites or owner ?? sender != sender {
      decide(NotOwner)
    } else {
      decide(Proceed)
    }
  }

  on Compare(version, offered, local) {
    observe(local)
    if offered == digest {
      known := merged(known, version)
      decide(InSync)
    } else if includes(version, known) {
      decide(Proceed)
    } else {
      decide(Conflict)
    }
  }

  on Stored(version, offered) {
    known := merged(version, known)
    digest := offered
    decide(InSync)
  }

  /// Forcing discards exactly the edits that the receiver reported, and none that it makes before the next offer arrives.
  on Acknowledged(verdict, version, force) {
    if verdict == Conflict and force {
      known := merged(known, version)
      countEdit()
      decide(Proceed)
    } else {
      if verdict == InSync { known := merged(known, version) }
      decide(verdict)
    }
  }

  routine observe(local: Digest) {
    when local != digest else "nothing was edited"
    digest := local
    countEdit()
  }

  routine countEdit() {
    let author = Author(site: self, folder: folder)
    known[author] := (get(known, author) ?? 0) + 1
  }

  routine decide(verdict: Verdict) { emit Decided(verdict: verdict, version: known) }
}
