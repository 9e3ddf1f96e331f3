/// The exact outputs of votequorum for the requests of a quorum device.

use totem/types: Deliver, Regular
use votequorum/messages: Settings, GetInfo, SetDeviceVotes, Reload, RegisterDevice, UnregisterDevice, RenameDevice,
  PollDevice, SetMasterWins
use votequorum/models/bench: Collect, Echo, FormRing, ringNumber, nodeInfo, deviceInfo, deviceWith, FirstOfThree

scenario "a device is registered when its name is delivered" on FirstOfThree with {
  Votequorum { device: deviceWith(None) }
} {
  run RegisterDevice("") at 1
  run RegisterDevice("q") at 1
  run RegisterDevice("q") at 1
  run Collect at 1
  expect 1.outputs
    == [Answers(Register, InvalidParameter), Casts(DeviceRegistration("q", true)), Answers(Register, TryAgain)]
  run Echo at 1
  run Collect at 1
  expect 1.outputs
    == [Casts(deviceInfo(2)), Casts(nodeInfo(1, 1, 5, { First, DeviceRegistered })), Answers(Register, Ok)]
  run RegisterDevice("q") at 1
  run RegisterDevice("r") at 1
  run Collect at 1
  expect 1.outputs == [Answers(Register, Ok), Answers(Register, Exists)]
  run FormRing(1, { 1 }, 5) at 1
  expect drop(1.outputs, 2)
    == [
      Casts(deviceInfo(2)),
      Casts(DeviceRegistration("q", true)),
      ListsNodes({ 1 }),
      Decides(false, 1, 3, 5),
      Shows(1, false)
    ]
}

scenario "the first name wins, until no member has the device" on FirstOfThree {
  run FormRing(1, { 1, 2 }, 3) at 1
  run RegisterDevice("q") at 1
  run Deliver(DeviceRegistration("", true), from: 2) at 1
  run Deliver(DeviceRegistration("r", true), from: 2) at 1
  run Echo at 1
  run Collect at 1
  expect 1.outputs == [Casts(DeviceRegistration("q", true)), Answers(Register, Exists)]
  run Deliver(nodeInfo(2, 1, 3, { DeviceRegistered }), from: 2) at 1
  run Deliver(DeviceRegistration("r", false), from: 2) at 1
  expect 1.deviceName == Some("r")
  run Deliver(nodeInfo(2, 1, 3, {}), from: 2) at 1
  run Deliver(DeviceRegistration("r", false), from: 2) at 1
  expect 1.deviceName == None
}

scenario "requests need a registered device, its name and the current ring" on FirstOfThree {
  run UnregisterDevice("q") at 1
  run RenameDevice("q", "r") at 1
  run PollDevice("q", true, ringNumber(9)) at 1
  run SetMasterWins("q", true) at 1
  run Collect at 1
  expect 1.outputs
    == [
      Answers(Unregister, NotExist),
      Answers(Rename, NotExist),
      Answers(Poll, NotExist),
      Answers(AllowMasterWins, NotExist)
    ]
  run RegisterDevice("q") at 1
  run FormRing(1, { 1 }, 3) at 1
  run UnregisterDevice("r") at 1
  run RenameDevice("r", "s") at 1
  run RenameDevice("q", "") at 1
  run Collect at 1
  expect 1.outputs
    == [Answers(Unregister, InvalidParameter), Answers(Rename, InvalidParameter), Answers(Rename, InvalidParameter)]
  run PollDevice("r", true, ringNumber(1)) at 1
  run PollDevice("q", true, ringNumber(9)) at 1
  run Collect at 1
  expect 1.outputs == [Answers(Poll, InvalidParameter), Answers(Poll, WrongRing)]
}

