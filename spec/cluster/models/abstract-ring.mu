/// The abstract ring of the controller's models. One additional node, `Room`, provides membership and total order as extended virtual
/// synchrony does, and holds the power switches. `RoomPort` connects each member to it, and simulates the fence devices.
/// `cluster/models/ring-refinement` compares it with Totem.

