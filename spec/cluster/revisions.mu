/// Versions of a cluster's configuration. Only a change raises one, so a node gains nothing by having been up, or quorate, for longer.

use types: Ring

/// `epoch` counts the changes since the first CIB, and `ring` is the one that ordered the last of them. The first CIB has epoch 0,
/// and the first quorate ring that ran it; ring 0 until then. A later ring may confirm an epoch, and then counts as its ring.
type Revision = { ring: Ring, epoch: int }

/// The ring counts before the epoch, as the term does in Raft: changes that were cut short by a partition, however many, lose against
/// one that a later ring acknowledged.
fn older(
  one: Revision,
  other: Revision
): bool =
  if (one.epoch == 0) != (other.epoch == 0) then one.epoch == 0
  else if one.ring.seq != other.ring.seq then one.ring.seq < other.ring.seq
  else one.epoch < other.epoch

/// A lineage has the last revision of each ring that made one, the newest first. What is older than these counts as a conflict.
const longestLineage: int = 100

fn extended(
  lineage: list<Revision>,
  revision: Revision
): list<Revision> = take(
  [revision] + [r for r in lineage where r.ring != revision.ring and r.epoch > 0],
  longestLineage
)

/// Whether the newest revision of the lineage came of this one by further changes.
fn descends(
  lineage: list<Revision>,
  ancestor: Revision
): bool =
  ancestor.epoch == 0
    or lineage[0] != ancestor and exists r in lineage: r.ring == ancestor.ring and r.epoch >= ancestor.epoch