scenario "a renamed device answers to its new name" on FirstOfThree {
  run RegisterDevice("q") at 1
  run FormRing(1, { 1, 2 }, 3) at 1
  run RenameDevice("q", "r") at 1
  run Echo at 1
  run Deliver(DeviceRename("q", "s"), from: 2) at 1
  run Deliver(DeviceRename("r", ""), from: 2) at 1
  run SetMasterWins("r", false) at 1
  run Collect at 1
  expect 1.outputs == [Answers(Rename, Ok), Casts(DeviceRename("q", "r")), Answers(AllowMasterWins, Ok)]
}

scenario "a vote lasts until the timeout after the last poll" on FirstOfThree with {
  Votequorum { device: deviceWith(None) }
} {
  run RegisterDevice("q") at 1
  run Echo at 1
  run FormRing(1, { 1 }, 5) at 1
  run PollDevice("q", true, ringNumber(1)) at 1
  run Collect at 1
  expect 1.outputs
    == [Answers(Poll, Ok), Casts(nodeInfo(1, 1, 5, { First, DeviceRegistered, DeviceAlive, DeviceCastsVote }))]
  run Echo at 1
  settle for 1s
  run PollDevice("q", true, ringNumber(1)) at 1
  settle for 1999ms
  run GetInfo(None) at 1
  run Collect at 1
  expect 1.outputs == [Decides(true, 3, 3, 5), Shows(1, true), Answers(Poll, Ok), Describes(1, Member, 1, 3)]
  settle for 2ms
  run Echo at 1
  run Collect at 1
  expect 1.outputs
    == [Casts(nodeInfo(1, 1, 5, { First, Quorate, DeviceRegistered })), Decides(false, 1, 3, 5), Shows(1, false)]
}

scenario "a ring waits 30 seconds for a device that has no settings" on FirstOfThree {
  run RegisterDevice("q") at 1
  run Echo at 1
  run PollDevice("q", false, ringNumber(0)) at 1
  run FormRing(1, { 1, 2 }, 3) at 1
  settle for 29s
  run Collect at 1
  expect 1.outputs == []
  settle for 2s
  run Collect at 1
  expect 1.outputs == [Casts(nodeInfo(1, 1, 3, { Quorate, DeviceRegistered })), Decides(true, 2, 2, 3), Shows(1, true)]
}

scenario "a poll or an unregistration releases the synchronisation" on FirstOfThree with {
  Votequorum { speaking: Synchronised }
} {
  run RegisterDevice("q") at 1
  run Echo at 1
  run PollDevice("q", false, ringNumber(0)) at 1
  run Collect at 1
  run Regular(ringNumber(1), { 1, 2 }) at 1
  run PollDevice("q", false, ringNumber(1)) at 1
  run PollDevice("q", false, ringNumber(1)) at 1
  run Collect at 1
  expect 1.outputs == [Shows(0, false), HoldsSync(5), Answers(Poll, Ok), ReleasesSync(5), Answers(Poll, Ok)]
  run Regular(ringNumber(2), { 1, 2 }) at 1
  run Collect at 1
  run UnregisterDevice("q") at 1
  settle for 31s
  run Collect at 1
  expect 1.outputs
    == [Answers(Unregister, Ok), Casts(nodeInfo(1, 1, 3, {})), Casts(DeviceRegistration("q", false)), ReleasesSync(5)]
}

scenario "master_wins needs a member with both the option and the vote" on FirstOfThree with {
  Votequorum { device: deviceWith(None) }
} {
  run RegisterDevice("q") at 1
  run Echo at 1
  run FormRing(1, { 1, 2 }, 5) at 1
  run Deliver(nodeInfo(2, 1, 5, { DeviceMasterWins, DeviceCastsVote }), from: 2) at 1
  run SetMasterWins("q", true) at 1
  run Collect at 1
  expect 1.outputs == [Answers(AllowMasterWins, Ok), Casts(nodeInfo(1, 1, 5, { DeviceRegistered, DeviceMasterWins }))]
  run Echo at 1
  run Deliver(nodeInfo(2, 1, 5, { DeviceCastsVote }), from: 2) at 1
  run Collect at 1
  expect 1.outputs == [Decides(true, 2, 3, 5), Shows(1, true), Decides(false, 2, 3, 5), Shows(1, false)]
}

