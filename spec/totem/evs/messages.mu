/// The messages of the Totem single-ring protocol, and the types and signals that the parts of `Evs` share. See `totem/evs`.
