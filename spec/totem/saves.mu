/// A ring node saves its durable state in the background, so a crash may lose the latest changes. A machine whose effect depends on a
/// save waits for it with these signals. All machines are saved together, and in order.
///
/// A daemon and `muster run` answer them. In a model, a machine of the stack has to: `PromptSaves`, unless the model is about disks.

/// Asks the runtime for a `SaveEnded` once the present durable state of the machine `owner` is on disk.
signal AwaitSave(owner: text, number: int)
/// The answers for one owner come in order. `stored` is false if the disk is full, failing or hung. A request must then not be
/// acknowledged. All else continues, and a restart from that disk is like one from an old backup.
signal SaveEnded(owner: text, number: int, stored: bool)

/// For models: a disk that has saved each step before its effects.
machine PromptSaves {
  on AwaitSave(owner, number) { emit SaveEnded(owner, number, stored: true) }
}
