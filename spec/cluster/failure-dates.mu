/// Reads and changes the dates of a node's failures, for `cluster/controller/time`.

use cluster/outcomes: NodeHistory, showsFailure

fn hasFailureAt(own: NodeHistory, date: int): bool =
  (exists f in own.failures: f.last == Some(date))
    or exists h in own.histories: exists o in h.entries: showsFailure(o) and o.changed == Some(date)

fn withFailuresRedated(own: NodeHistory, from: int, date: int): NodeHistory =
  own with {
    failures: [if f.last == Some(from) then f with { last: Some(date) } else f for f in own.failures],
    histories: [
      h with {
        entries: [
          if showsFailure(o) and o.changed == Some(from) then o with { changed: Some(date) } else o
          for o in h.entries
        ]
      }
      for h in own.histories
    ]
  }
