import type { Fact } from '../facts/fact.ts'
import type { Claim, Passage } from '../state/claims.ts'
import type { Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'

/**
 * A `possible` fault is an error whose wording is unknown, or an event that healthy clusters have too. A `change` was requested or
 * decided without a known fault, and a `note` is harmless by itself.
 */
export const severities = ['fault', 'change', 'possible', 'note'] as const
export type Severity = (typeof severities)[number]

/** The explanation of one period, with the claims that the state supports. */
export interface Account<Sentences = readonly Claim[]> {
  readonly period: Period
  /** What happened, as a clause. Plain sentences in the passages of a draft cite its first fact. */
  readonly event: Claim
  /** The first fact of the incident, which may be a symptom before the period. */
  readonly onset: Fact
  readonly severity: Severity
  /** What the event means, or what directly followed. */
  readonly meaning: Sentences
  /** The period that led to this one. */
  readonly cause: Period | undefined
  /** A line gives the cause, or the programs allow no other. Otherwise it is inferred from the order of events. */
  readonly stated: boolean
  /** The explanations that need no other period, such as an agent's message. */
  readonly reasons: Sentences
  /** The usual causes, in a sentence, for an answer that has found none. */
  readonly usually: string | undefined
  /** The fact with which the incident was over. */
  readonly end: Fact | undefined
  /** The incident may have been over before `end`, in a log that is missing. */
  readonly isEndLate?: boolean
  /** The node kept logging after it was reported as reset, so the cluster may rely on a fencing that did not happen. */
  readonly hasSurvived?: true
  readonly outcome: Sentences
  readonly advice: Sentences
  /** Further periods that are part of this incident. */
  readonly covers: readonly Period[]
  /** Further facts for the chain of events. */
  readonly evidence: readonly (Fact | undefined)[]
}

/** What differs from the general account of a period, before its claims are checked. */
export type Draft = Partial<Account<Extract<Passage, readonly unknown[]>>>

/** Explains the periods of one aspect, where the general account from the catalogue is not enough. */
export type Narrator = (period: Period, state: State, general: Account) => Draft
