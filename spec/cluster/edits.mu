/// Compare-and-swap edits of the configuration, and the log of the edits that were applied.

use cluster/revisions: Revision

type Content =
  // No change. Success shows that the base is the cluster's current revision.
  | Unchanged
  // New XML that compiles to the same scheduler input.
  | Rewritten(source: text)
  // The differences in the XML and in the compiled scheduler input.
  | Delta(source: text, compiled: text)

/// The description of an edit in the history. `at` is in seconds. `undo` is the delta back to the previous XML, and `bytes` is its size.
type EditDescription as "Remark" = { at: int, summary: text, undo: text, bytes: int }

/// An edit that applies only to revision `base`. `token` identifies it among its node's requests, even across restarts. `changed` lists
/// the resources whose parameters it changes. `resolves`: the configurations that were kept on disk after losing a conflict are
/// deleted. The XML includes the standby state of every node, so an edit that changes it clears `Configuration.standby`.
/// Nothing reads `bytes`, but it is part of the wire format.
type Edit = {
  token: text,
  base: Revision,
  content: Content,
  changed: set<text>,
  resolves: bool,
  remark: EditDescription,
  bytes: int = 0
}

/// The record that the edit with this token produced this epoch.
type Receipt = { token: text, epoch: int }
type HistoryEntry = { epoch: int, origin: Node, remark: EditDescription }

/// `receipts` holds each node's last edit, so that a repeated request is not applied twice. The log is replicated as part of the
/// configuration, so the two always agree. `history` lists the newest edit first.
type EditLog = { receipts: map<Node, Receipt>, history: list<HistoryEntry> }
const noEdits: EditLog = EditLog(receipts: {}, history: [])

const longestHistory: int = 100
const mostHistoryBytes: int = 1_000_000

fn tookEffect(log: EditLog, origin: Node, edit: Edit): bool = match get(log.receipts, origin) {
  Some(receipt) => receipt.token == edit.token
  None => false
}

/// The summary of the values that agents write all the time, such as promotion scores. A rollback leaves those alone.
const routineSummary: text = "values that agents have written"
fn isRoutine(entry: HistoryEntry): bool = entry.remark.summary == routineSummary

/// The description that undoes both edits, of which `later` directly follows `earlier`.
extern fn joined(later: EditDescription, earlier: EditDescription): EditDescription

/// Puts an entry in front. Of a run of routine edits only the first and the latest have an entry, which show the epochs that it spans.
fn withEntry(history: list<HistoryEntry>, entry: HistoryEntry): list<HistoryEntry> =
  if isRoutine(entry) and size(history) >= 2 and isRoutine(history[0]) and isRoutine(history[1])
    then [entry with { remark: joined(entry.remark, history[0].remark) }] + drop(history, 1)
  else [entry] + history

/// Adds an edit to the log, and trims the history, in which routine edits do not count. The newest entry is kept whatever its size, so
/// the last edit can always be undone.
fn withEditLogged(log: EditLog, origin: Node, edit: Edit, epoch: int): EditLog {
  let newest = HistoryEntry(epoch: epoch, origin: origin, remark: edit.remark)
  var history: list<HistoryEntry> = []
  var bytes = 0
  var counted = 0
  for entry in withEntry(log.history, newest) {
    if history != [] { bytes := bytes + entry.remark.bytes }
    if counted < longestHistory and bytes <= mostHistoryBytes { history := append(history, entry) }
    if not isRoutine(entry) { counted := counted + 1 }
  }
  return EditLog(receipts: log.receipts + { origin: Receipt(token: edit.token, epoch: epoch) }, history: history)
}
