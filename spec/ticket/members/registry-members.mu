/// Decides who the members of a registry are, and compares their settings.
///
/// Votes are counted by a list that the members have agreed on and stored, not by booth.conf. An edited file only says which list is
/// wanted. Once all members of that file have it, the list moves there by one voter at a time (`nextList`), and Paxos among the
/// members of each list chooses its successor. Three rules keep the majorities of any two leases overlapping:
///
/// 1. A step begins only when every remaining site has the list in force, and no lease from an earlier one. All leases thus come from
///    two consecutive lists, whose majorities meet.
/// 2. A site that leaves need not answer. Instead, a member accepts its removal only while it has promised it nothing, and promises it
///    nothing afterwards.
/// 3. A member without a stored list takes that of any member that it hears. No member acknowledges a site with an earlier list.
///
/// A step also needs fresh answers from a majority of the list that it creates, so that it never ends a working majority.
///
/// New members found a registry only if nothing shows that one exists. A member of an existing one answers them with `Unlisted`. They
/// may reach none, so a member without state counts only when all sites have answered it, however long that takes.
///
/// Each member sends its whole `Statement` whenever that changes, and repeats it. A statement stays true of the past, so late and lost
/// ones do no harm. In booth's protocol, and for manual tickets, members only compare their settings.
///
/// The parts are `ticket/members/sessions`, which exchanges the statements, and `ticket/members/ballots`, which chooses the next list.
/// `ticket/models/members` checks `oneListPerVersion`, `ownerIsListed` and `oneOwner`.

use ticket/messages: Elected, CandidacyChanged, ModesCompared
use ticket/members/lists: MemberList, MemberSettings, Agreement, Statement, noVersion, tentativeVersion, firstVersion,
  agreesOnList, hasSameList, isRelated, sitesOf, ownersOf
use ticket/members/signals: MemberStarted, SettingsReloaded, AgreementStored, ForceMembers, MembersForced,
  ContactsChanged, KnownPeer, Basis, Electorate, ElectorateChanged, LeaseFacts, CheckLease, LeaseChecked

