/// Which machine is which node. The ring knows a machine by its node id, whereas constraints, agents and fence devices know it by the
/// name of its entry in the CIB. This module relates the two, with the nodelist of corosync.conf as the authority.
///
/// Invariant: every machine is exactly one node of the CIB, and fencing that node acts on that machine. cluster/models/life-cycle checks
/// it as `oneNodeEach` and `fencesThatMachine`.
///
/// 1. A member has the name that its own nodelist gives it. It keeps its id and name until it has shut down or has been fenced, whatever
///    the files say meanwhile. A newcomer that claims either is turned away (`rejections`).
/// 2. Any other id has the name from the members' files with the highest `config_version` (`agreedNames`).
/// 3. Every CIB is corrected to these names before it is used (`reconciled`).
/// 4. Release 0.4.2 let the CIB's name of a node differ from the nodelist's, and constraints and fence devices use the former. Such a
///    node keeps that name for as long as the nodelist's stays as it is (`KeptNames`).
///
/// The first rule rests on the members' memory. After all of them have restarted, it holds for each machine of the stored CIB (`displaced`).

use cluster/nodelist: Roster
use cluster/roster: NodeMapping
use policy/cib: NodeEntry
use policy/unpack/nodes: isSatellite
use policy/values: NameValueSet, Value

/// A node of a nodelist. `key` is its name in lower case, and `id` its attribute `#id`. A node is `unnamed` if the file has only its IP
/// address, which then serves as its name unless the CIB has another for that id. A node with a kept name counts as `unnamed` too.
type NodeName = { name: text, key: text, id: Value, unnamed: bool = false, satellite: bool = false }
type NodeNames = map<Node, NodeName>

/// For each node that keeps its name from the CIB, the nodelist's name that it overrides.
type KeptNames = map<Node, text>

/// The nodelist of one corosync.conf. `version` is `totem.config_version`.
type NodelistFile = { version: int, dynamic: bool, names: NodeNames }

/// A member's knowledge of names. `witnessed` holds the machines that were members and may still run resources. `established`: its
/// daemon has been in a quorate cluster whose startup wait was over.
type Naming = { file: NodelistFile, witnessed: NodeNames, established: bool }

/// Why a member must leave. `IdInUse`, `NameInUse`: another machine has its id or its name. `OutdatedFile`: a newer nodelist gives it
/// another name.
type Rejection = IdInUse(name: text) | NameInUse(node: Node) | OutdatedFile(name: text)

fn differ(one: NodeName, other: NodeName): bool = one.key != other.key and not one.unnamed and not other.unnamed

fn ownNames(namings: map<Node, Naming>): NodeNames = { n: naming.file.names[n] for n, naming in namings }

/// The members that cannot stay on this ring.
fn rejections(namings: map<Node, Naming>): map<Node, Rejection> {
  var found: map<Node, Rejection> = {}
  for n in keys(namings) {
    if first(objectionsTo(n, namings[n], values(namings - { n }))) is Some(why) { found[n] := why }
  }
  let staying = ownNames(namings - keys(found))
  for n, own in staying {
    if first([m for m, other in staying where m < n and other.key == own.key]) is Some(m) {
      found[n] := NameInUse(node: m)
    }
  }
  return found
}

fn objectionsTo(node: Node, naming: Naming, others: list<Naming>): list<Rejection> {
  let own = naming.file.names[node]
  let earlier = [o.witnessed[node] for o in others where node in o.witnessed]
  if exists one in earlier: not differ(one, own) { return [] }
  var found: list<Rejection> = [IdInUse(name: one.name) for one in earlier]
  if naming.established { return found }
  for other in others {
    let listed = if other.file.version >= naming.file.version then other.file.names else {}
    found := found + [NameInUse(node: m) for m, one in listed + other.witnessed - { node } where one.key == own.key]
    if get(listed, node) is Some(one) and differ(one, own) and other.file.version > naming.file.version {
      found := append(found, OutdatedFile(name: one.name))
    }
  }
  return found
}

/// Adds the candidates whose id and name are both free.
fn withFreeNames(names: NodeNames, candidates: NodeNames): NodeNames {
  var all = names
  var taken = { one.key for _, one in names }
  for n, one in candidates - keys(names) {
    if one.key not in taken { all[n] := one }
    taken := taken + { one.key }
  }
  return all
}

/// The members of a new ring, and the absent machines that any of them has witnessed.
fn allWitnessed(namings: map<Node, Naming>): NodeNames {
  var names = ownNames(namings)
  for _, naming in namings { names := withFreeNames(names, naming.witnessed) }
  return names
}

/// The name of each id. Where files of the same version disagree, the name in the CIB stays.
fn agreedNames(witnessed: NodeNames, files: list<NodelistFile>, cib: NodeMapping): NodeNames {
  let newest = [f.names for f in files where no other in files: other.version > f.version]
  var names = witnessed
  for listed in newest {
    names := withFreeNames(
      names,
      { n: one for n, one in listed & keys(cib.hosts) where keyOf(cib.nodes[cib.hosts[n]]) == one.key }
    )
  }
  for listed in newest { names := withFreeNames(names, listed) }
  return names
}

/// The ids to which a nodelist gives another name than the CIB.
fn misnamed(cib: NodeMapping, names: NodeNames): set<Node> =
  { n for n, one in names & keys(cib.hosts) where not one.unnamed and keyOf(cib.nodes[cib.hosts[n]]) != one.key }

