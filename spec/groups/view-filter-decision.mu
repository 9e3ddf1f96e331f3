/// The part of `ViewFilter` that computes the outcome of an exchange. The outcome depends only on messages delivered in the ring's
/// total order, so all members reach the same one.
