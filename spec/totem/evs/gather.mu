/// The Gather phase of `Evs`, and the events that start it: token loss, a join, and the detection of another ring. Nodes exchange
/// joins until all candidates have the same sets `proc` and `failed`. A node that does not agree in time is marked as failed.
