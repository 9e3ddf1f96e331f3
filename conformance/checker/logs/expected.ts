/** The requirement of each property in `spec/totem/properties/logs.mu`, phrased for an operator. */
const expected: Readonly<Record<string, string>> = {
  speaksForItself: 'a ring sequence loaded with the nodeid of the node that wrote this log',
  ringSeqRises: 'a higher ring sequence than any this node logged before, also across restarts',
  operationalNamesRing: 'the new membership, right after entering OPERATIONAL',
  causeFitsPhase: "a reason for entering GATHER that is possible in the node's current state",
  missedLeaveIsTold: 'as failed: exactly the nodes that left this ring with no leave message received',
  lostInItsPhase: "a token loss in the node's current state",
  commitAfterGather: 'COMMIT entered from GATHER',
  recoveryAfterCommit: 'RECOVERY entered from COMMIT',
  operationalAfterRecovery: 'OPERATIONAL entered from RECOVERY',
  listedInRecovery: 'the commit token listed once, member by member, right after RECOVERY is entered',
  roomForNodes: 'no more nodes than corosync supports',
  ascending: 'members in ascending order',
  movedAreMembers: 'only members of the previous ring in the transitional membership',
  comesFromItsRing: "this node's last ring as its previous ring",
  ringIsNew: 'previous rings of lower sequence than the one being formed',
  oneCommitToken: 'the same previous ring for each member as other nodes logged for this ring',
  ofTheRing: 'this node among the members',
  syncEndsRecovery: 'services synchronised only when RECOVERY is over',
  asCommitted: 'the members listed in the commit token',
  transitionalAsCommitted:
    'a transitional membership of the nodes that, by the commit token, come from the previous ring',
  joinedAreMembers: 'only members in the joined list',
  joinedIsDifference: 'as joined: the members that are new or not in the transitional membership',
  leftIsDifference: 'as left: the previous members that are not in the transitional membership',
  formedAfterRecovery: 'a membership formed only when OPERATIONAL was entered',
  ringAsStored: 'the ring sequence that was stored on entering COMMIT',
  leftWereMembers: 'only members of the previous ring in the left list',
  membersAddUp: 'as new members: the previous members, minus the left list, plus the joined list',
  movedTogether: 'agreement between any two members on whether they come from the same ring',
  lowestIsRep: 'the lowest member as representative in the ring id',
  oneMembership: 'the members that other nodes logged for the same ring id',
  oneRingOfSequence: 'no member that is on another ring of the same sequence',
  comesAsCommitted: 'the previous ring that other nodes saw for this node in the commit token',
  failedHaveLeft: 'only nodes that left in this membership change',
  verdictTurns: 'a change of quorum state',
  verdictOfTheRing: 'the members of the last service synchronisation',
  oneVerdict: 'the same quorum state as on the other members of this ring',
  quorateHasVotes: 'no quorum: the members have fewer votes than the configuration requires',
  votesMakeQuorate: 'quorum: the members have the votes that the configuration requires',
}

export function expectedBy(property: string): string {
  return expected[property] ?? 'a line that is consistent with the spec'
}

/** The names of the properties that have an explanation. */
export const explained: readonly string[] = Object.keys(expected)
