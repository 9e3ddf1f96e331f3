/// A machine whose daemon ends at any moment, and whose files are lost or replaced by older copies (see `cluster/inheritance`).

use cluster/gate/roles: ActiveSinceBoot
use cluster/inheritance: ActiveRecord, Inheritance, RecordedBoot, RecordsFound, StateMayBeOutdated
use cluster/messages: Inherited
use cluster/outcomes: Instance
use cluster/rejoining: ResetUnproven
use cluster/models/agents: probe

type RecordFile = LastBootFile | ActiveFile | RememberedFile | FinishedFile | StateFile

/// The daemon starts a resource, or learns from the ring that one is active here.
signal BeginResource(learnt: bool)
signal EndResource
/// A step changes the durable state.
signal ChangeState
/// The disk takes the latest version of a file. A sick disk never does.
signal WriteFile(file: RecordFile)
/// The daemon ends, in order or not, and the next one starts. The machine may be `reset` between the two.
signal ReplaceDaemon(orderly: bool, reset: bool)
/// These take effect just before the next start.
signal LoseFile(file: RecordFile)
signal AgeFile(file: RecordFile)

/// Plays the runtime and the machine. Each record is a number: a boot, or a count of starts.
machine RecordKeeper {
  state {
    boot: int = 1
    starts: int = 0
    /// What the daemon has written, what is in memory-backed storage, and what is on the disk now and was there at the last start.
    written: map<RecordFile, int> = {}
    inMemory: map<RecordFile, int> = {}
    onDisk: map<RecordFile, int> = {}
    olderCopies: map<RecordFile, int> = {}
    lostFiles: set<RecordFile> = {}
    agedFiles: set<RecordFile> = {}
    /// The truth.
    isActive: bool = false
    isSaved: bool = true
    /// At the last start: the truth, and what the daemon has concluded.
    wasActive: bool = false
    wasSaved: bool = true
    wasReset: bool = true
    hasMark: bool = false
    wasReplaced: bool = false
    leftNothing: bool = true
    probes: bool = false
    holdsRole: bool = false
    believesReset: bool = false
    trustsState: bool = true
  }

  routine record(file: RecordFile, value: int) {
    written[file] := value
    inMemory[file] := value
  }
  fn found(file: RecordFile): int? = if file in inMemory then get(inMemory, file) else get(onDisk, file)
  fn bootOf(file: RecordFile): RecordedBoot =
    if found(file) is Some(recorded) then if recorded == boot then ThisBoot else EarlierBoot else UnknownBoot

  on start { begin() }
  on BeginResource(learnt) {
    record(if learnt then RememberedFile else ActiveFile, boot)
    isActive := true
  }
  on EndResource {
    isActive := false
    written := written - { ActiveFile, RememberedFile }
    inMemory := inMemory - { ActiveFile, RememberedFile }
  }
  on ChangeState { isSaved := false }
  on WriteFile(file) {
    if file == StateFile {
      isSaved := true
    } else {
      onDisk := onDisk - { file } + written & { file }
    }
  }
  on LoseFile(file) { lostFiles := lostFiles + { file } }
  on AgeFile(file) { agedFiles := agedFiles + { file } }

  on ReplaceDaemon(orderly, reset) {
    if orderly and isSaved { onDisk[FinishedFile] := starts }
    leftNothing := orderly and not isActive and onDisk & keys(written) == written
    if leftNothing or reset { inMemory := {} }
    if reset {
      boot := boot + 1
      isActive := false
    }
    wasReset := reset
    wasSaved := isSaved
    hasMark := orderly and isSaved and FinishedFile not in lostFiles + agedFiles
    wasReplaced :=
      StateFile in lostFiles
        or exists file in agedFiles & { StateFile, FinishedFile }: get(olderCopies, file) != get(onDisk, file)
    onDisk := onDisk - lostFiles - agedFiles + olderCopies & agedFiles
    lostFiles := {}
    agedFiles := {}
    begin()
  }

  routine begin() {
    wasActive := isActive
    probes := false
    holdsRole := false
    believesReset := true
    trustsState := true
    let active: set<ActiveRecord> =
      if found(ActiveFile) == None then {} else { ActiveRecord(probe: probe, changed: false, boot: bootOf(ActiveFile)) }
    emit RecordsFound(
      lastStart: bootOf(LastBootFile),
      active: active,
      remembered: if found(RememberedFile) == None then {} else { Instance(name: probe.name, number: None) },
      rememberedIn: bootOf(RememberedFile),
      starts: get(onDisk, StateFile) ?? 0,
      finishedStart: get(onDisk, FinishedFile) ?? 0
    )
    olderCopies := onDisk
    onDisk := onDisk - { FinishedFile }
    written := { file: found(file) ?? 0 for file in { ActiveFile, RememberedFile } where found(file) != None }
    record(LastBootFile, boot)
    // A daemon that cannot count its start does not run.
    starts := (get(onDisk, StateFile) ?? 0) + 1
    onDisk[StateFile] := starts
    isSaved := true
  }
  on Inherited { probes := true }
  on ActiveSinceBoot { holdsRole := true }
  on ResetUnproven { believesReset := false }
  on StateMayBeOutdated { trustsState := false }
}

stack Heir = RecordKeeper, Inheritance

/// The disk takes any of the writes, or none.
model SickDiskRestarts {
  nodes 1 of Heir
  world {
    operator BeginResource(learnt in { true, false }) at any node <= 1
    operator EndResource at any node <= 1
    operator ChangeState at any node <= 1
    operator WriteFile(file in { LastBootFile, ActiveFile, RememberedFile, StateFile }) at any node <= 2
    operator ReplaceDaemon(orderly in { true, false }, reset in { true, false }) at any node <= 3
  }
  always findsActive: 1.wasActive implies 1.holdsRole and (1.probes or RememberedFile in 1.inMemory or not 1.isActive)
  always resetIsReal: 1.believesReset implies 1.wasReset
  always stateIsComplete: 1.trustsState implies 1.wasSaved
  sometimes provesReset: 1.believesReset
  sometimes trustsOrderlyEnd: 1.starts > 1 and 1.trustsState
  expect holds
}

/// Any file is lost, and any is older. Only a machine that was left with nothing active may pass for reset. An older state is noticed
/// after an orderly end; otherwise it can look just like the folder of that time.
model DamagedRecords of SickDiskRestarts {
  world {
    operator WriteFile(file in { LastBootFile, ActiveFile, RememberedFile }) at any node <= 2
    operator LoseFile(file in { LastBootFile, ActiveFile, RememberedFile, FinishedFile, StateFile }) at any node <= 1
    operator AgeFile(file in { LastBootFile, ActiveFile, RememberedFile, FinishedFile, StateFile }) at any node <= 1
    faults <= 5
  }
  always resetIsReal: 1.believesReset implies 1.wasReset or not 1.wasActive
  always stateIsComplete: 1.trustsState implies 1.wasSaved or 1.wasReplaced
  always noticesOlderState: 1.wasReplaced and 1.hasMark implies not 1.trustsState
  expect holds
}
