/// Changes of the configuration that count only for the revision that they were made from, and what a cluster remembers of them.

use cluster/revisions: Revision

type Content =
  // nothing: the answer shows that the base is the cluster's revision
  | Unchanged
  // other XML for the same scheduler input
  | Rewritten(source: text)
  // the differences in the XML, and in what is compiled from it
  | Delta(source: text, compiled: text)

/// For the history. `at` is in seconds. `undo` leads back to the XML before, and `bytes` is its size.
type Remark = { at: int, summary: text, undo: text, bytes: int }

/// `token` tells the requests of a node apart, across its restarts. `changed`: resources that get other parameters. `resolves`: the
/// operator has dealt with the conflicts. The XML has every node's standby.
type Edit = { token: text, base: Revision, content: Content, changed: set<text>, resolves: bool, remark: Remark }

type Receipt = { token: text, epoch: int }
type HistoryEntry = { epoch: int, origin: Node, remark: Remark }

/// `receipts`: each node's last edit. It is replicated with the configuration, so it has an edit exactly if the configuration does.
/// `history`: the newest first.
type EditLog = { receipts: map<Node, Receipt>, history: list<HistoryEntry> }
const noEdits: EditLog = EditLog(receipts: {}, history: [])

const longestHistory: int = 100
const mostHistoryBytes: int = 1_000_000

fn tookEffect(log: EditLog, origin: Node, edit: Edit): bool = match get(log.receipts, origin) {
  Some(receipt) => receipt.token == edit.token
  None => false
}

/// The last edit can be undone, however large it is.
fn logged(log: EditLog, origin: Node, edit: Edit, epoch: int): EditLog {
  var history = [HistoryEntry(epoch: epoch, origin: origin, remark: edit.remark)]
  var bytes = 0
  for entry in take(log.history, longestHistory - 1) {
    bytes := bytes + entry.remark.bytes
    if bytes <= mostHistoryBytes { history := append(history, entry) }
  }
  return EditLog(receipts: log.receipts + { origin: Receipt(token: edit.token, epoch: epoch) }, history: history)
}
