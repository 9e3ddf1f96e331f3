import { type Fact, skew } from '../facts/fact.ts'
import type { Statement } from '../told.ts'
import { aspects } from './aspects.ts'
import type { Period } from './periods.ts'
import type { Search, State } from './state.ts'

/** A sentence that may be printed if the state supports it. */
export interface Claim {
  readonly text: string
  /** The facts that the sentence rests on. Their lines are cited. Without any, the sentence is not supported. */
  readonly from: readonly Fact[]
  /** The sentence gives a cause of this fact, so what it rests on must not begin later. */
  readonly before?: Fact
  /** The sentence says that the logs lack such facts, so this search must find none. */
  readonly without?: Search
  /** The sentence speaks of the present, so this period must have no end. */
  readonly lasting?: Period
  /** The sentence asks for something that the logs do not show. */
  readonly open?: true
  /** The sentence names a cause that is only possible. */
  readonly isGuess?: true
  /** The part of the text that quotes a message, without which a summary of its incident would say nothing. */
  readonly quotation?: string
}

/** A claim, unless a precondition was false. A plain sentence rests on the fact that its passage is about. */
export type Candidate = Claim | string | undefined | false

/** One sentence or several. Of a nested list, only the first that is supported is used. */
export type Passage = Candidate | readonly (Candidate | readonly Candidate[])[]

declare const checked: unique symbol

/** A claim that the state supports. Answers consist of these, and only `check` makes them. */
export type Checked = Statement & { readonly open?: true; readonly quotation?: string; readonly [checked]: true }

export function check(state: State, passage: Passage): Checked[] {
  return supported(state, passage).map(({ text, from, open, quotation }) => {
    const statement: Statement = {
      text,
      told: [...new Set(from.map(({ told }) => told))],
      ...(open && { open }),
      ...(quotation && { quotation }),
    }
    return statement as Checked
  })
}

export function supported(state: State, passage: Passage, ...about: readonly Fact[]): Claim[] {
  return [passage].flat().flatMap(alternatives => {
    const claims = [alternatives].flat().map(one => one && (typeof one === 'string' ? { text: one, from: about } : one))
    return claims.find(one => one && supports(state, one)) || []
  })
}

export function supports(state: State, { from, before, without, lasting }: Claim): boolean {
  if (from.length === 0 || from.some(fact => state.facts[fact.order] !== fact)) return false
  if (before && from.every(({ at }) => at > before.at + skew)) return false
  if (without && (state.first(...without) || wereDropped(state, without))) return false
  return !lasting || !(lasting.end || wereDropped(state, [aspects[lasting.aspect].good ?? [], {}, lasting.first.at]))
}

/** Whether a limit has dropped facts that the search might have found. */
function wereDropped(state: State, [kinds, , from]: Search): boolean {
  return state.all('dropped', {}, from).some(({ name }) => [kinds].flat().some(one => one === name || one === 'any'))
}
