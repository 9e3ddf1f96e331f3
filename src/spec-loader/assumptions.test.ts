import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { loadSpecs, modelsOf } from './load.ts'

const { program } = await loadSpecs()
if (!program) throw new Error('the specs have errors: muster check says which')
const models = modelsOf(program)
const mutants = new Map([...program.modules.values()].flatMap(one => one.mutants).map(one => [one.name, one]))

/**
 * The assumptions of src/docs/guarantees.md, and the conditions that the nodes enforce. `guarantees` has the numbers of the guarantees
 * that need the assumption, or "lease" for the ticket's lease. An assumption is enforced if a node refuses what would break it, detected
 * if the status, the recheck or a command reports a violation, and otherwise left to the operator. `evidence` has the models and mutants
 * that fail without it.
 */
type Row = readonly [assumption: string, guarantees: string, keeper: string, evidence: readonly string[]]

const rows: readonly Row[] = [
  ['`startup-fencing` is on.', '1', 'Operator', ['WithoutStartupFencing']],
  ['The resource requires fencing.', '1', 'Operator', ['RequiresOnlyQuorum']],
  ['The resource is probed wherever it may be active.', '1', 'Operator', ['WithoutProbes']],
  ['No failed stop or demotion is ignored.', '1', 'Operator', ['FailedStopIgnored']],
  ['Only the cluster starts and promotes the resource.', '1', 'Operator', ['StartedBehindCluster']],
  ['Agents and confirmations of a role report the truth.', 'all', 'Operator', ['StopWithoutEffect', 'GateMisinformed']],
  ['An instance that no probe can find stays on record.', '1', 'Operator', ['mutant TrustsEmptyFolder']],
  ['A node knows the parameters with which its resources run.', '5', 'Operator', ['mutant ParametersUnknown']],
  ['Fencing is enabled.', 'all', 'Detected', ['ClusterUnfenced']],
  ['A fence device that succeeds has acted on its target.', 'all', 'Operator', ['MiswiredDevice']],
  ['You confirm a fencing, or unfence a node, only when that is safe.', 'all', 'Operator', ['FalseConfirmation']],
  ['A device that only isolates its target declares that.', '1, 3', 'Operator', ['mutant ReopensFabric']],
  // This model has the same effect.
  [
    'An isolated node of a split pair is reset if the cluster would not stop its resources.',
    '1, 3',
    'Operator',
    ['StartedBehindCluster'],
  ],
  ['A call of `on` has no effect after its timeout.', '1, 3', 'Operator', ['SwitchOnAfterTimeout']],
  ['A machine that no reinstalled node lists is off.', '1, 3', 'Operator', ['UnlistedMachineRuns']],
  ['Some member can fence each lost node.', '4', 'Detected', ['NoWorkingDevice']],
  ['After the faults there is quorum.', '4', 'Detected', ['NoQuorumLeft']],
  [
    'A watchdog resets its machine within its timeout.',
    '1, 3',
    'Operator',
    ['WatchdogSlowDevice', 'WatchdogStopsOnClose'],
  ],
  ['Clocks and watchdogs drift by at most a twelfth.', '1, 3', 'Operator', ['WatchdogDrifting']],
  ['You stop sbd only on a member of a majority.', '1, 3', 'Operator', ['SbdStoppedUnheard']],
  ['One of the disks that have acknowledged a change survives.', '2', 'Operator', ['LastDiskLost']],
  ["Where two partitions can have quorum, fencing stops the other's daemon.", '2', 'Detected', ['UnfencedChanges']],
  ['No state folder is replaced by an older copy.', '1, 2, 3, 5', 'Operator', ['OlderFolderRestored']],
  [
    'With fabric fencing or sbd, no machine is reset while its disk is failing.',
    '1, 3',
    'Detected',
    ['mutant ForgetsCallsAtRestart'],
  ],
  ['The records in memory outlast the daemon.', '1', 'Operator', ['mutant ForgetsRemembered']],
  ['A site stops or fences its resources within its stop time.', 'lease', 'Operator', ['SitesSlowStop']],
  ['A Pacemaker site is not cut off directly after a change.', 'lease', 'Operator', ['mutant ConsentsAtOnce']],
  ['Each of their hosts runs a cluster daemon, or is fenced by one.', 'lease', 'Operator', ['SitesOrphaned']],
  ['Beside boothd, no update is lost.', 'lease', 'Operator', ['TicketLostUpdate']],
  ["A member's state folder is current or empty.", 'lease', 'Operator', ['SitesForgetful']],
  ["Each booth.conf lists a site that has the registry's current state.", 'lease', 'Operator', ['MembersFoundedTwice']],
  [
    'You force a grant or the members only if the absent sites run nothing.',
    'lease',
    'Operator',
    ['MembersForcedWrongly', 'HoldConfirmedWrongly'],
  ],
  [
    'A ring that fences a target knows of each call of `on` for it.',
    '1, 3',
    'Enforced if quorums intersect',
    ['mutant ForgetsCallsAtRestart'],
  ],
  ['No other program feeds the watchdog.', '1, 3', 'Enforced', ['WatchdogFedByAnother']],
  ['With watchdog fencing, quorum is a plain majority.', '1, 3', 'Enforced', ['mutant TrustsAnyQuorum']],
  [
    'The target runs sbd, on the disks of the device.',
    '1, 3',
    'Enforced',
    ['SbdNotRunning', 'mutant WritesToOtherDisk'],
  ],
  ["`msgwait` covers the target's watchdog and I/O timeouts.", '1, 3', 'Enforced', ['SbdShortMsgwait']],
  ['The addition of a node or satellite is on the disks of a quorum.', '1', 'Enforced', ['AdditionNotStored']],
  ['Slow plans delay the stops for a lost ticket only briefly.', 'lease', 'Enforced', ['mutant StallGoesUnnoticed']],
  ["The cluster ends a grant when the member's lease ends.", 'lease', 'Enforced', ['SitesLateWrite']],
  [
    'Clocks drift by at most a twelfth, and a paused machine does no harm.',
    'lease',
    'Enforced only for starts',
    ['TicketRegistryLoose'],
  ],
  ['Only one partition of a site runs its floating member.', 'lease', 'Enforced', ['SiteSplitsUnfenced']],
  ['A late message ends no later promise.', 'lease', 'Enforced', ['mutant PromiseFromLoweredTerm']],
  ['All members count the same votes.', 'lease', 'Enforced', ['SitesOtherMembers', 'mutant CountsByFile']],
  ["A promise covers the owner's lease and stop time.", 'lease', 'Enforced', ['mutant WaitsForTheFileOnly']],
  ['A site whose resources are unmanaged holds the ticket.', 'lease', 'Enforced', ['CutInMaintenance']],
  ['Messages between members are not forged.', 'lease', 'Enforced', ['TicketForged']],
]

test.each(rows)('the assumption "%s" names its keeper, and what fails without it', (_, __, keeper, evidence) => {
  expect(keeper).toMatch(/^(Enforced|Detected|Operator)\b/)
  expect(evidence).not.toEqual([])
  for (const entry of evidence) {
    const name = entry.replace(/^mutant /, '')
    const failing = name === entry ? models.get(name)?.expect.violated : mutants.get(name)?.caught
    expect(failing ?? [], name).not.toEqual([])
  }
})

test('the table names every model that was written for it', () => {
  const text = readFileSync(new URL('../../spec/cluster/models/assumptions.mu', import.meta.url), 'utf8')
  const names = [...text.matchAll(/^model (\w+)/gm)].map(([, name = '']) => name)
  expect(names.filter(name => !rows.some(row => row[3].includes(name)))).toEqual(['AssumptionsMet'])
})
