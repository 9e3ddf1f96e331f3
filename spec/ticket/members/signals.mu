/// The signals between `RegistryMembers`, `Ticket` and their host.

use ticket/members/lists: MemberList, MemberSettings, Agreement

/// From the host, directly after the start. `incarnation` is a number above 0 that no earlier process of this member had. `restored`
/// replaces the stored agreement, for a floating member. `wasInUse`: an earlier release has left state, but no agreement. `sibling` is
/// the list of another ticket. `isAdded`: a reload has added this one, so a list that it has stored may have missed any number of changes.
signal MemberStarted(
  settings: MemberSettings,
  incarnation: int,
  restored: Agreement? = None,
  wasInUse: bool = false,
  sibling: MemberList? = None,
  isAdded: bool = false
)
signal SettingsReloaded(settings: MemberSettings)
/// From the host of a floating member: its successor would find this agreement in the cluster.
signal AgreementStored(agreement: Agreement)
/// An operator asserts that the members which the file does not list are stopped, and that their sites run nothing.
signal ForceMembers
/// The answer. The file is in force unless some of its sites are `missing`: they are not known to have it too. `wasDue` is false if
/// there was nothing to change.
signal MembersForced(missing: set<Node>, wasDue: bool = true)
/// To the host: the members with which messages are exchanged, and their addresses.
signal ContactsChanged(addresses: map<Node, text>)
/// The answer to a grant at a site that is not in the agreed list.
signal MembersUnsettled

/// `hasList`: the peer has this member's list, or a later one. `hasOtherUnit`: its times on the wire have another unit, which
/// is milliseconds if it `hasFractions`. `steady` is from its statement.
type KnownPeer = {
  incarnation: int,
  hasList: bool,
  expire: duration,
  acquireAfter: duration,
  hasOtherUnit: bool,
  ownedTerm: int?,
  hasFractions: bool = false,
  steady: bool = true
}
/// Why a list is believed. `Shared`: other members have it too. `OwnFile` and `Doubtful`: it is only this member's file.
type Basis = Shared | OwnFile | Doubtful
/// Only `candidates` may obtain a lease. Any of the `sites` may have one. While this member is blank, it must take the `unheard` members
/// for those of a registry that has an owner. It is `contradicted` while one of them still answers with `Unlisted`.
type Electorate = {
  version: int,
  voters: set<Node>,
  sites: set<Node>,
  candidates: set<Node>,
  basis: Basis,
  incarnation: int,
  peers: map<Node, KnownPeer>,
  unheard: set<Node> = {},
  contradicted: bool = false
}
signal ElectorateChanged(electorate: Electorate)

/// `version` is present while this site has a lease or may be stopping after one. It is that of the list whose majority gave it, or 0.
/// `stopTime` is the site's measured need. With `mayLinger`, its resources may stay active for any time.
type LeaseFacts = {
  promisee: Node? = None,
  blank: bool = false,
  ownedTerm: int? = None,
  version: int? = None,
  stopTime: duration? = None,
  mayLinger: bool = false
}
/// `Ticket` answers with `LeaseChecked` in the same step. It also emits that when a new list has confirmed its lease.
signal CheckLease
signal LeaseChecked(facts: LeaseFacts)
