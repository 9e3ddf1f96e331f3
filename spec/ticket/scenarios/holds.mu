/// Holds and long stops, with members that lose their state.

use ticket/messages: ConfirmSiteOff, ShutDown, MayExit, StopNeed
use ticket/models/stop-time: ChangeNeed, ForgetfulVoter, quickStop, unmanagedStop

scenario "a hold lasts until an operator confirms that the site is off" on ForgetfulVoter {
  settle for 10s
  run ChangeNeed(need: unmanagedStop) at 1
  settle for 4s
  split { 1 }, { 2, 3 }
  settle for 200s
  expect 1.granted and not 2.granted
  crash 1
  settle for 200s
  expect not 2.granted
  run ConfirmSiteOff at 2
  settle for 20s
  expect 2.granted and 3.held == None
}

scenario "maintenance is refused without a majority, and leaves no hold" on ForgetfulVoter {
  settle for 10s
  split { 1 }, { 2, 3 }
  run ChangeNeed(need: unmanagedStop) at 1
  settle for 60s
  expect 1.cib == quickStop and 2.running
}

scenario "an arbitrator that has lost its state does not forget a hold that only it had stored" on ForgetfulVoter {
  settle for 10s
  split { 1, 3 }, { 2 }
  run ChangeNeed(need: unmanagedStop) at 1
  settle for 4s
  expect 1.cib.holds and 2.held == None
  split { 1 }, { 2, 3 }
  crash 3
  restart 3
  settle for 300s
  expect 1.running and not 2.granted
}

scenario "nor does it when it has heard the owner's statement, but no heartbeat" on ForgetfulVoter {
  settle for 10s
  split { 1, 3 }, { 2 }
  run ChangeNeed(need: unmanagedStop) at 1
  settle for 2s
  crash 3
  restart 3
  settle for 100ms
  expect 1 in keys(3.statements) and 3.held == None
  split { 1 }, { 2, 3 }
  settle for 300s
  expect 1.running and not 2.granted
}

scenario "it waits for a long stop that the owner has stated" on ForgetfulVoter {
  settle for 10s
  split { 1, 3 }, { 2 }
  run ChangeNeed(need: StopNeed(time: 200s)) at 1
  settle for 2s
  crash 3
  restart 3
  settle for 100ms
  split { 1 }, { 2, 3 }
  settle for 200s
  expect 1.running and not 2.granted
  settle for 60s
  expect 2.running
}

scenario "the member of a site with a hold exits without a handover, and renews the grant after its restart" on ForgetfulVoter {
  settle for 10s
  run ChangeNeed(need: unmanagedStop) at 1
  settle for 4s
  run ShutDown at 1
  expect emitted(MayExit) == [MayExit]
  crash 1
  restart 1
  expect 1.granted
  settle for 60s
  expect 1.granted and 1.confirmed and 3.held != None
}

scenario "a site that returns with nothing active ends its hold, even if it does not get the ticket" on ForgetfulVoter {
  settle for 10s
  run ChangeNeed(need: unmanagedStop) at 1
  settle for 4s
  split { 1 }, { 2, 3 }
  run ChangeNeed(need: quickStop) at 1
  settle for 60s
  expect not 1.running and 3.held != None and not 2.granted
  run ShutDown at 1
  heal
  settle for 20s
  expect 2.granted
}
