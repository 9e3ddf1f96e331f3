/// The files of a registry whose members change. Nodes 3 and 5 are arbitrators, and the others sites. An edit takes effect as it does at
/// a restart, so nothing refuses it.

use ticket/members/lists: MemberList, MemberSettings, Seat, Agreement, noVersion
use ticket/members/signals: MemberStarted, SettingsReloaded

/// An operator lists these members in the file.
signal EditFile(members: set<Node>)

const three: set<Node> = { 1, 2, 3 }
const five: set<Node> = { 1, 2, 3, 4, 5 }
const withoutFirst: set<Node> = { 2, 3 }
const withoutSecond: set<Node> = { 1, 3 }
const newcomers: set<Node> = { 2, 4, 5 }
const rebuilt: set<Node> = { 1, 4, 5 }
const otherArbitrator: set<Node> = { 1, 2, 5 }

fn listOf(members: set<Node>): MemberList =
  { n: Seat(address: "", role: if n == 3 or n == 5 then Voting else Owning) for n in members }

/// The host of a member, with its booth.conf.
machine MemberHost {
  config {
    first: set<Node>
    expire: duration = 20s
    acquireAfter: duration = 2s
    /// The state folder is lost at each restart.
    wipes: bool = false
    /// The ticket was in use under an earlier release, or another ticket of the file has this list.
    wasInUse: bool = false
    sibling: set<Node>? = None
  }
  durable {
    file: set<Node> = config.first
    starts: int = 0
  }
  fn fromFile(): MemberSettings =
    MemberSettings(members: listOf(file), expire: config.expire, acquireAfter: config.acquireAfter)

  on start {
    starts := starts + 1
    emit MemberStarted(
      settings: fromFile(),
      incarnation: 1_000 * starts,
      restored: if config.wipes then Some(Agreement(version: noVersion, members: {})) else None,
      wasInUse: config.wasInUse and starts == 1,
      sibling: if config.sibling is Some(members) then Some(listOf(members)) else None,
      isAdded: config.sibling != None and starts > 1
    )
  }
  on EditFile(members) {
    when self in members and members != file else "the member has that file, or would not start with it"
    file := members
    emit SettingsReloaded(settings: fromFile())
  }
}
