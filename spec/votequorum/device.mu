/// The part of `Votequorum` that serves a quorum device (corosync-qdevice): registration, polls, master_wins and the poll timeout.
/// `synchronised()` means that the node runs with `Sync`, where votequorum is service 5. `operable` means that the options allow a device.

use totem/types: Multicast
use totem/sync: Hold, Release
use votequorum/messages: Answer, Answered, RegisterDevice, UnregisterDevice, RenameDevice, PollDevice, SetMasterWins,
  deviceFlags

part of Votequorum {
  /// Delays the activation of the ring until the device has polled on it or timed out.
  routine awaitDevice() {
    awaited := true
    expectPoll(
      match settings.device {
        None => 30s
        Some(d) => d.syncTimeout
      }
    )
    if synchronised() { emit Hold(service: 5) }
  }

  routine endDeviceWait() {
    when awaited else "nothing waits for the device"
    awaited := false
    if synchronised() { emit Release(service: 5) }
    activateWhenComplete()
  }

  fn refusal(name: text): Answer =
    if not operable then Access
    else if not registered() then NotExist
    else if deviceName != Some(name) then InvalidParameter
    else Ok

  /// All nodes share one device name: the first that is registered.
  on RegisterDevice(name) {
    let answer =
      if not operable then Access
      else if name == "" then InvalidParameter
      else if registered() then if deviceName == Some(name) then Ok else Exists
      else if registering is Some(_) then TryAgain
      else Ok
    if answer is Ok and not registered() {
      registering := Some(name)
      emit Multicast(payload: DeviceRegistration(name: name, registers: true))
    } else {
      emit Answered(request: Register, answer: answer)
    }
  }

  routine receiveRegistration(peer: Node, name: text) {
    when name != "" else "the device has no name"
    when peer != self or registering is Some(_) else "this is the node's own repetition for a new ring"
    deviceName := Some(deviceName ?? name)
    when peer == self else "another node registered the device"
    registering := None
    if deviceName == Some(name) {
      setFlag(DeviceRegistered, true)
      sendDeviceInfo()
      sendNodeInfo()
      emit Answered(request: Register, answer: Ok)
    } else {
      emit Answered(request: Register, answer: Exists)
    }
  }

  on UnregisterDevice(name) {
    let answer = if not registered() then NotExist else if deviceName != Some(name) then InvalidParameter else Ok
    emit Answered(request: Unregister, answer: answer)
    when answer is Ok else "there is no such device"
    cancel poll
    known[self].flags := mine().flags - deviceFlags
    sendNodeInfo()
    emit Multicast(payload: DeviceRegistration(name: name, registers: false))
    endDeviceWait()
  }

  routine forgetName() {
    if no n, s in members(): DeviceRegistered in s.flags { deviceName := None }
  }

  on RenameDevice(old, new) {
    let answer =
      if not registered() then NotExist else if deviceName != Some(old) or new == "" then InvalidParameter else Ok
    emit Answered(request: Rename, answer: answer)
    when answer is Ok else "there is no such device"
    emit Multicast(payload: DeviceRename(old: old, new: new))
  }

  /// A poll counts only if it names the current ring, which shows that the device has seen this membership.
  on PollDevice(name, castsVote, ring: theirs) {
    let answer = if operable and registered() and theirs != ring then WrongRing else refusal(name)
    emit Answered(request: Poll, answer: answer)
    when answer is Ok else "the poll is refused"
    polledOn := Some(theirs)
    let old = mine().flags
    setFlag(DeviceAlive, true)
    setFlag(DeviceCastsVote, castsVote)
    if mine().flags != old { sendNodeInfo() }
    expectPoll(
      match settings.device {
        None => 10s
        Some(d) => d.timeout
      }
    )
    endDeviceWait()
  }

  routine expectPoll(within: duration) {
    if not config.steadyDevice { arm poll for within }
  }

  on SetMasterWins(name, allowed) {
    let answer = refusal(name)
    emit Answered(request: AllowMasterWins, answer: answer)
    when answer is Ok else "there is no such device"
    let old = mine().flags
    setFlag(DeviceMasterWins, allowed)
    if mine().flags != old { sendNodeInfo() }
    masterWins := allowed
  }

  /// The device did not poll in time, so its vote no longer counts.
  on poll {
    when DeviceAlive in mine().flags else "the device is not alive"
    known[self].flags := mine().flags - { DeviceAlive, DeviceCastsVote }
    sendNodeInfo()
    endDeviceWait()
  }
}
