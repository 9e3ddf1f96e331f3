/// The records that a daemon leaves to its successor, from which the real `Inheritance` draws its conclusions.

use cluster/agent-calls: RecordChange, foundActive, inheritedProbe, inheritedRecordAfter, inheritedRecordBefore
use cluster/controller: ReadyToExit
use cluster/inheritance: ActiveRecord, RecordedBoot, RecordsFound
use cluster/messages: AgentExited, Reconfigured, RunAgent, Synchronized
use cluster/outcomes: Job, isProbe
use cluster/remote-messages: RequestState
use cluster/replication/claims: HeirsChanged, HeirsFound
use cluster/models/abstract-ring: Booted
use cluster/models/agents: labelIn

/// A resource that may be active, with the label of its parameters.
type RecordedResource = { probe: Job, label: text, isThisBoot: bool }

/// Stands in for `src/runtime/resources/records`, on a healthy disk. `cluster/models/inheritance` loses and ages the files. It omits the
/// instances that only the gate has known, so a successor knows less than a real one.
machine Records {
  config {
    /// The next daemon finds the heirs even after a loss of power.
    storesHeirs: bool = false
  }
  durable {
    entries: map<text, RecordedResource> = {}
    /// The label of the parameters of `web` in the stored CIB.
    storedLabel: text = ""
    lastBoot: int? = None
    /// The last daemon has ended in order.
    hasFinished: bool = false
    recordedHeirs: HeirsChanged? = None
  }

  on Booted(boots) {
    let isSameBoot = lastBoot == Some(boots)
    entries := { name: one with { isThisBoot: one.isThisBoot and isSameBoot } for name, one in entries }
    emit RecordsFound(
      lastStart: if lastBoot == None then UnknownBoot else bootIf(isSameBoot),
      active: {
        ActiveRecord(probe: one.probe, changed: one.label != labelOf(name), boot: bootIf(one.isThisBoot))
        for name, one in entries
      },
      remembered: {},
      rememberedIn: UnknownBoot,
      starts: if lastBoot == None then 0 else 1,
      finishedStart: if hasFinished then 1 else 0
    )
    if recordedHeirs is Some(it) and (isSameBoot or hasFinished or config.storesHeirs) {
      emit HeirsFound(heirs: it.heirs, revision: it.revision)
    }
    lastBoot := Some(boots)
    hasFinished := false
    recordedHeirs := None
  }
  fn bootIf(isThisBoot: bool): RecordedBoot = if isThisBoot then ThisBoot else EarlierBoot

  on HeirsChanged as now { recordedHeirs := Some(now) }
  on ReadyToExit { hasFinished := true }

  on Synchronized(cluster) { storedLabel := labelIn(cluster) }
  on Reconfigured(cluster) { storedLabel := labelIn(cluster) }
  on RequestState(defined) { storedLabel := if defined == {} then "" else "a" }
  fn labelOf(name: text): text = if name == "web" then storedLabel else ""

  on RunAgent(job) { note(job, inheritedRecordBefore(job)) }
  on AgentExited(job, ending) {
    let isRecorded = job.name in entries
    let asRecorded = isRecorded and entries[job.name].label == labelOf(job.name)
    note(job, inheritedRecordAfter(job, ending.status, ending.code, isRecorded, asRecorded))
    if job.name in entries and isProbe(job) and foundActive(ending.status, ending.code) {
      entries[job.name].isThisBoot := true
    }
  }
  routine note(job: Job, change: RecordChange) {
    match change {
      Remember => entries[job.name] := RecordedResource(
        probe: inheritedProbe(job),
        label: labelOf(job.name),
        isThisBoot: true
      )
      Forget => entries := entries - { job.name }
      Keep => ignore "the record stays"
    }
  }
}
