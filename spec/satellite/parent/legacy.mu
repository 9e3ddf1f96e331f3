/// Coexistence of `Parent` (satellite/parent) with parents that use the earlier protocol, during a rolling upgrade. The two protocols
/// share no state, so the old parents are made to release their satellites.

use totem/types: Ring
use satellite/satellite: OlderParent
use satellite/messages: LegacyReport, ParentMulticast

part of Parent {
  /// Handles the report of a parent that uses the earlier protocol. The answer is a report in that protocol which denies quorum, so
  /// that the old parent releases its satellites and claims none.
  routine answerLegacyReport(theirs: Ring, report: LegacyReport, from: Node) {
    when theirs == ring and report.at.index >= 0
      else "the report belongs to an earlier ring, or is another parent's answer"
    if legacyParents == {} {
      let never = report.at with { ring: report.at.ring with { seq: -1 }, index: -1 }
      emit ParentMulticast(
        LegacySync(ring, report: LegacyReport(quorate: false, at: never, heard: never, keeps: {}, known: {}))
      )
    }
    legacyParents := legacyParents + { from }
    emit OlderParent(node: from)
  }
}