/// The machines of a CIB that have lost their id to another name, and have no other id.
fn displaced(cib: NodeMapping, names: NodeNames): NodeNames {
  let listed = { one.key for _, one in names }
  let entries = { n: cib.nodes[cib.hosts[n]] for n in misnamed(cib, names) }
  return {
    n: names[n] with { name: entry.name, key: keyOf(entry) }
    for n, entry in entries
    where keyOf(entry) not in listed and isSatellite(entry) == names[n].satellite
  }
}

/// The nodes whose entry a correction would rename, although it belongs to their id alone.
fn renamable(cib: NodeMapping, names: NodeNames): KeptNames {
  let differing = {
    n: one.name
    for n, one in names & keys(cib.hosts)
    where not one.unnamed and cib.nodes[cib.hosts[n]].name != one.name
  }
  if differing == {} { return {} }
  let places = entriesByNode(cib, names)
  return { n: name for n, name in differing where get(places, n) == Some(cib.hosts[n]) }
}

/// Marks the names that yield to those of the CIB.
fn withKept(names: NodeNames, kept: KeptNames): NodeNames =
  names + { n: one with { unnamed: true } for n, one in names & keys(kept) where kept[n] == one.name }

/// The names that yield to those of the CIB, as a member has marked them in its file.
fn keptIn(file: NodelistFile): KeptNames = { n: one.name for n, one in file.names where one.unnamed }

/// The nodes that a reload would rename although they may run resources. Such a reload is refused. A partition without quorum may have
/// missed the removal of a node that its own file no longer lists, and it can learn of that only by admitting the id's next holder.
fn renamedWhileActive(cib: NodeMapping, roster: Roster, before: NodeNames, after: NodeNames): set<Node> =
  {
    n
    for n in misnamed(cib, after) - (roster.gone - roster.active)
    where get(before, n) != get(after, n) and (roster.quorate or n in before)
  }

/// The block of a node's attributes with those that the scheduler defines. The block of a standby by command precedes it.
fn builtInBlock(entry: NodeEntry): int =
  first([i for i in indices(entry.permanent) where "#uname" in entry.permanent[i].values]) ?? 0
fn builtInsOf(entry: NodeEntry): map<text, Value> = entry.permanent[builtInBlock(entry)].values
fn keyOf(entry: NodeEntry): text = builtInsOf(entry)["#uname"].text

/// The name that an entry has in the CIB's text, which a correction leaves as it is. It is empty for a new entry.
fn writtenName(entry: NodeEntry): text = (get(builtInsOf(entry), "#written") ?? textual(entry.name)).text

/// The entry of each id. Attributes belong to a machine, so an entry goes to the id that has its name. Failing that, it stays with its id.
fn entriesByNode(cib: NodeMapping, names: NodeNames): map<Node, int> {
  let byKey = { keyOf(cib.nodes[h]): h for h in indices(cib.nodes) }
  let listed = { one.key for _, one in names }
  var places = {
    n: byKey[one.key]
    for n, one in names
    where one.key in byKey and isSatellite(cib.nodes[byKey[one.key]]) == one.satellite
  }
  for n, h in cib.hosts - keys(places) {
    let sameKind = n not in names or names[n].satellite == isSatellite(cib.nodes[h])
    if sameKind and keyOf(cib.nodes[h]) not in listed and h not in values(places) { places[n] := h }
  }
  return places
}

/// The CIB's nodes, with one entry for each id and the right name in each. An entry that belongs to no id is dropped, since it could
/// be neither reached nor fenced. The `required` nodes are added if they are missing.
fn reconciled(cib: NodeMapping, names: NodeNames, required: set<Node>): NodeMapping {
  let places = entriesByNode(cib, names)
  var entries = { n: cib.nodes[h] for n, h in places }
  for n, one in names & (keys(places) + keys(cib.hosts) + required) {
    if n not in places {
      entries[n] := renamed(blankEntry(cib.nodes, one.satellite), one)
    } else if get(cib.hosts, n) != get(places, n) or not one.unnamed and entries[n].name != one.name {
      entries[n] := renamed(entries[n], one)
    }
  }
  if size(entries) == size(cib.nodes) and entries == { n: cib.nodes[h] for n, h in cib.hosts } {
    return cib
  }
  let order = [n for n, entry in entries by keyOf(entry)]
  return NodeMapping(nodes: [entries[n] for n in order], hosts: { order[h]: h for h in indices(order) })
}

fn renamed(given: NodeEntry, now: NodeName): NodeEntry {
  var entry = given with { name: now.name }
  let block = builtInBlock(given)
  entry.permanent[block].values :=
    builtInsOf(given) + { "#uname": textual(now.key), "#id": now.id, "#written": textual(writtenName(given)) }
  return entry
}

fn blankEntry(others: list<NodeEntry>, satellite: bool): NodeEntry {
  var builtIns = { "#kind": textual("cluster") }
  if satellite { builtIns := { "#kind": textual("satellite"), "#satellite": textual("true") } }
  for other in take(others, 1) {
    if get(builtInsOf(other), "#cluster-name") is Some(name) {
      builtIns := builtIns + { "#cluster-name": name, "#site-name": name }
    }
  }
  let permanent = [NameValueSet(rule: Known(true), values: builtIns)]
  return NodeEntry(
    name: "",
    permanent: permanent,
    transient: [],
    failures: [],
    promotions: [],
    health: [],
    nodeState: None
  )
}

fn textual(given: text): Value = Value(text: given, truth: None, score: None, ms: None, number: None, thousandths: None)
