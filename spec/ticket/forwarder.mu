/// Takes an operator's revoke or release to the owner, and asks until it has completed.

use ticket/ticket: Command, Delegate, Forward, Forwarded, Answered, Declined, HandedOver, RevokeCompleted

type Errand = { owners: set<Node>, term: int, silences: int }

machine Forwarder {
  config {
    timeout: duration = 5s
    /// boothd never answers.
    retries: int = 10
    /// How often an owner that has accepted the command is asked whether it has completed.
    follow: duration = 500ms
  }
  state {
    errands: map<Command, Errand> = {}
  }
  timer poll(command: Command) = config.timeout

  on Delegate(command, owners, term) {
    ask(command, Errand(owners: owners, term: term, silences: 0))
  }
  routine ask(command: Command, errand: Errand) {
    errands[command] := errand
    send Forward(command, term: errand.term) to errand.owners
    arm poll(command)
  }

  on poll(command) {
    let errand = errands[command]
    if errand.silences <= config.retries - 1 {
      ask(command, errand with { silences: errand.silences + 1 })
    } else {
      finish(command)
      emit Answered(result: Redirect(min(errand.owners)))
    }
  }

  on Forwarded(command, progress) from peer {
    when command in keys(errands) and peer in errands[command].owners else "nobody waits for it"
    match progress {
      Accepted => {
        errands[command].silences := -1
        arm poll(command) for min(config.timeout, config.follow)
      }
      NotOwner where errands[command].owners != { peer } => errands[command].owners :=
        errands[command].owners - { peer }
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
        if command == ToRevoke { emit RevokeCompleted } else { emit HandedOver }
      }
    }
  }

  routine finish(command: Command) {
    errands := errands - { command }
    cancel poll(command)
  }
}
