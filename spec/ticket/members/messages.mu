/// The messages with which members exchange their statements.

use ticket/members/lists: Statement

/// A value that its sender has never used before: its incarnation, and how many sessions with the receiver it has begun.
type Challenge = { incarnation: int, count: int }

/// Asks for a statement. boothd reads this as `AskStatus`, and is sent no statement.
message AskStatement
/// `echo` is the receiver's latest challenge, which proves that this was sent after that. With `asks`, the receiver answers.
message MemberStatement(statement: Statement, challenge: Challenge, echo: Challenge?, asks: bool)
/// Answers `AskStatement` from outside the list: the sender belongs to a registry that does not list the receiver.
message Unlisted
