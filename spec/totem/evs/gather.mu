/// The Gather phase of `Evs`, and the events that start it: token loss, a join, and the detection of another ring. Nodes exchange
/// joins until all candidates have the same sets `proc` and `failed`. A node that does not agree in time is marked as failed.

use totem/evs/messages: Cause, Join, MergeDetect, GatherEntered

part of Evs {
  on tokenLost in Operational { enterGather(TokenLostInOperational) }

  on tokenLost in Gather {
    consensusExpired()
    enterGather(TokenLostInGather)
  }

  on tokenLost in Commit { enterGather(TokenLostInCommit) }

  on tokenLost in Recovery {
    restoreOldRing()
    enterGather(TokenLostInRecovery)
  }

  /// Restores the old ring's counters after an interrupted recovery. The node keeps the new ring id.
  routine restoreOldRing() {
    aru := oldAru
    high := oldHigh
    missed := {}
  }

  on mergeCheck in Operational {
    when isRep() else "only the representative announces the ring"
    send MergeDetect(ring: ring) to config.peers
  }

  ignore mergeCheck in Gather, Commit, Recovery because "only an installed ring looks for others"

  on MergeDetect(ring: theirs) from peer in Operational {
    when theirs != ring else "it announces this node's own ring"
    proc := proc + { peer }
    enterGather(MergeInOperational)
  }

  on MergeDetect(ring: theirs) from peer in Gather {
    when theirs != ring else "it announces this node's own ring"
    when peer not in proc else "the sender is already a candidate"
    proc := proc + { peer }
    enterGather(MergeInGather)
  }

  ignore MergeDetect in Commit, Recovery because "the ring being formed comes first"

  /// Every transition to Gather calls this routine. It keeps `proc` and `failed`, which are reset when a ring is installed.
  routine enterGather(cause: Cause) {
    become Gather
    proc := proc + { self }
    consensus := { self }
    cancel tokenLost
    cancel resend
    cancel holdToken
    cancel mergeCheck
    arm joinAgain
    arm consensusLost
    sendJoin()
    emit GatherEntered(cause)
  }

  /// Sends the join to the whole nodelist, including this node: a lone node reaches consensus by receiving its own join.
  routine sendJoin() {
    send Join(proc: proc, failed: failed, ringSeq: ring.seq, leaving: false) to config.peers
  }

  on joinAgain in Gather {
    sendJoin()
    arm joinAgain
  }

  ignore joinAgain in Commit, Recovery, Operational because "it is cancelled on the way out of Gather"

  on consensusLost in Gather { consensusExpired() }

  ignore consensusLost in Commit, Recovery, Operational because "it is cancelled on the way out of Gather"

  /// Marks the nodes that did not agree in time as failed. If all agreed, the representative's commit token has not arrived.
  routine consensusExpired() {
    if candidates() subset consensus {
      consensus := { self }
      arm tokenLost
    } else {
      failed := failed + (proc - consensus)
      enterGather(ConsensusTimeout)
    }
  }

  on Join(proc: theirs, failed: accused, ringSeq, leaving) from peer in Operational {
    highestRingSeq := max(highestRingSeq, ringSeq)
    when self not in accused else "the join lists this node as failed"
    when peer not in members or ringSeq >= ring.seq else "the join is older than this node's ring"
    processJoin(peer, theirs, accused, ringSeq, leaving)
    if phase == Operational { enterGather(JoinInOperational) }
  }

  on Join(proc: theirs, failed: accused, ringSeq, leaving) from peer in Gather {
    highestRingSeq := max(highestRingSeq, ringSeq)
    processJoin(peer, theirs, accused, ringSeq, leaving)
  }

  on Join(proc: theirs, failed: accused, ringSeq, leaving) from peer in Commit {
    highestRingSeq := max(highestRingSeq, ringSeq)
    when peer in joining and ringSeq >= ring.seq else "the join is stale or its sender is not in the ring being formed"
    processJoin(peer, theirs, accused, ringSeq, leaving)
    enterGather(JoinInCommit)
  }

  on Join(proc: theirs, failed: accused, ringSeq, leaving) from peer in Recovery {
    highestRingSeq := max(highestRingSeq, ringSeq)
    when peer in joining and ringSeq >= ring.seq else "the join is stale or its sender is not in the ring being formed"
    // This comes first: if the join leads to Commit, the node's entry must describe the old ring, not the interrupted one.
    restoreOldRing()
    // The sender has installed the ring, and has since heard from a node that was left out. An accusation would repeat the old split.
    if theirs - accused meets failed and not config.answersStaleJoins {
      proc := toSet(joining)
      failed := {}
    }
    processJoin(peer, theirs, accused, ringSeq, leaving)
    enterGather(JoinInRecovery)
  }

  /// Records that the sender agrees, or merges its sets into this node's, or ignores the join. The routine may enter Commit, but a
  /// caller in Commit or Recovery enters Gather afterwards regardless.
  routine processJoin(peer: Node, theirs: set<Node>, accused: set<Node>, ringSeq: int, leaving: bool) {
    if theirs == proc and accused == failed {
      if not leaving { consensus := consensus + { peer } }
      when candidates() subset consensus else "others have yet to agree"
      if failedToReceive {
        // A node that failed to receive forms a ring of its own, and merges later.
        proc := { self }
        failed := {}
        startCommit()
      } else {
        when candidates() != {} else "no candidate is left"
        when self == min(candidates()) else "the lowest candidate starts the ring"
        startCommit()
      }
    } else {
      when not (theirs subset proc and accused subset failed) else "the join adds nothing to this node's sets"
      when peer not in failed else "it has failed"
      // A join that lists this node as failed but predates its ring is stale. Marking the sender as failed would repeat the old split.
      let isCurrent = self not in accused or ringSeq >= ring.seq
      when isCurrent or config.answersStaleJoins else "the join lists this node as failed but predates its ring"
      let more = if self in accused then { peer } else if peer in members then accused else {}
      // An answer to a join without news would be answered in turn, and the consensus timeout would never expire.
      let tells = not (theirs subset proc and more subset failed)
      when tells or config.answersStaleJoins else "whom it accuses is no news, as it was not of our ring"
      proc := proc + theirs
      failed := failed + more
      enterGather(MergeDuringJoin)
    }
  }
}
