/// Keeps the CIB of a site at the latest request of `Ticket` or `ManualTicket`, and decides when the resources of the ticket have stopped.
///
/// The host makes one call at a time, and reports what it saw. A write is repeated until it succeeds. A grant is also repeated
/// afterwards, because a cluster that restarts forgets it, but never beyond its lease. A handover has two writes: standby stops the
/// resources without the loss policy, and the revocation follows when they have stopped.
///
/// The machine sends no messages. In a normal run, `WriteTicket` or `DrainTicket` leads to `WriteCib`, the host answers with
/// `CibWritten`, and `SiteReported` follows once the resources have stopped. The models derived from `SitesKill` and `OutageRules`
/// check that the service never runs at two sites (`once`).

use totem/clock: ClockStepped
use ticket/messages: WriteTicket, DrainTicket, SiteReported, SiteStatus, SiteUnavailable, HandGrantFound, MayExit

type TicketEntry = Granted | Standby | Revoked

/// The record that a Muster node writes about one ticket when it shuts down cleanly; `cluster/departure` computes it. `rebooted`: the
/// machine has booted since then.
type Shutdown = { activeHere: bool, activeElsewhere: bool, lastNode: bool, rebooted: bool }

type WriteOutcome =
  | WriteFailed
  // The Muster node has no control socket. It also removes that when it halts, or exits at a second SIGTERM; then there is no record.
  | NoSocket(shutdown: Shutdown?)
  // `stopped` is `isVacated` of `cluster/ticket-loss`.
  | NodeWrote(stopped: bool)
  // `dcState` is absent if the tools work on a `CIB_file`. `stopped` is `dependentsStopped` of `ticket/pacemaker`, from a later query.
  | PacemakerWrote(dcState: text?, stopped: bool)
  // Any other command has written the ticket. It does not report on resources.
  | CommandWrote
  // The ticket has a grant without a lease, which the call has spared.
  | GrantedByHand

/// Why the node beside this member has no socket.
type NodeAbsence =
  // It exited uncleanly, and its resources may still run.
  | ExitedUncleanly
  // It shut down while resources of the ticket were unmanaged, so the end of the lease does not stop them.
  | LeftActive
  // Other nodes remain, which stop the resources when the lease ends.
  | LeftOthers
  // It was the last node of the site, and nothing is active.
  | SiteDown
  // This member has never reached it.
  | NeverReached

/// To the host at the start: look for a grant in the CIB, and report it with `GrantFound`. Then `CibRead` follows.
signal ReadCib
signal CibRead
/// To the host. `repeated`: the lease is that of the previous call. `observe`: find out whether the resources have stopped.
/// `sparesHandGrant`: change nothing if the ticket was granted by hand, because its revocation could fence healthy nodes.
signal WriteCib(
  entry: TicketEntry,
  owner: Node?,
  term: int,
  validFor: duration,
  repeated: bool,
  observe: bool,
  sparesHandGrant: bool = false
)
signal CibWritten(outcome: WriteOutcome)
/// To the host, after `MayExit`: the last request has been passed on, so the member may exit once that call has ended.
signal WritesDone

/// A grant is written only when the member has saved its state, so that its successor knows of it. The write fails after `saveTimeout`,
/// because a revocation may be next, and that never waits for a disk.
fn needsSave(entry: TicketEntry): bool = entry == Granted
const saveTimeout: duration = 500ms

/// `validFor` is used only for a revocation, where it describes the lease of another site.
type WriteRequest = { entry: TicketEntry, owner: Node?, term: int, validFor: duration, awaited: bool }

/// Pacemaker's CIB need not show a start that is in flight, so its status counts only while the DC is idle. A file has no controller.
fn statusIsComplete(dcState: text?): bool = dcState ?? "S_IDLE" == "S_IDLE"

fn absenceBy(shutdown: Shutdown?, reached: bool): NodeAbsence = match shutdown {
  None => if reached then ExitedUncleanly else NeverReached
  Some(s) where s.activeElsewhere or s.activeHere and not s.rebooted => LeftActive
  Some(s) => if s.lastNode then SiteDown else LeftOthers
}

fn statusWithoutNode(absence: NodeAbsence): SiteStatus? = match absence {
  ExitedUncleanly => None
  LeftActive => Some(LeftRunning)
  SiteDown => Some(AllStopped)
  _ => Some(NodeShutDown)
}