machine RegistryMembers {
  config {
    /// The interval between statements while one is awaited, and otherwise.
    busyInterval: duration = 5s
    idleInterval: duration = 60s
    /// Whether the member floats, and keeps its agreement in its site's cluster.
    storesInCluster: bool = false
    /// Without the roll call, a member that has answered once counts for good. That only allows more steps, and needs far fewer states.
    callsRoll: bool = false deployed true
  }
  durable {
    agreement: Agreement = Agreement(version: noVersion, members: {})
  }
  state {
    /// It has no members before `MemberStarted`.
    settings: MemberSettings = MemberSettings(members: {}, expire: 0s, acquireAfter: 0s)
    inCluster: Agreement? = None
    actsForSite: bool = not config.storesInCluster
    /// The members of the file were changed while this member had no list.
    wasEdited: bool = false
    /// A floating member has found a confirmed list in its cluster. It is blank at each start, but its site is not without state.
    hasInherited: bool = false
    /// What the other members, `Ticket` and the host were last told.
    stated: Statement? = None
    published: Electorate? = None
    contacts: map<Node, text> = {}
    modesDiffered: bool = false
  }

  fn isStarted(): bool = settings.members != {}
  fn isAgreed(): bool = agreesOnList(settings) and agreement.version != noVersion
  fn inForce(): Agreement = if isAgreed() then agreement else Agreement(version: noVersion, members: settings.members)

  fn statementWith(facts: LeaseFacts): Statement =
    Statement(
      settings: settings with { acquireAfter: max(settings.acquireAfter, facts.stopTime ?? 0s) },
      agreement: inForce(),
      steady: (not config.storesInCluster or inCluster == Some(agreement)) and not facts.mayLinger,
      settled: facts.version ?? agreement.version == agreement.version and not backsFormerOwner(facts),
      ownedTerm: facts.ownedTerm
    )

  /// After a restart, a member keeps its promise for a whole lease. Until then, its vote is of no use to a later owner. It may not have
  /// heard of that owner yet, so the promise counts as current only if its site has stated the latest lease.
  fn backsFormerOwner(facts: LeaseFacts): bool =
    if facts.promisee is Some(site) then site not in unversioned and Some(site) != latestOwner() else false
  fn latestOwner(): Node? = last([n for n, it in statements where it.ownedTerm != None by it.ownedTerm ?? 0, n])

  on MemberStarted(settings: given, incarnation, restored, wasInUse, sibling, isAdded) {
    settings := given
    ownProcess := incarnation
    agreement := restored ?? agreement
    if config.storesInCluster { inCluster := restored }
    if wasInUse { found(firstVersion, settings.members) }
    hasInherited := config.storesInCluster and agreement.version >= firstVersion
    if sibling is Some(members) {
      if isAdded and isAgreed() and agreement.members != members {
        adopt(tentativeVersion, members)
      }
      found(tentativeVersion, members)
    }
    review()
  }
  on SettingsReloaded(settings: given) {
    if agreesOnList(given) and not isAgreed() and given.members != settings.members {
      wasEdited := true
    }
    settings := given
    mayPropose := true
    review()
  }
  on AgreementStored(agreement: stored) {
    inCluster := Some(stored)
    review()
  }
  on CandidacyChanged(principal) {
    when principal != actsForSite else "nothing has changed"
    actsForSite := principal
    polled := keys(contacts)
    review()
  }
  on Elected {
    found(tentativeVersion, settings.members)
    review()
  }

  /// The version skips one, which the absent members may have chosen.
  on ForceMembers {
    let missing = sitesOf(settings.members) - sharingFile() - unversioned
    let isDue =
      agreesOnList(settings)
        and (
          agreement.members != settings.members or exists _, it in statements: it.agreement.members != settings.members
        )
    if isDue and missing == {} {
      adopt(max([agreement.version] + [it.agreement.version for _, it in statements]) + 2, settings.members)
    }
    emit MembersForced(missing: if isDue then missing else {}, wasDue: isDue)
    review()
  }

  fn sharingFile(): set<Node> = { self } + { n for n, it in statements where it.settings.members == settings.members }

  /// Stores a first list.
  routine found(version: int, members: MemberList) {
    when isStarted() and agreesOnList(settings) and not isAgreed() else "there is a list, or none is needed"
    adopt(version, members)
  }

  routine adopt(version: int, members: MemberList) {
    agreement := Agreement(version, members)
    wasEdited := false
    mayPropose := true
  }

  /// Acts on all that is known. The state of the lease is read first, in the same step.
  routine review() {
    when isStarted() else "the host has not given the settings yet"
    if agreesOnList(settings) { emit CheckLease } else { publish(LeaseFacts(blank: false)) }
  }

  on LeaseChecked(facts) {
    learnList()
    if isAgreed() and actsForSite { takePartInBallot(facts) }
    publish(facts)
    when published != Some(electorateNow()) else "nothing has changed for the election"
    published := Some(electorateNow())
    emit ElectorateChanged(electorate: electorateNow())
  }

  /// Two lists have the same version only if they were founded apart. The operator then chooses one, by the file.
  routine learnList() {
    for peer, it in statements {
      let theirs = it.agreement
      let isLater = theirs.version > agreement.version and isRelated(theirs.members, peer, agreement, settings.members)
      let isChosen =
        isAgreed()
          and theirs.version == agreement.version
          and theirs.members != agreement.members
          and theirs.members == settings.members
      if isLater or isChosen { adopt(theirs.version, theirs.members) }
    }
    let registryExists = exists _, it in statements & sitesOf(settings.members): it.agreement.version >= firstVersion
    if keys(settings.members) subset sharingFile() and not registryExists {
      found(firstVersion, settings.members)
    }
  }

  routine publish(facts: LeaseFacts) {
    let proposed = if inForce().promised is Some(ballot) then ballot.members else {}
    let addresses = { n: seat.address for n, seat in proposed + inForce().members + settings.members }
    let added = keys(addresses) - keys(contacts)
    if addresses != contacts { emit ContactsChanged(addresses) }
    // A member that has just been removed is told so.
    sendStatement(statementWith(facts), added)
    contacts := addresses
    unanswered := unanswered + added - { self }
    forgetStrangers()
    if modesDiffer() != modesDiffered { emit ModesCompared(differ: modesDiffer()) }
    modesDiffered := modesDiffer()
    scheduleRepeat(unanswered != {} or agreesOnList(settings) and (facts.blank or isChanging()))
  }

  /// A member that makes no statement is a boothd. A manual ticket is the same in both protocols.
  fn modesDiffer(): bool =
    agreesOnList(settings) and unversioned != {}
      or exists _, it in statements:
        it.settings.manual != settings.manual or agreesOnList(it.settings) != agreesOnList(settings)

  fn electorateNow(): Electorate {
    let members = inForce().members
    return Electorate(
      version: agreement.version,
      voters: keys(members),
      sites: sitesOf(members),
      candidates: if agreement.accepted is Some(next) then ownersOf(members) & ownersOf(next.members)
      else ownersOf(members),
      basis: basis(),
      incarnation: ownProcess,
      peers: { n: knownPeer(n, it) for n, it in statements },
      unheard: unheard(),
      contradicted: objectors != {}
    )
  }

  /// The members that keep one without state waiting. A site that is not steady may rely on a promise that has no end. The list in
  /// force may be that of a retired member, so the file counts too.
  fn unheard(): set<Node> {
    let sites = sitesOf(inForce().members) + sitesOf(settings.members)
    let heard =
      { self }
        + unversioned
        + { n for n, it in statements where it.steady and it.agreement.members == inForce().members }
    return if hasInherited then unlistedBy else unlistedBy + (sites - heard)
  }

  /// A member of booth's protocol stores no list, so the file has to be trusted. Two of three members may
  /// begin without the third. In a larger file, those that answer may be the newcomers to a registry that runs without them.
  /// An edit, or a member with another file, shows that the members are changing, so such a registry may exist too.
  fn basis(): Basis =
    if unlistedBy != {} and agreement.version < firstVersion then Doubtful
    else if isAgreed() or sitesOf(settings.members) subset sharingFile() or unversioned != {} then Shared
    else if sitesOf(settings.members) meets keys(statements) - sharingFile() then Doubtful
    else if exists _, it in statements: not it.settings.registry then Shared
    else if size(settings.members) > 3 then Doubtful
    else if wasEdited or keys(settings.members) meets keys(statements) - sharingFile() then Doubtful
    else OwnFile

  fn knownPeer(peer: Node, it: Statement): KnownPeer =
    KnownPeer(
      incarnation: processes[peer],
      hasList: if agreesOnList(it.settings) then isAgreed() and hasSameList(it.agreement, agreement)
      else it.settings.members == inForce().members,
      expire: it.settings.expire,
      acquireAfter: it.settings.acquireAfter,
      hasOtherUnit: it.settings.fractions != settings.fractions,
      ownedTerm: it.ownedTerm,
      hasFractions: it.settings.fractions,
      steady: it.steady
    )

  include ticket/members/sessions

  include ticket/members/ballots
}
