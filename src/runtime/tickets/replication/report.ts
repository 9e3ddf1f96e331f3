import type { Outcome } from './messages.ts'

export type SiteReport = {
  readonly site: string
  readonly outcome: Outcome | 'Unreachable'
  /** The cause of a failure, or else the difference from that site's copy to the sender's. */
  readonly lines: readonly string[]
}

/** The answer to `ticket-replicate`. `notes` name the constraints that stay at their site. */
export type ReplicationReport = { readonly sites: readonly SiteReport[]; readonly notes: readonly string[] }

const texts: Readonly<Record<SiteReport['outcome'], string>> = {
  InSync: 'up to date',
  Written: 'updated',
  Proceed: 'would be updated',
  Conflict: 'conflict: the receiver has changes that the sender lacks; muster ticket replicate --force discards them',
  NotOwner: 'refused: another site owns the ticket',
  NotAccepted: 'refused: the receiver has no "accept = yes" for this ticket in its --replication file',
  NothingDepends: 'refused: no resource of the sender depends on the ticket',
  Unreachable: 'no answer',
  Failed: 'failed',
}

/** One line, for the operator and the logs of both sites. */
export function outcomeText({ outcome, lines }: Omit<SiteReport, 'site'>): string {
  return outcome === 'Failed' ? `${texts.Failed}: ${lines[0]}` : texts[outcome]
}

export function succeeded({ outcome }: Pick<SiteReport, 'outcome'>): boolean {
  return outcome === 'InSync' || outcome === 'Written' || outcome === 'Proceed'
}