scenario "an operator sets the votes of the device" on FirstOfThree {
  run FormRing(1, { 1, 2 }, 3) at 1
  run SetDeviceVotes(-1) at 1
  expect 1.deviceVotes == 0
  run SetDeviceVotes(1) at 1
  run Collect at 1
  expect 1.outputs
    == [Answers(SetVotes, InvalidParameter), Answers(SetVotes, Ok), Casts(Reconfigure(None, NodeVotes(1)))]
  expect 1.deviceVotes == 1
  run FormRing(2, { 1, 2 }, 3) at 1
  expect 1.outputs[2] == Casts(deviceInfo(1))
  run Deliver(Reconfigure(None, NodeVotes(2)), from: 2) at 1
  run Collect at 1
  expect 1.outputs == [Expects(4), Decides(false, 2, 3, 4), Shows(2, false)]
}

scenario "the votes of the device fall only to those of a quorate member" on FirstOfThree {
  run FormRing(1, { 1, 2 }, 3) at 1
  run Deliver(deviceInfo(9), from: 3) at 1
  run Deliver(deviceInfo(2), from: 2) at 1
  run Deliver(deviceInfo(1), from: 2) at 1
  run Collect at 1
  expect 1.outputs == [Expects(4), Decides(false, 2, 3, 4), Shows(1, false)]
  expect 1.deviceVotes == 2
  run Deliver(nodeInfo(2, 1, 4, { Quorate }), from: 2) at 1
  run Deliver(deviceInfo(1), from: 2) at 1
  expect 1.deviceVotes == 1
}

scenario "a reload with two_node disables a device that is not registered" on FirstOfThree {
  run Reload(Settings({ 1: 1, 2: 1 }, None, true, deviceWith(None)), true) at 1
  run Collect at 1
  run RegisterDevice("q") at 1
  run PollDevice("q", true, ringNumber(9)) at 1
  run Collect at 1
  expect 1.outputs == [Answers(Register, Access), Answers(Poll, Access)]
  expect 1.pair
}

scenario "a registered device overrides two_node, but needs valid votes" on FirstOfThree {
  run RegisterDevice("q") at 1
  run Echo at 1
  run Collect at 1
  run Reload(Settings({ 1: 1, 2: 1 }, None, true, deviceWith(None)), true) at 1
  run Collect at 1
  expect 1.outputs
    == [Answers(ReadConfig, Ok), Casts(nodeInfo(1, 1, 3, { First, DeviceRegistered })), Casts(deviceInfo(1))]
  expect 1.operable and not 1.pair
  run Reload(Settings({ 1: 2, 2: 1 }, None, false, deviceWith(None)), true) at 1
  expect not 1.operable and 1.mine.expected == 3
  run Reload(Settings({}, Some(3), false, deviceWith(Some(1))), true) at 1
  expect 1.operable
  run Reload(Settings({}, Some(2), false, deviceWith(Some(1))), true) at 1
  expect not 1.operable
  run Reload(Settings({ 1: 1 }, None, false, deviceWith(None)), true) at 1
  expect 1.operable and 1.deviceVotes == 0
}

scenario "unchanged votes of the device do not make a poll count before it is delivered" on FirstOfThree with {
  Votequorum { device: deviceWith(None) }
} {
  run RegisterDevice("q") at 1
  run Echo at 1
  run FormRing(1, { 1, 2 }, 5) at 1
  run PollDevice("q", true, ringNumber(1)) at 1
  run Collect at 1
  run Deliver(deviceInfo(2), from: 2) at 1
  run Collect at 1
  expect 1.outputs == []
  run Echo at 1
  run Collect at 1
  expect 1.outputs == [Decides(true, 4, 3, 5), Shows(1, true)]
}
