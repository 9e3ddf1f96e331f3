/// What a site does when it loses a ticket. Its leases last 10 s.

use cluster/models/abstract-ring: Gone, Unplug
use cluster/models/leases: LeaseBesideStuck, LeaseDeadman, PairLease, PairRevokes
use cluster/models/world: Command
use cluster/models/agents: Fail, web

scenario "a lease expires although the node that requested it is lost, and the resource stops" on PairLease {
  settle
  run Command(wish: Lease) at 2
  settle for 3s
  run Unplug(node: 2) at 3
  settle for 1s
  run Gone(peer: 2) at 3
  settle for 5s
  expect ActiveOnce.active == { web: { 1 } }
  settle for 3s
  expect 1.up and ActiveOnce.active == {}
}

scenario "the stop after a lost ticket does not wait for an action in flight" on LeaseBesideStuck {
  settle
  run Command(wish: Lease) at 1
  settle for 3s
  run Command(wish: Replace) at 1
  settle for 6s
  expect ActiveOnce.active == { web: { 1 } } and not 1.idle
  settle for 3s
  expect ActiveOnce.active == {}
}

scenario "with loss-policy=fence, the node is fenced when the lease expires" on LeaseDeadman {
  settle
  run Command(wish: Lease) at 1
  settle for 9s
  expect 1.up and ActiveOnce.active == { web: { 1 } }
  settle for 1500ms
  expect not 1.up
  run Gone(peer: 1) at 2
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == {}
}

scenario "a stop fails after a revocation, and the ticket is vacant only when the node is fenced" on PairRevokes {
  settle
  run Command(wish: Grant) at 2
  settle
  run Fail at 1
  run Command(wish: Revoke) at 2
  settle
  // A booth member repeats its request, which a new ring has forgotten.
  run Command(wish: Revoke) at 2
  settle
  expect ActiveOnce.active == { web: { 1 } } and get(2.vacant, "shop") == Some(false)
  run Gone(peer: 1) at 3
  settle
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == {} and get(2.vacant, "shop") == Some(true)
}
