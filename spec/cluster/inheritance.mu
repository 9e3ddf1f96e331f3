/// Decides what a daemon inherits from its predecessor on the same machine.
///
/// The runtime keeps its records by one rule. Each is written to memory-backed storage before the effect that depends on it, and to the
/// state folder in the background. A successor in the same boot therefore finds it whatever the state of the disk, and after a reset
/// nothing is active or in flight. What the records do not prove counts as unknown.
///
/// The machine `Inheritance` tells the controller. The functions decide what has to be known before any machine can run.
/// cluster/models/inheritance loses and ages each file. It checks that a successor looks for every active resource (`findsActive`), that
/// it believes only in real resets (`resetIsReal`), and that it trusts only a complete state (`stateIsComplete`).

use policy/ocf: taskMigrateFrom, taskMigrateTo, taskPromote, taskStart
use cluster/gate/roles: ActiveSinceBoot
use cluster/messages: Inherited
use cluster/outcomes: Instance, Job
use cluster/rejoining: ResetUnproven

/// The boot of the machine in which a record was made. It is unknown if the record is missing, or if the system has no boot ids.
type RecordedBoot = ThisBoot | EarlierBoot | UnknownBoot

/// The record of a resource that may be active. `changed`: it ran with other parameters than the stored CIB has.
type ActiveRecord = { probe: Job, changed: bool, boot: RecordedBoot }

/// From the runtime, at startup.
///
/// - `lastStart`: the boot in which the previous daemon started.
/// - `remembered`: the instances that only the gate has known, as recorded in `rememberedIn`.
/// - `starts`: the number of earlier starts, according to the stored state.
/// - `finishedStart`: the number of the last start whose daemon saved its whole state before it ended, or 0. The runtime removes that
///   record before a daemon runs, since the count begins again if the state is lost.
signal RecordsFound(
  lastStart: RecordedBoot,
  active: set<ActiveRecord>,
  remembered: set<Instance>,
  rememberedIn: RecordedBoot,
  starts: int,
  finishedStart: int
)

/// The stored state may lack the last steps of the previous daemon, because a failing disk cannot record its own failure.
signal StateMayBeOutdated

fn mayBeThisBoot(boot: RecordedBoot): bool = boot != EarlierBoot

machine Inheritance {
  on RecordsFound(lastStart, active, remembered, rememberedIn, starts, finishedStart) {
    let sameBoot = exists one in active: one.boot == ThisBoot
    if lastStart != EarlierBoot or sameBoot { emit ResetUnproven }
    if finishedStart != starts { emit StateMayBeOutdated }
    // A resource of an earlier boot may have been started again by the system, so it is probed too.
    if active != {} {
      emit Inherited(probes: { one.probe: one.changed for one in active }, sameBoot: sameBoot)
    }
    let instances =
      { Instance(name: one.probe.name, number: one.probe.number) for one in active where mayBeThisBoot(one.boot) }
        + (if mayBeThisBoot(rememberedIn) then remembered else {})
    if instances != {} { emit ActiveSinceBoot(instances) }
  }

  include cluster/inheritance/without-cib
}

// ---------------------------------------------------------------- agents in flight

const switchOn: text = "on"

/// Whether an agent must not start if its record cannot be written. A successor that missed it could allow a second instance.
fn needsRecord(task: text): bool = task in { taskStart, taskPromote, taskMigrateTo, taskMigrateFrom, switchOn }

/// Whether an action whose process is not recorded may still be in flight: the daemon has died just when it began the action.
/// `timeLeft` is in milliseconds. `hasCandidate`: some process that has started since may be its agent.
fn mayBeInFlight(timeLeft: int, hasCandidate: bool): bool = timeLeft > 0 or hasCandidate

// ---------------------------------------------------------------- the state folder

/// `StateMissing` and `StateOfOtherUser` make the node start without its state (see `cluster/stored-state`).
type FolderVerdict = FolderUsable | StateMissing | StateOfOtherUser

/// `wasUsed`: the folder has files that only a running node writes. `takenOverBy`: the last node id that found it without its own state.
fn verdictOnFolder(node: Node, hasState: bool, wasUsed: bool, takenOverBy: Node?): FolderVerdict =
  if not hasState then if wasUsed then StateMissing else FolderUsable
  else if takenOverBy ?? node != node then StateOfOtherUser
  else FolderUsable

// ---------------------------------------------------------------- after a halt

/// It allows for a new ring and the start of a fencing, and is less than the 90 s for which systemd waits.
const absenceAfterHalt: duration = 60s

/// How long a daemon stays away from the ring if its predecessor halted `since` ago. Otherwise it could return before the others have
/// fenced it, and hold up their transitions again and again.
fn absenceLeft(since: duration, nodes: int): duration = if nodes > 1 then max(0s, absenceAfterHalt - since) else 0s
