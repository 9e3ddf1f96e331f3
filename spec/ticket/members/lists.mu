/// Lists of members, the steps from one to another, and the settings that members compare.

/// A `Joining` site votes, but may not own the ticket until all other sites know of it.
type SeatRole = Owning | Joining | Voting
type Seat = { address: text, role: SeatRole }
type MemberList = map<Node, Seat>

/// What safety depends on in a member's booth.conf and options. A statement has the site's time to stop as its `acquireAfter`.
/// `tickets` is a checksum of the tickets' names, and with `fractions`
/// the wire has milliseconds instead of seconds.
type MemberSettings = {
  members: MemberList,
  expire: duration,
  acquireAfter: duration,
  tickets: int = 0,
  registry: bool = true,
  manual: bool = false,
  fractions: bool = false
}

/// A proposal for the next list. Ballots are ordered by number, and then by list.
type Ballot = { number: int, members: MemberList }
/// The list in force, and this member's part in the choice of the next.
type Agreement = { version: int, members: MemberList, promised: Ballot? = None, accepted: Ballot? = None }

/// The list is only that of this member's file.
const noVersion: int = 0
/// The list is that of the first election, or of the member's other tickets. Not all members have confirmed it.
const tentativeVersion: int = 1
const firstVersion: int = 2

/// What a member says about itself. `steady`: its agreement would outlast it, and its site needs no hold. `settled`: it has no lease
/// from the majority of an earlier list, and no promise to a former owner. `ownedTerm`: it has a lease in this term.
type Statement = {
  settings: MemberSettings,
  agreement: Agreement,
  steady as "stored": bool,
  settled: bool,
  ownedTerm: int?
}

fn sitesOf(members: MemberList): set<Node> = { n for n, seat in members where seat.role != Voting }
fn ownersOf(members: MemberList): set<Node> = { n for n, seat in members where seat.role == Owning }

/// Only the members of a registry agree on a list, and only for tickets with a lease.
fn agreesOnList(settings: MemberSettings): bool = settings.registry and not settings.manual

/// The list after `current` on the way to `wanted`. It differs by at most one voter, so a majority of either meets every majority of
/// the other. Members are added first, since those that leave may be dead. All sites that leave lose the right to own at once.
fn nextList(current: MemberList, wanted: MemberList): MemberList {
  let added = take(toList(keys(wanted) - keys(current)), 1)
  let removed = if added == [] then take(toList(keys(current) - keys(wanted)), 1) else []
  let seats = current - toSet(removed) + wanted & toSet(added)
  return {
    n: seat with {
      role: if n not in sitesOf(wanted) then Voting else if n in sitesOf(current) then Owning else Joining
    }
    for n, seat in seats
  }
}

fn highest(ballots: list<Ballot?>): Ballot? {
  var present: set<Ballot> = {}
  for ballot in ballots {
    if ballot is Some(it) { present := present + { it } }
  }
  return last([it for it in present by it.number, it.members])
}

/// The members of this member's file that the next step waits for: each must have that file and the list in force, and no earlier lease.
/// The tickets must be the same too, because a new ticket begins with the list of the others.
fn awaitedFor(own: Statement, statements: map<Node, Statement>): set<Node> =
  keys(own.settings.members)
    - {
      n
      for n, it in statements
      where it.settings.members == own.settings.members
        and it.settings.tickets == own.settings.tickets
        and hasSameList(it.agreement, own.agreement)
        and it.steady
        and it.settled
    }

/// The list with which a ticket begins, given the agreements of the member's other tickets.
fn inheritedList(others: list<Agreement>): MemberList? =
  first([it.members for it in others where it.version != noVersion])

fn hasSameList(a: Agreement, b: Agreement): bool = a.version == b.version and a.members == b.members

/// Whether a peer's list can be that of this member's registry, and does not come from the state folder of another one.
fn isRelated(theirs: MemberList, peer: Node, own: Agreement, file: MemberList): bool =
  size(keys(theirs) & (keys(own.members) + keys(file))) > 1 or own.version < firstVersion and peer in sitesOf(theirs)

/// `AgreedMembers`: the two have stored lists of which neither follows from the other.
type Setting = Members | AgreedMembers | TicketNames | RegistryMode | TicketMode | Expire

fn differences(own: Statement, theirs: Statement, peer: Node): set<Setting> {
  let a = own.settings
  let b = theirs.settings
  let leased = not a.manual and not b.manual
  let bothAgreed = own.agreement.version != noVersion and theirs.agreement.version != noVersion
  let rivals =
    own.agreement.version == theirs.agreement.version
      or not isRelated(theirs.agreement.members, peer, own.agreement, a.members)
  let differs: map<Setting, bool> = {
    Members: a.members != b.members,
    AgreedMembers: bothAgreed and rivals and own.agreement.members != theirs.agreement.members,
    TicketNames: a.tickets != b.tickets,
    RegistryMode: a.registry != b.registry,
    TicketMode: a.manual != b.manual,
    Expire: leased and a.expire != b.expire
  }
  return { setting for setting, isDifferent in differs where isDifferent }
}

/// Why a reload is refused. `NewMajority`: the new members could elect an owner without ever hearing of the present one.
/// `SeveralAtOnce`: booth's protocol takes a file at once, so only a change of one member keeps the majorities overlapping.
type UnsafeStep = RetiresOwner(site: Node) | NewMajority(added: set<Node>) | SeveralAtOnce(changed: set<Node>)

fn whyUnsafe(own: Statement, wanted: MemberList, owners: set<Node>): UnsafeStep? {
  let current = keys(own.agreement.members)
  let added = keys(wanted) - current
  let changed = added + (current - keys(wanted))
  let retired = owners & sitesOf(own.settings.members) - sitesOf(wanted)
  return
    if wanted == own.settings.members then None
    else if retired != {} then Some(RetiresOwner(min(retired)))
    else if own.agreement.version != noVersion and 2 * size(added) > size(wanted) then Some(NewMajority(added))
    else if not own.settings.registry and not own.settings.manual and size(changed) > 1
      then Some(SeveralAtOnce(changed))
    else None
}

/// A reload removes a ticket only if no site has it or will be elected for it. Otherwise its service would stop by the loss policy.
fn mayRemoveTicket(owners: set<Node>, vacant: bool, revoking: bool): bool = owners == {} and not vacant and not revoking
