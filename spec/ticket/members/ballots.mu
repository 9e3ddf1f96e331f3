/// The choice of the next list, by single-decree Paxos among the members of the list in force. A ballot carries its list from the start,
/// and every member sees all promises and acceptances in the statements. So any member can finish a ballot whose proposer has died.

use ticket/members/lists: MemberList, Ballot, Agreement, Statement, firstVersion, awaitedFor, hasSameList, highest,
  nextList, ownersOf
use ticket/members/signals: LeaseFacts

part of RegistryMembers {
  state {
    /// A member begins at most one ballot between two repeats of its statement, so that rival proposers do not flood the network.
    mayPropose: bool = true
  }

  fn isChanging(): bool =
    agreement.members != settings.members or agreement.version < firstVersion or agreement.promised != None

  /// The statements about the list in force, including this member's.
  fn current(facts: LeaseFacts): map<Node, Statement> =
    { n: it for n, it in statements where hasSameList(it.agreement, agreement) } + { self: statementWith(facts) }

  /// Only the agreements that would outlast a crash count towards a majority.
  fn binding(facts: LeaseFacts): map<Node, Agreement> = { n: it.agreement for n, it in current(facts) where it.steady }
  fn acceptorsOf(ballot: Ballot, facts: LeaseFacts): set<Node> =
    { n for n, it in binding(facts) where it.accepted == Some(ballot) }
  fn isQuorum(voters: set<Node>): bool = 2 * size(voters & keys(agreement.members)) > size(agreement.members)

  /// The sites that have the right to own the ticket, and lose it with this list.
  fn retiredBy(next: MemberList): set<Node> = ownersOf(agreement.members) - ownersOf(next)
  /// The sites that this member knows to have a lease.
  fn holders(facts: LeaseFacts): set<Node> =
    { n for n in keys(agreement.members) where facts.promisee == Some(n) or n == self and facts.version != None }

  routine takePartInBallot(facts: LeaseFacts) {
    agreement.promised := highest([agreement.promised] + [it.agreement.promised for _, it in current(facts)])
    // A list that any member has accepted may have been chosen.
    let earlier = highest([it.agreement.accepted for _, it in current(facts)])
    propose(if earlier is Some(it) then Some(it.members) else wantedStep(facts))
    when agreement.promised is Some(ballot) else "no change is in progress"
    let isPrepared =
      isQuorum({ n for n, it in binding(facts) where it.promised == Some(ballot) })
        and (earlier ?? ballot).members == ballot.members
    if (isPrepared or earlier == Some(ballot)) and mayAccept(ballot, facts) and hasMajority(ballot, facts) {
      agreement.accepted := Some(ballot)
    }
    if isQuorum(acceptorsOf(ballot, facts)) { adopt(agreement.version + 1, ballot.members) }
  }

  /// The step towards this member's file, if it may begin. A step that changes nothing ends a ballot that is no longer wanted.
  fn wantedStep(facts: LeaseFacts): MemberList? {
    let next = nextList(agreement.members, settings.members)
    let isReady = awaitedFor(statementWith(facts), current(facts)) == {} and not retiredBy(next) meets holders(facts)
    return if isChanging() and isReady then Some(next) else None
  }

  routine propose(next: MemberList?) {
    when next is Some(members) and mayPropose else "there is nothing to propose, or a ballot has just begun"
    let before = agreement.promised ?? Ballot(number: 0, members: {})
    when before.members != members else "that list is being voted on"
    agreement.promised := Some(Ballot(number: before.number + 1, members: members))
    mayPropose := false
  }

  /// Whether a majority of the ballot's list can vote, and has answered both the ballot and the latest roll call. A list without one
  /// could neither renew the lease nor be changed again.
  fn hasMajority(ballot: Ballot, facts: LeaseFacts): bool {
    let ready = { n for n, it in current(facts) where it.agreement.promised == Some(ballot) and it.settled }
    return 2 * size(keys(ballot.members) & (ready + unversioned) - unanswered) > size(ballot.members)
  }

  /// A site that has accepted its own removal has no lease. A blank member may have promised one to any other.
  fn mayAccept(ballot: Ballot, facts: LeaseFacts): bool {
    let suspects = retiredBy(ballot.members) - acceptorsOf(ballot, facts)
    return not suspects meets holders(facts) and (not facts.blank or suspects subset { self })
  }
}
