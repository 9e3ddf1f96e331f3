/// What parents know of satellites, and what they say to each other in the ring's order.

use types: Ring, GroupPid
use satellite/satellite: Place, Saying, Debt, Steering, earlier

/// Whose a satellite is. It is due to a parent, then claimed by it, then held, under the bond that the claim's place names.
type Whose = Nobodys | Claimed(parent: Node, bond: Place) | Held(parent: Node, bond: Place) | Due(parent: Node)

/// What all parents know of a satellite: whose it is, who tried to reach it in vain since it had a parent, in which life it is,
/// how much of what it said in this life was told, and which processes it has. `gone`: those were told as gone, as nobody
/// reached it. `born`: see `Debt`.
type Known = { whose: Whose, tried: set<Node>, life: int, told: int, own: set<GroupPid>, gone: bool, born: Place? }

/// For `Known.told`, of a satellite that sends no `Owes` and that the parents have forgotten.
const uncounted: int = -1

/// All that parents agree on, or a part of it.
type Knowledge = { known: map<Node, Known>, prefers: map<Node, list<Node>>, drained: set<Node> }

/// What a member brings to a new ring. `at` is the latest place at which it knew all, and it is `intact` if it has changed
/// nothing since. `heard` is its latest news, `keeps` are its satellites, and `parents` those whom its configuration lists.
/// Its places are ahead of their rings by `lead`.
type Stance = {
  quorate: bool,
  at: Place,
  intact: bool,
  heard: Place,
  keeps: set<Node>,
  capacity: int,
  parents: set<Node>,
  lead: int
}

/// A parent lists its own id in `keeps` to show that it lets drained parents adopt as a last resort. Earlier releases do not, ignore
/// that id, and could not read a report with a further field.
fn knowsLastResort(parent: Node, stance: Stance): bool = parent in stance.keeps

/// Without the lead, which one side of a partition may have raised alone.
fn onRing(
  stance: Stance
): Place = stance.at with { ring: stance.at.ring with { seq: stance.at.ring.seq - stance.lead } }

/// What a parent of the earlier protocol brings.
type Report = { quorate: bool, at: Place, heard: Place, keeps: set<Node>, known: map<Node, Reported> }
type Reported = { whose: Whose, tried: set<Node>, life: int, told: int, own: set<GroupPid>, gone: bool }

/// What a satellite said of itself. It `resumes` if it has had a roster in this life.
type Arrival = { life: int, own: set<GroupPid>, resumes: bool, debt: Debt? }

/// A parent of the earlier protocol reads `Standing`, and never acts on a ring on which one of those denies quorum.
type Word =
  | Standing(ring: Ring, report: Report)
  | Claim(satellites: set<Node>)
  | Unbind(satellite: Node, bond: Place)
  | Says(satellite: Node, life: int, saying: Saying)
  | Brings(ring: Ring, round: int, stance: Stance)
  | Knows(ring: Ring, round: int, part: Knowledge, complete: bool)
  | HasQuorum(quorate: bool)
  | Regroup
  | Binds(satellite: Node, bond: Place, arrival: Arrival)
  | Parts(satellite: Node, bond: Place)
  | Retry(satellites: set<Node>, thorough: bool)
  | Lists(prefers: map<Node, list<Node>>)
  | Unlists(satellites: set<Node>)
  | Steers(request: int, steering: Steering)
  | Overtakes(satellite: Node, bond: Place, reached: Place)

/// Down: say this to all nodes of the ring, ourselves included. Up: one said it.
signal Tell(word: Word)
signal Told(word: Word, from: Node)

fn unknown(): Known = Known(whose: Nobodys, tried: {}, life: 0, told: 0, own: {}, gone: false, born: None)

fn parentOf(whose: Whose): Node? = match whose {
  Nobodys => None
  Due(parent) => Some(parent)
  Claimed(parent, _) => Some(parent)
  Held(parent, _) => Some(parent)
}

/// Who knows the latest place; of several the first, since they may have parted there.
fn furthestOf(reports: map<Node, Stance>): Node {
  var best = min(keys(reports))
  for n, theirs in reports {
    let ours = reports[best]
    if earlier(onRing(ours), onRing(theirs)) or ours.at == theirs.at and earlier(ours.heard, theirs.heard) {
      best := n
    }
  }
  return best
}

/// So many satellites go into one word, which has to fit into a message of the ring.
const perWord: int = 250

/// At least one part, perhaps empty.
fn inParts(satellites: set<Node>): list<set<Node>> {
  let all = toList(satellites)
  return [toSet(take(drop(all, i * perWord), perWord)) for i in [0 .. max(0, size(all) - 1) div perWord]]
}