machine TicketWriter {
  config {
    /// Whether the member has a CIB.
    enabled: bool = false
    /// Whether to look for a grant before the first write.
    reads: bool = false
    /// A manual ticket has no lease.
    leased: bool = true
    retry: duration = 500ms
    /// How often a grant is repeated to a Muster node, and to Pacemaker.
    nodeRefresh: duration = 1s
    pacemakerRefresh: duration = 5s
    /// How long an owner waits for a site that is shut down, before `SiteUnavailable` asks it to release the ticket. It is also the time
    /// for the resources of a grant by hand to stop.
    patience: duration = 600s
  }
  state {
    /// The latest request, until it needs no further call.
    wanted: WriteRequest? = None
    /// `wanted` has not been passed to the host yet.
    pending: bool = false
    reading: bool = false
    /// The call in progress, and whether it is followed by a report.
    calling: TicketEntry? = None
    reporting: bool = false
    /// For status reports: whether the last write that succeeded was a grant.
    committed: bool = false
    /// Whether the cluster has answered since this member started.
    reached: bool = false
    absence: NodeAbsence? = None
    /// `HandGrantFound` has been emitted.
    foundHandGrant: bool = false
    /// The latest request is the standby that ends such a grant.
    endsHandGrant: bool = false
    /// The clock has stepped since the latest request. Its grant is not repeated, because the cluster would take that for a renewal.
    outdated: bool = false
    /// `MayExit` has come, and `WritesDone` is due.
    exiting: bool = false
  }
  timer lease = 1s
  timer repeat = config.retry
  timer unavailable = config.patience

  on start {
    when config.enabled and config.reads else "no grant can be found"
    reading := true
    emit ReadCib
  }
  on CibRead {
    reading := false
    call()
  }

  on WriteTicket(granted, owner, term, validFor, awaited) {
    // The resources may start again, so the answer to the call in progress is outdated.
    if granted { reporting := false }
    request(if granted then Granted else Revoked, owner, term, validFor, awaited)
  }
  on DrainTicket(term, validFor) { request(Standby, Some(self), term, validFor, true) }

  routine request(entry: TicketEntry, owner: Node?, term: int, validFor: duration, awaited: bool) {
    when config.enabled else "there is no CIB"
    when not (endsHandGrant and entry == Revoked and armed(lease))
      else "the revocation follows when the resources have stopped"
    endsHandGrant := false
    wanted := Some(WriteRequest(entry, owner, term, if entry == Revoked then validFor else 0s, awaited))
    pending := true
    outdated := false
    if entry != Revoked and config.leased { arm lease for validFor } else { cancel lease }
    call()
  }

  routine call() {
    when calling == None and not reading else "one call at a time"
    when wanted is Some(it) else "the CIB is up to date"
    when not outdated or it.entry != Granted else "the lease has to be renewed first"
    let validFor = if it.entry == Revoked then it.validFor else left(lease)
    let entry = if config.leased and validFor == 0s then Revoked else it.entry
    emit WriteCib(
      entry,
      it.owner,
      it.term,
      validFor,
      not pending,
      it.awaited,
      config.leased and it.entry == Revoked and not reached
    )
    calling := Some(entry)
    reporting := it.awaited
    pending := false
    cancel repeat
    allowExit()
  }
  on ClockStepped { outdated := config.leased }

  on MayExit {
    exiting := true
    allowExit()
  }
  routine allowExit() {
    when exiting and not pending else "the member stays, or its last revocation has yet to reach the CIB"
    exiting := false
    emit WritesDone
  }

  on repeat { call() }
  on lease { ignore "the timer only measures time" }

  on CibWritten(outcome) {
    when calling != None else "no call is in progress"
    let entry = calling ?? Revoked
    let reports = reporting
    calling := None
    reporting := false
    noteAbsence(outcome)
    match outcome {
      WriteFailed => arm repeat
      NoSocket(shutdown) => {
        report(reports, statusWithoutNode(absenceBy(shutdown, reached)))
        arm repeat
      }
      NodeWrote(stopped) => completeWrite(
        entry,
        reports,
        if stopped then Some(AllStopped) else None,
        Some(config.nodeRefresh)
      )
      PacemakerWrote(dcState, stopped) => {
        let status = if statusIsComplete(dcState) and stopped then Some(AllStopped) else None
        completeWrite(entry, reports, status, Some(config.pacemakerRefresh))
      }
      CommandWrote => completeWrite(entry, reports, Some(Unobserved), None)
      GrantedByHand => spareHandGrant()
    }
    if pending { call() }
  }

  /// A standby stops the resources cleanly. It has a lease, so the loss policy still applies if they do not stop.
  routine spareHandGrant() {
    when wanted is Some(it) and not pending else "a later request follows at once"
    if foundHandGrant {
      request(Standby, it.owner, it.term, config.patience, true)
      endsHandGrant := true
    } else {
      foundHandGrant := true
      wanted := None
      emit HandGrantFound
    }
  }

  routine completeWrite(entry: TicketEntry, reports: bool, status: SiteStatus?, refresh: duration?) {
    reached := true
    committed := entry == Granted
    let revokes = entry == Standby and status == Some(AllStopped)
    report(reports and not revokes, status)
    when not pending else "a later request follows at once"
    match wanted {
      Some(it) where revokes => {
        wanted := Some(it with { entry: Revoked })
        cancel lease
        call()
      }
      Some(it) where it.entry == Granted and refresh != None => arm repeat for refresh ?? 0s
      Some(it) where it.awaited and status == None => arm repeat
      _ => wanted := None
    }
  }

  routine report(due: bool, status: SiteStatus?) {
    when status is Some(it) and due else "no report is due, or the resources may be active"
    emit SiteReported(status: it)
  }

  routine noteAbsence(outcome: WriteOutcome) {
    absence := match outcome {
      NoSocket(shutdown) => Some(absenceBy(shutdown, reached))
      _ => None
    }
    if absence != Some(SiteDown) {
      cancel unavailable
    } else if not armed(unavailable) {
      arm unavailable
    }
  }
  on unavailable { emit SiteUnavailable }
}
