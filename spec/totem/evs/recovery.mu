/// The Recovery phase of `Evs`: its start, and the installation of the new ring at its end. In between, the token handler in
/// `totem/evs` retransmits the old rings' messages, and `countRotation` detects when all members have them.
