// Written by `npm run gen` from spec/ticket/members/messages.mu. Do not edit.

import type { RecordShape } from '../../../src/core/shape.ts'
import type { Rec } from '../../../src/core/value.ts'
import { type Statement, StatementShape } from '../../ticket/members/lists.ts'

/** The messages with which members exchange their statements. */

/**
 * A value that its sender has never used before: its incarnation, and how many sessions with the receiver it has begun.
 */
export type Challenge = Rec & { readonly incarnation: number; readonly count: number }

/** Asks for a statement. boothd reads this as `AskStatus`, and is sent no statement. */
export type AskStatement = Rec & { readonly kind: 'AskStatement' }

/**
 * `echo` is the receiver's latest challenge, which proves that this was sent after that. With `asks`, the receiver answers.
 */
export type MemberStatement = Rec & {
  readonly kind: 'MemberStatement'
  readonly statement: Statement
  readonly challenge: Challenge
  readonly echo: Challenge | null
  readonly asks: boolean
}

/**
 * Answers `AskStatement` from outside the list: the sender belongs to a registry that does not list the receiver.
 */
export type Unlisted = Rec & { readonly kind: 'Unlisted' }

export const ChallengeShape: RecordShape = {
  kind: 'record',
  name: 'Challenge',
  tag: false,
  fields: [{ name: 'incarnation', shape: { kind: 'int' } }, { name: 'count', shape: { kind: 'int' } }],
}

export const AskStatementShape: RecordShape = { kind: 'record', name: 'AskStatement', tag: true, fields: [] }

export const MemberStatementShape: RecordShape = {
  kind: 'record',
  name: 'MemberStatement',
  tag: true,
  fields: [
    { name: 'statement', shape: StatementShape },
    { name: 'challenge', shape: ChallengeShape },
    { name: 'echo', shape: { kind: 'option', of: ChallengeShape } },
    { name: 'asks', shape: { kind: 'bool' } },
  ],
}

export const UnlistedShape: RecordShape = { kind: 'record', name: 'Unlisted', tag: true, fields: [] }
