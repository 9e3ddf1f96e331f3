/// The rule of authority: whether a partition may act, and if not, why. Acknowledging a change, starting, promoting, serving satellites
/// and installing a view need all three conditions. Fencing needs the first two, and stopping needs none.
///
/// 1. The partition has quorum, or its CIB ignores quorum.
/// 2. It has the newest CIB: no change can have been acknowledged without one of its members that still has its state.
/// 3. It has no *rival*: if the absent nodes could be quorate too, each that has ever joined has been fenced or has shut down.
///
/// The third condition makes the second decidable where quorums do not intersect. A *witness* is a daemon that has had authority and has
/// stayed up, so any rival would have had to fence it before acknowledging a change. A node's *heirs* are the nodes that may continue from
/// its last authority: the members then, and those that it has met since. If they could be quorate, no other node can gain authority
/// without one of them.
///
/// `cluster/replication/claims` collects the facts on each ring. cluster/models/authority checks that no acknowledged change is missed.

use policy/cib: Cib
use policy/values: NameValueSet
use votequorum/messages: Tally
use cluster/gate/limits: quorumPolicyOf
use cluster/identity: textual

/// A member's account of itself. It `hasState` unless its folder was empty and it has not had the newest CIB since. `heirs` is empty if
/// it does not know them. A witness makes no claim if, by its own `tally`, the absent nodes cannot act.
/// `overriddenOn` is the ring on which an operator has ended a wait, until all nodes have met again.
type Claim = { hasState: bool, isWitness: bool, heirs: set<Node>, tally: Tally, overriddenOn: int? = None }

/// `nodes` are the ring nodes of the CIB that the members have chosen. `isFounding`: none of them has had a CIB before.
type Partition = {
  members: set<Node>,
  nodes: set<Node>,
  ignoresQuorum: bool,
  isFounding: bool,
  claims: map<Node, Claim>
}

/// The verdict on the second and third conditions, which lasts for the ring. `absentHeirs` are the absent nodes that may have authority
/// until they are known to be down. They are rivals if the partition `isContested`.
type RingVerdict = { hasNewest: bool, isContested: bool, absentHeirs: set<Node> }
const unchallenged: RingVerdict = RingVerdict(hasNewest: true, isContested: false, absentHeirs: {})

type Authority = MayAct | LacksQuorum | MayLackChanges | HasRivals(nodes: set<Node>)

/// `awake` holds the nodes that are not known to be fenced or shut down. With fencing switched off, it has no absent node.
fn authorityOf(quorate: bool, ignoresQuorum: bool, verdict: RingVerdict, awake: set<Node>): Authority =
  if not quorate and not ignoresQuorum then LacksQuorum
  else if not verdict.hasNewest then MayLackChanges
  else if verdict.isContested and verdict.absentHeirs meets awake then HasRivals(nodes: verdict.absentHeirs & awake)
  else MayAct

/// The rivals that the cluster does not try to fence, as in maintenance mode. Only an operator can end the wait for them, so a request
/// that is held up by them fails early.
fn unattendedRivals(authority: Authority, beingFenced: set<Node>): set<Node> =
  if authority is HasRivals(nodes) then nodes - beingFenced else {}

fn ignoresQuorum(cib: Cib): bool = quorumPolicyOf(cib) == "ignore"

/// A partition that may lack changes is treated as one without quorum, and this CIB keeps it from ignoring that.
fn heedingQuorum(cib: Cib): Cib =
  if not ignoresQuorum(cib) then cib
  else cib with {
    settings: [NameValueSet(rule: Known(true), values: { "no-quorum-policy": textual("stop") })] + cib.settings
  }

fn votesIn(tally: Tally, some: set<Node>): int = sum(votes for _, votes in tally.votes & some)

/// Whether the other `nodes` could be quorate without `some` members. Nodes that only the CIB still has may be so by an earlier nodelist.
fn couldActWithout(some: set<Node>, nodes: set<Node>, tally: Tally, ignoresQuorum: bool): bool =
  not nodes subset some
    and (
      ignoresQuorum
        or tally.listed - votesIn(tally, some) >= tally.fewest
        or size(nodes) > tally.listed and 2 * size(nodes - some) > size(nodes)
    )
fn isDispensable(some: set<Node>, p: Partition): bool =
  exists _, claim in p.claims: couldActWithout(some, p.nodes, claim.tally, p.ignoresQuorum)

/// Whether all heirs of a member are here, and know of no other.
fn areGathered(heirs: set<Node>, claims: map<Node, Claim>): bool =
  heirs != {} and forall n in heirs: n in claims and claims[n].heirs != {} and claims[n].heirs subset heirs

/// The members that have changed the CIB since an override. The operator has accepted the loss of the changes of the others, whose rings may well
/// have had higher numbers. `madeOn` has the ring of each member's last change.
fn prevailing(claims: map<Node, Claim>, madeOn: map<Node, int>): set<Node> {
  var found: set<Node> = {}
  for n, claim in claims & keys(madeOn) {
    if claim.overriddenOn is Some(seq) and madeOn[n] > seq and areGathered(claim.heirs, claims) {
      found := found + claim.heirs
    }
  }
  return found
}

/// Whether `some` members could be quorate by themselves. If not, the other nodes act without regard to their standing.
fn couldActAlone(some: set<Node>, p: Partition): bool =
  p.ignoresQuorum or forall _, claim in p.claims: votesIn(claim.tally, some) >= claim.tally.fewest

/// Whether no other node can have gained authority since this member's heirs had it.
fn isInherited(claim: Claim, p: Partition): bool =
  areGathered(claim.heirs, p.claims) and (couldActAlone(claim.heirs, p) or claim.overriddenOn != None)

fn hasNewest(p: Partition): bool {
  let holders = p.members - { n for n, claim in p.claims where not claim.hasState }
  if not isDispensable(holders, p) { return true }
  // Whatever else was acknowledged is lost with its last copy, so no node is worth waiting for.
  let isComplete =
    p.nodes subset p.members and forall _, claim in p.claims: votesIn(claim.tally, p.members) >= claim.tally.listed
  let witnesses = holders - { n for n, claim in p.claims where not claim.isWitness }
  return isComplete or couldActAlone(holders, p) and witnesses != {}
}

fn verdictOn(p: Partition): RingVerdict {
  if p.isFounding or exists _, claim in p.claims: isInherited(claim, p) { return unchallenged }
  var heirs = p.nodes
  let isContested = isDispensable(p.members, p)
  if isContested and p.members subset keys(p.claims) and forall _, claim in p.claims: claim.heirs != {} {
    heirs := { n for n in p.nodes where exists _, claim in p.claims: n in claim.heirs }
  }
  return RingVerdict(hasNewest: hasNewest(p), isContested: isContested, absentHeirs: heirs - p.members)
}
