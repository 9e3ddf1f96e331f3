// Written by `npm run gen` from spec/ticket/models/manual.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { maker, setOf } from '../../../src/core/value.ts'
import type { Partition } from '../../ticket/candidacy.ts'
import type { ClusterGrant, ClusterSurvey } from '../../ticket/site-status.ts'

/**
 * A manual ticket moves from site 1 to site 2. The operator may revoke it at either site, and may grant it at any time, but not with
 * `--immediate`. Arbitrators have no say in a manual ticket, so the models have none.
 */

const Partition$ = maker<Partition>('members', 'configured', 'quorate', 'fencing', 'needsQuorum', 'maintenance')
const ClusterSurvey$ = maker<ClusterSurvey>('partition', 'grant', 'synchronized')
const ClusterGrant$ = maker<ClusterGrant>('remaining')

export const alone: Partition = Partition$({
  members: setOf<NodeId>([1]),
  configured: setOf<NodeId>([1]),
  quorate: true,
  fencing: true,
  needsQuorum: true,
  maintenance: false,
})

export const withoutGrant: ClusterSurvey | null = ClusterSurvey$({ partition: alone, grant: null, synchronized: true })

export const withGrant: ClusterSurvey | null = ClusterSurvey$({
  partition: alone,
  grant: ClusterGrant$({ remaining: null }),
  synchronized: true,
})

export const noAnswer: ClusterSurvey | null = null
