/// The steps of one exchange of a ticket's resources between two sites, around the decisions of `ConfigReplica`.
///
/// The host carries the messages and the copies, and begins one exchange at a time. It reads and writes the CIB when it is asked to, until
/// `ExchangeEnded`. If a call fails, it begins the next exchange without further notice. The sender publishes its copy; the receiver
/// admits the offer, compares and writes it; and the sender takes the reply.

use ticket/config-replication: Acknowledged, Admit, Compare, ConfigReplica, Decided, Digest, Publish, Recall, Stored,
  Verdict, Version

/// These two begin an exchange, and so does `Acknowledged`. Here and below, `owner` is the ticket's, as far as this member knows.
signal PublishWanted(commanded: bool)
signal OfferArrived(sender: Node, owner: Node?, accepts: bool, version: Version, dryRun: bool = false)

/// To the host. In the answer, `record` and `recorded` are the CIB's record of its copy. `offered` is the digest of the offer with this
/// site's values, if there is an offer.
signal ReadCopy
signal CopyRead(owner: Node?, record: Version, recorded: Digest, local: Digest, offered: Digest = 0)
/// To the host: write the offer and its record. That is not `done` if the CIB has changed since it was read.
signal WriteCopy
signal CopyWritten(done: bool, owner: Node?)

/// `Overtaken`: the CIB has changed during each attempt.
type Ending = Answer(verdict: Verdict) | Written | Overtaken
/// After `PublishWanted`, `Proceed` means that the copy may be sent. After `Acknowledged`, it means that it has to be published again.
signal ExchangeEnded(ending: Ending, version: Version)

type ReceivedOffer = {
  sender: Node,
  accepts: bool,
  version: Version,
  dryRun: bool,
  attempt: int = 1,
  digest: Digest = 0
}
type ExchangeStep =
  | Idle
  | Publishing(commanded: bool)
  | Admitting(offer: ReceivedOffer)
  | Comparing(offer: ReceivedOffer)
  | Writing(offer: ReceivedOffer)
  | Storing
  | Acknowledging

machine ConfigExchange {
  config {
    /// Pacemaker's version also changes with its status, so a busy cluster can refuse a patch several times.
    attempts: int = 8
  }
  state {
    step: ExchangeStep = Idle
  }

  on PublishWanted(commanded) {
    step := Publishing(commanded)
    emit ReadCopy
  }
  on OfferArrived(sender, owner, accepts, version, dryRun) {
    admit(ReceivedOffer(sender, accepts, version, dryRun), owner)
  }
  on Acknowledged { step := Acknowledging }

  routine admit(offer: ReceivedOffer, owner: Node?) {
    step := Admitting(offer)
    emit Admit(sender: offer.sender, owner: owner, accepts: offer.accepts)
  }

  on CopyRead(owner, record, recorded, local, offered) {
    emit Recall(version: record, recorded: recorded)
    match step {
      Publishing(commanded) => emit Publish(owner, commanded, local)
      Comparing(offer) => {
        step := Comparing(offer with { digest: offered })
        emit Compare(version: offer.version, offered: offered, local: local)
      }
      _ => ignore "no read is in progress"
    }
  }

  on Decided(verdict, version) {
    match step {
      Admitting(offer) where verdict == Proceed => {
        step := Comparing(offer)
        emit ReadCopy
      }
      // A site that is not admitted learns nothing.
      Admitting(_) => end(Answer(verdict), {})
      Comparing(offer) where verdict == Proceed and not offer.dryRun => {
        step := Writing(offer)
        emit WriteCopy
      }
      Storing => end(Written, version)
      _ => end(Answer(verdict), version)
    }
  }

  on CopyWritten(done, owner) {
    when step is Writing(offer) else "no write is in progress"
    if done {
      step := Storing
      emit Stored(version: offer.version, offered: offer.digest)
    } else if offer.attempt < config.attempts {
      admit(offer with { attempt: offer.attempt + 1 }, owner)
    } else {
      end(Overtaken, {})
    }
  }

  routine end(ending: Ending, version: Version) {
    step := Idle
    emit ExchangeEnded(ending, version)
  }
}

stack Replicas = ConfigReplica, ConfigExchange
