/// The lease of `cluster/watchdog`, and the quorum options and devices with which its guarantee holds.

/// The lease covers the loss of a node, with two seconds for the heartbeats before and after.
fn leaseFor(token: duration, consensus: duration): duration = token + consensus + 2s

/// The settings of corosync.conf that affect quorum. `votes` holds the distinct values of `quorum_votes`.
type QuorumOptions = {
  twoNode: bool,
  autoTieBreaker: bool,
  lastManStanding: bool,
  allowDownscale: bool,
  hasDevice: bool,
  votes: set<int>
}

/// Names a configured option that can give quorum to half of the nodes or fewer. Their watchdogs would then reset them.
fn minorityOptionOf(options: QuorumOptions): text? =
  if options.twoNode then Some("two_node")
  else if options.autoTieBreaker then Some("auto_tie_breaker")
  else if options.lastManStanding then Some("last_man_standing")
  else if options.allowDownscale then Some("allow_downscale")
  else if options.hasDevice then Some("a quorum device")
  else if size(options.votes) > 1 then Some("unequal quorum_votes")
  else None

/// A device as its driver describes it. `seconds` is its timeout, if that is a whole number.
type DeviceTraits = { running: bool, nowayout: bool, magicClose: bool, seconds: int? }

type DeviceDefect =
  // Opening it would feed it, while the other nodes may be relying on the reset.
  | AlreadyRunning
  // It cannot be stopped for maintenance or a shutdown.
  | Unstoppable
  // The death of the daemon would stop it.
  | NoMagicClose
  | TimeoutTooShort

/// The minimum timeout, given that the device is fed once a second.
const minTimeoutSeconds: int = 3

/// The reason why a device is unfit for fencing.
fn defectOf(device: DeviceTraits): DeviceDefect? =
  if device.running then Some(AlreadyRunning)
  else if device.nowayout then Some(Unstoppable)
  else if not device.magicClose then Some(NoMagicClose)
  else if device.seconds ?? 0 < minTimeoutSeconds then Some(TimeoutTooShort)
  else None
