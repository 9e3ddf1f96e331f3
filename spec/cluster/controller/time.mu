/// The controller's agreement on the time, which date rules (`cluster/calendar`) and shutdown locks (`cluster/shutdown-locks`) need.
///
/// Only the *senior* member's clock counts: that of the member that has been in the cluster longest, which Pacemaker would elect as its
/// DC. A node that boots with a wrong clock therefore changes nothing. The senior reads its clock (`ReadClock`) when a rule may change
/// or a lock may expire, and multicasts the reading (`TimeReached`) if it makes a difference. All members apply it at the same point of
/// the total order, so skewed clocks can make a change early or late, but cannot make members disagree. At the end of a
/// `failure-timeout`, the senior sends a `ClockTick` in addition to the periodic ones (`cluster/recheck`).
///
/// After a new ring or a change of the configuration, a CIB with date rules gets no transition until a reading has been delivered.
/// A new ring takes the last time and the locks from its senior (`Carryover`). `cluster/models/time` has the models.

use policy/cib: Cib
use policy/dates: LocalTime
use cluster/calendar: calendarOf, evaluatedAt, isOutdatedAt, timeAfter, timeOfCompilation, upcomingChanges
use cluster/cleanup: CleanupRequest, covers
use cluster/shutdown-locks: cleanupEndsLock, ShutdownLocks, datedAt, expiredAt, expiriesOf
use cluster/messages: Announce, Carryover, ClockRead, ReadClock
use cluster/outcomes: AgentResult, Job, failed

part of Controller {
  state {
    /// The cluster's time: the last reading that was delivered.
    time: LocalTime? = None
    locks: ShutdownLocks = {}
    /// What the members have brought to a new ring, until its status is built.
    carried: map<Node, Carryover> = {}
  }
  state in Acting {
    /// Transitions are suspended until `TimeReached`.
    awaitingTime: bool = false
    /// The time at which the next failure of the current transition expires.
    nextExpiry: int? = None
  }
  /// The senior's next reading. It comes at least once a minute, since the clock may be set, or its zone's offset may change.
  timer nextReading = 60s

  fn senior(): Node = first([n for n in keys(reports) by reports[n].since, n]) ?? self
  /// A CIB with its date rules evaluated at the cluster's time.
  fn atClusterTime(cib: Cib): Cib = evaluatedAt(cib, time ?? timeOfCompilation)

  // ---------------------------------------------------------------- a new ring

  routine sendCarryover() {
    when time != None or locks != {} else "there is nothing to carry over"
    emit Announce(msg: CarriedOver(ring, carryover: Carryover(time: time, locks: locks)))
  }

  routine adoptCarryover() {
    let adopted = get(carried, senior()) ?? Carryover(time: None, locks: {})
    time := adopted.time
    locks := adopted.locks
    carried := {}
    replica.cluster.cib := atClusterTime(replica.cluster.cib)
    awaitTime(replica.cluster.cib)
  }

  // ---------------------------------------------------------------- readings

  /// `cib` is, or is about to become, the configuration.
  routine awaitTime(cib: Cib) {
    when phase == Acting and (calendarOf(cib) != None or locks != {}) else "nothing depends on the time"
    awaitingTime := calendarOf(cib) != None
    requestReading()
  }

  routine requestReading() {
    if self == senior() { emit ReadClock }
  }
  on nextReading {
    if phase == Acting { requestReading() }
  }

  on ClockRead(reading) {
    when phase == Acting and self == senior() else "the ring has changed since the request"
    let cib = replica.cluster.cib
    let now = timeAfter(time, reading)
    let dated = datedAt(locks, now.utc)
    if awaitingTime or isOutdatedAt(cib, now) or dated != locks or expiredAt(cib, locks, now.utc) != {} {
      emit Announce(msg: TimeReached(ring, reading: reading))
    }
    if isExpiryDue(reading.utc) { emit Announce(msg: ClockTick(now: reading.utc)) }
    let expiring = { t for t in { nextExpiry ?? 0 } where t > reading.utc }
    when calendarOf(cib) != None or expiriesOf(cib, dated) != {} or expiring != {} else "nothing depends on the time"
    let upcoming = upcomingChanges(cib, now) + { t for _, t in expiriesOf(cib, dated) where t > now.utc }
    arm nextReading for (min(upcoming + expiring + { reading.utc + 60 }) - reading.utc) * 1s
  }

  /// A rule that changes its truth has the effects of a change of the configuration.
  routine reachTime(reading: LocalTime) {
    let now = timeAfter(time, reading)
    time := Some(now)
    awaitingTime := false
    locks := datedAt(locks, now.utc)
    unlock(expiredAt(replica.cluster.cib, locks, now.utc))
    if isOutdatedAt(replica.cluster.cib, now) { reconfigure(replica.cluster, {}) }
  }

  // ---------------------------------------------------------------- failure-timeout

  /// As in Pacemaker, the transition is completed first. Otherwise a short timeout would withdraw the fencing after every failed stop.
  fn isExpiryDue(now: int): bool = nextExpiry != None and nextExpiry ?? 0 <= now and idle()

  /// Dates a failure no earlier than the cluster's time. If its node's clock is behind, it would otherwise expire before any recovery.
  fn notBackdated(job: Job, ending: AgentResult): AgentResult =
    if failed(job, ending) then ending with { at: max(ending.at, replica.cluster.cib.now) } else ending

  // ---------------------------------------------------------------- shutdown locks

  routine unlock(names: set<text>) {
    when names != {} else "no lock ends"
    locks := locks - names
    abortTransition("a shutdown lock has ended")
  }

  /// As with `crm_resource --refresh`, a node that is offline has to be named.
  routine unlockRefreshed(cleanup: CleanupRequest, names: set<text>?) {
    when locks != {} else "no resource is locked"
    unlock({ name for name, lock in locks where covers(names, name) and endsLockOn(cleanup, lock.node) })
  }
  fn endsLockOn(cleanup: CleanupRequest, node: Node): bool =
    cleanupEndsLock(
      cleanup.refresh,
      if cleanup.node == None then None else Some(cleanup.node == Some(node)),
      node in online()
    )
}
