import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { isPair } from '../cluster/quorum.ts'
import type { ConfFinding } from '../corosync/finding.ts'
import { exploreCluster } from '../corosync/no-provider.ts'
import { survivalOf } from '../corosync/survival.ts'
import { survivalText } from '../corosync/survival-text.ts'

/** What the checker of corosync.conf says of a file that is about to be written. */
export interface Review {
  /** The failures that the cluster survives, one statement per line. */
  readonly survival: readonly string[]
  /** Errors and warnings. A pair's split brain is not among them, since `two_node` leaves it to fencing by design. */
  readonly problems: readonly ConfFinding[]
  readonly proved: readonly string[]
  readonly undecided: readonly string[]
}

/** Enough to prove a plain majority of about ten nodes. */
const maxSeconds = 10

export async function reviewOf(conf: CorosyncConf): Promise<Review> {
  const { findings, proved, undecided } = (await exploreCluster(conf, { faults: 2, maxSeconds })).explored
  const survival = await survivalOf(conf)
  const reliesOnFencing = isPair(conf) && conf.quorum.waitForAll !== false
  return {
    survival: survival ? survivalText(survival) : [],
    problems: findings.filter(one => one.severity !== 'note' && !(reliesOnFencing && one.property === 'oneQuorate')),
    proved,
    undecided,
  }
}
