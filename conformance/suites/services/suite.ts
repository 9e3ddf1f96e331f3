import type { SuiteResult } from '../suite.ts'
import { labSuite } from './lab-suite.ts'
import { agentCalls, comparedCalls } from './scenarios/agent-calls.ts'
import { agents } from './scenarios/agents.ts'
import { changes } from './scenarios/changes.ts'
import { fencing } from './scenarios/fencing.ts'
import { maintenance } from './scenarios/maintenance.ts'
import { ticketByHand } from './scenarios/tickets.ts'
import { time } from './scenarios/time.ts'

const scenarios = [...maintenance, ...changes, ...fencing, ...agents, ...time, ticketByHand]
const defaultScenarios =
  'agent_calls,pair_forgets/2,unseen_node/3,state_deleted/3,fence_from_one/3,fence_miswired/2,cloned_ext4/3,sole_candidate/2,failure_timeout/2'

/** Real services under Debian's agents, on Muster and on Pacemaker, checked by an observer outside the cluster. */
export function services(): Promise<SuiteResult> {
  const compared = [comparedCalls(agentCalls)]
  return labSuite({
    suite: 'services',
    scenarios,
    compared,
    defaultScenarios,
    nightlyStacks: 'muster,pacemaker',
    labs: 8,
  })
}
