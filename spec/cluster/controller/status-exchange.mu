/// The controller's exchange of status on a new ring, which replaces Pacemaker's join protocol.
///
/// A membership change suspends the controller. Once the configuration is synchronised, each member multicasts a `StateReport`. When
/// the last report is delivered, every member builds the same status section from the reports, and begins to act.

