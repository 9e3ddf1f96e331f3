/// The Commit phase of `Evs`. The commit token travels twice around the agreed members. The first rotation collects the state of each
/// member's old ring, and the second distributes it and starts Recovery.
