import type { Diagnostic } from '../../core/diagnostic.ts'

/** What a text does not show, so that its reader has assumed it. A status alone lacks the `constraints`. */
export type Assumed = 'nodes' | 'constraints' | 'fencing' | 'promotion' | 'latest-status' | 'other'

/** A diagnostic of a CIB, with the data that later checks need. */
export interface CibDiagnostic extends Diagnostic {
  readonly assumed?: Assumed
  /** The resources that it is about. */
  readonly names?: readonly string[]
}

/** The options of quorum and of its device that a text of pcs or crmsh sets, by their names in corosync.conf. */
export type ListedQuorum = ReadonlyMap<string, string>
