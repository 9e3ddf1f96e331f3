/// Which of the members' state folders belong to this cluster. Revisions (`cluster/revisions`) order the configurations of one cluster,
/// and say nothing about those of another.
///
/// A cluster is identified by a random value that its first CIB gets, and that every change inherits. That shows whether two folders
/// belong together. To show which one is foreign, each folder also records the files under which it last served, its *home*.
/// Where the evidence decides nothing, the ring waits for more members or for the operator.
///
/// cluster/models/life-cycle checks that a foreign folder never wins (`ownCibOnly`), and that a node does not return to its first CIB
/// after damage (`neverFirstAgain`).

/// `name` is `totem.cluster_name`. The other fields are digests: of the ring's keys, of the nodelist, and of the names of the resources
/// in the first CIB. That last one is empty if there are none.
type Home = { name: text, keys: set<text>, nodes: text, firstCib: text }

/// How a folder's home compares with the node's present files. `NoHome`: it has none, being new or of an earlier release.
/// `OtherNodes`: only the nodelist differs. `Moved`: the name or the key does. `FarMoved`: so does another of these three.
type Fit = AtHome | NoHome | OtherNodes | Moved | FarMoved

/// `NoCib`: the node has only its first CIB. `LostCib`: likewise, but it once had another. `FirstCibUsed`: a quorate ring has used a
/// first CIB. `ChangedCib`: the CIB has been changed since.
type Holding = NoCib | LostCib | FirstCibUsed | ChangedCib

/// A member's account of its folder. `cluster` is empty if the CIB is too old to have an identity. `nodes` are the ring nodes of that CIB.
type Provenance = { cluster: text, holding: Holding, fit: Fit, firstCib: text, nodes: set<Node> }

/// `named` is the CIB's property `cluster-name`, which is the only evidence in a folder without a home.
fn fitOf(recorded: Home?, now: Home, named: text): Fit = match recorded {
  None => if named == "" or now.name == "" or named == now.name then NoHome else Moved
  Some(home) => fitAfter(home.name != now.name, not home.keys meets now.keys, home.nodes != now.nodes)
}

fn fitAfter(renamed: bool, rekeyed: bool, relisted: bool): Fit =
  if not renamed and not rekeyed then if relisted then OtherNodes else AtHome
  else if relisted or renamed and rekeyed then FarMoved
  else Moved

fn hasMoved(one: Provenance): bool = one.fit in { Moved, FarMoved }
fn hasCib(one: Provenance): bool = one.holding in { FirstCibUsed, ChangedCib }

/// Whether `one` has nothing to defend against `other`. Nodes that have lost their disks may have started again from the first CIB,
/// and then take the CIB of a node that still has it.
fn yields(one: Provenance, other: Provenance): bool =
  if one.cluster == "" or one.holding != ChangedCib and one.fit == NoHome then not hasMoved(other)
  else one.holding != ChangedCib and other.fit == AtHome and one.firstCib in { "", other.firstCib }

fn related(a: Provenance, b: Provenance): bool = a.cluster == b.cluster or yields(a, b) or yields(b, a)
fn allRelated(folders: map<Node, Provenance>): bool = forall a, b in values(folders): related(a, b)

/// The members whose revisions are compared, or none if the ring must wait. `established` are the members of a running cluster, and
/// `listed` is the number of nodes in the nodelist.
fn rightful(folders: map<Node, Provenance>, established: set<Node>, listed: int): set<Node> {
  let blank = { n for n, one in folders where one.holding == NoCib }
  let founders = if 2 * size(blank) > listed or 2 * size(blank) == listed and size(folders) >= listed then blank else {}
  let majority = { n for n, one in folders where isConfirmed(one, folders, listed) }
  var pool = { n: one for n, one in folders where one.holding != LostCib }
  for preferred in [established, { n for n, one in pool where one.fit == AtHome }, majority, founders] {
    if not allRelated(pool) and preferred meets keys(pool) {
      pool := { n: one for n, one in pool where exists _, other in pool & preferred: related(one, other) }
    }
  }
  // Two running halves of equal weight cannot wait. The loser's CIB is preserved, as after any conflict.
  // A folder that has moved far may be of a cluster that began as a copy of this one.
  if established meets keys(pool) { return { n for n, one in pool where one.fit != FarMoved } }
  let unconfirmed = not majority meets keys(pool) and forall _, one in pool: hasMoved(one)
  let damaged = exists _, one in folders: one.holding == LostCib
  let fallsBack = damaged and 2 * size(blank) <= listed and no _, one in pool: hasCib(one)
  return if unconfirmed or fallsBack or not allRelated(pool) then {} else keys(pool)
}

/// Whether most nodes have folders of this cluster, as after a change of its name or key during a shutdown. If more has changed, all its
/// nodes must be here: some of them alone may be old machines in a new cluster.
fn isConfirmed(one: Provenance, folders: map<Node, Provenance>, listed: int): bool {
  let kin = { n for n, other in folders where hasCib(other) and other.cluster == one.cluster }
  return 2 * size(kin) > listed and (one.fit != FarMoved or one.nodes subset kin or size(kin) >= listed)
}
