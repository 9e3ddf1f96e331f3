/// The types, messages and signals that the controller shares with the other machines of a node, and with the runtime.
///
/// `ControllerMessage` lists the multicasts between members. The signals from `RunAgent` to `TicketStopped` go to and from the runtime.
/// Those from `FirstCib` onwards connect the machines of one node. `cluster/controller` describes a normal run.

