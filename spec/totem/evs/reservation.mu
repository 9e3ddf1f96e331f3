/// The part of `Evs` that reserves ring sequence numbers, so that a new ring does not wait for a disk (see `totem/saves`).
///
/// `stored` runs ahead of the rings, and a node that has crashed continues above it. A representative creates only ring ids whose
/// reservation is on disk, and so never one twice. The return of a crashed node uses up a reservation as large as its own. Lower node ids
/// therefore reserve more: either the returning node is the representative, or that has numbers left. A representative waits for
/// its disk only if it has missed many rings, or if a node with a lower id has just returned and is gone again.
///
/// The other members commit at once. One that crashes before it has saved such a jump may continue below that ring, as corosync does
/// after a power loss. `cluster/replication/commits` allows for that. totem/models/lag checks that ids are created within a saved
/// reservation (`SlowDisks`), and that a node returns without any save (`HungDisks`).

use totem/saves: AwaitSave, SaveEnded

part of Evs {
  state {
    /// The part of `stored` that is known to be on disk.
    reserved: int = 0
  }

  fn reservationFor(seq: int): int = seq + config.reserve * size({ n for n in config.peers where n >= self })
  fn mayCreate(seq: int): bool = config.reserve == 0 or seq <= reserved

  /// The runtime saves the first step before it performs any effect.
  routine reserveAtStart() {
    when config.reserve > 0 else "each ring is saved before it is used"
    stored := reservationFor(ring.seq)
    reserved := stored
  }

  routine reserve(seq: int) {
    when reservationFor(seq) > stored else "these numbers are reserved"
    stored := reservationFor(seq)
    emit AwaitSave(owner: "Evs", number: stored)
  }
  on SaveEnded(owner, number) {
    when owner == "Evs" else "another machine waits for it"
    reserved := min(number, stored)
  }

  /// After an orderly stop, the ring numbers continue without a jump.
  routine releaseReservation() {
    when config.reserve > 0 else "nothing is reserved"
    stored := ring.seq
    reserved := min(reserved, stored)
  }
}
