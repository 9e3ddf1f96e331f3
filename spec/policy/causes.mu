/// Why an action is needed or impossible, and why a node is fenced.

type Cause =
  // by an order with another action, which is …
  | ByRequired(action: int)
  | ByUnrunnable(action: int)
  | ByUnmigratable(action: int)
  | ByColocation(resource: int)
  | NoQuorum
  | QuorumFrozen
  | Redefined
  | NoNode
  | MultiplyActive
  // of fencing
  | Unclean
  | GuestUnclean
  | Inquorate
  | Requested
  | NeverSeen
  | Rejected
  | Departed
  | ControllerDown
  | JoinTimedOut
  | UnknownState
  | TicketLost
  | Unstoppable
  | FailedThere(resource: int)
  // `revocable`: not if its connection can be made from elsewhere
  | ActiveThere(resource: int, revocable: bool)
  | ConnectionFailed
  | CutOff
  | CutOffActive
  | CutOffUnprobed
  // of unfencing
  | NeededFor(action: int)
  | DeviceChanged(reload: bool)
