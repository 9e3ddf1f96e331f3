/// Delivers an operator's revoke or release to the owner of the ticket, and the end of a hold to all other members.
///
/// In a normal run, `Delegate` makes this machine send `Forward`. The owner answers each copy with `Forwarded`: `Accepted` while its
/// resources stop, and then `Completed`. If no answer comes, the operator is redirected to the owner. `RegistryRevokes` and
/// `RegistryReleases` check that a forwarded command completes (`relinquished`).

use ticket/messages: Command, Delegate, Forward, Forwarded, Answered, Declined, HandedOver, HoldEnded, RevokeCompleted

/// A command that has not completed. `owners` are the sites that may own the ticket, and `timeouts` counts the unanswered requests.
type PendingCommand as "Errand" = { owners: set<Node>, term: int, timeouts as "silences": int }

machine Forwarder {
  config {
    timeout: duration = 5s
    /// The number of retransmissions. A boothd never answers.
    retries: int = 10
    /// How often an owner that has accepted the command is asked whether it has completed.
    follow: duration = 500ms
  }
  state {
    outstanding as "errands": map<Command, PendingCommand> = {}
  }
  timer poll(command: Command) = config.timeout

  on Delegate(command, owners, term) {
    sendForward(command, PendingCommand(owners: owners, term: term, timeouts: 0))
  }
  routine sendForward(command: Command, pending: PendingCommand) {
    outstanding[command] := pending
    send Forward(command, term: pending.term) to pending.owners
    arm poll(command)
  }

  on poll(command) {
    let pending = outstanding[command]
    if pending.timeouts <= config.retries - 1 {
      sendForward(command, pending with { timeouts: pending.timeouts + 1 })
    } else {
      finish(command)
      emit Answered(result: Redirect(min(pending.owners)))
    }
  }

  on Forwarded(command, progress) from peer {
    when command in keys(outstanding) and peer in outstanding[command].owners else "no such command is outstanding"
    let rest = outstanding[command].owners - { peer }
    match progress {
      Accepted => {
        // The next poll is not a retransmission, so it brings the count to 0.
        outstanding[command].timeouts := -1
        arm poll(command) for min(config.timeout, config.follow)
      }
      _ where (progress == NotOwner or command == ToEndHold) and rest != {} => outstanding[command].owners := rest
      NotOwner => {
        finish(command)
        emit Answered(result: Redirect(peer))
      }
      Unwanted => {
        finish(command)
        emit Declined(obstacle: NoTaker)
      }
      Completed => {
        finish(command)
        match command {
          ToRevoke => emit RevokeCompleted
          ToRelease => emit HandedOver
          ToEndHold => emit HoldEnded
        }
      }
    }
  }

  routine finish(command: Command) {
    outstanding := outstanding - { command }
    cancel poll(command)
  }
}
