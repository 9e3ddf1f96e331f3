/// The reasons that the scheduler reports for a required or unrunnable action, and for fencing a node. They correspond to the
/// "due to" and "because" texts in the transition summary of crm_simulate.

type Cause =
  // reasons for resource actions; the first three name the other action of an ordering
  | ByRequired(action: int)
  | ByUnrunnable(action: int)
  | ByUnmigratable(action: int)
  | ByColocation(resource: int)
  | NoQuorum
  | QuorumFrozen
  | DefinitionChanged as "Redefined"
  | NoNode
  | MultiplyActive
  // reasons for fencing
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
  // `revocable`: fencing is not needed if the node's connection can be recovered elsewhere
  | ActiveThere(resource: int, revocable: bool)
  | ConnectionFailed
  // the connection to a remote node is unrecoverable; the next two add that resources there are active, or in an unknown state
  | ConnectionUnrecoverable as "CutOff"
  | UnrecoverableWhileActive as "CutOffActive"
  | UnrecoverableWhileUnprobed as "CutOffUnprobed"
  // reasons for unfencing
  | NeededFor(action: int)
  | DeviceChanged(reload: bool)
