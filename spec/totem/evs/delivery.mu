/// The part of `Evs` that stores received multicasts, delivers them in order, and queues outgoing ones for the token.
