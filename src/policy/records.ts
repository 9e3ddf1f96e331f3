import * as cib from '../../gen/policy/cib.ts'
import * as values from '../../gen/policy/values.ts'
import type { RecordShape } from '../core/shape.ts'
import { type Fields, maker, mapOf, type Rec, type SortedMap } from '../core/value.ts'
import { readBoolean, readMs, readNumber, readScore, readThousandths } from '../formats/cib/data-types.ts'

export function makes<T extends Rec>(shape: RecordShape): (fields: Fields<T>) => T {
  return maker<T>(...shape.fields.map(field => field.name))
}

/** Constructors for the records of the scheduler's input. */
export const make = {
  value: makes<values.Value>(values.ValueShape),
  block: makes<values.NameValueSet>(values.NameValueSetShape),
  cib: makes<cib.Cib>(cib.CibShape),
  node: makes<cib.NodeEntry>(cib.NodeEntryShape),
  peer: makes<cib.NodeStateEntry>(cib.NodeStateEntryShape),
  failures: makes<cib.FailCountEntry>(cib.FailCountEntryShape),
  promotion: makes<cib.Promotion>(cib.PromotionShape),
  history: makes<cib.History>(cib.HistoryShape),
  outcome: makes<cib.OpHistoryEntry>(cib.OpHistoryEntryShape),
  resource: makes<cib.ResourceEntry>(cib.ResourceEntryShape),
  operation: makes<cib.Operation>(cib.OperationShape),
  location: makes<cib.Location>(cib.LocationShape),
  colocation: makes<cib.ColocationConstraint>(cib.ColocationConstraintShape),
  party: makes<cib.ColocationSide>(cib.ColocationSideShape),
  order: makes<cib.Order>(cib.OrderShape),
  among: makes<cib.SetOrder>(cib.SetOrderShape),
  ticket: makes<cib.Ticket>(cib.TicketShape),
}

const known = new Map<string, values.Value>()

/** Parses a text as each type of value: boolean, score, duration and number. Results are cached, since few texts are distinct. */
export function readingOf(text: string): values.Value {
  let value = known.get(text)
  if (!value) {
    const readings = { truth: readBoolean(text), score: readScore(text), ms: readMs(text) }
    const numbers = { number: readNumber(text), thousandths: readThousandths(text) }
    value = make.value({ text: text.toLowerCase(), ...readings, ...numbers })
    if (known.size > 10_000) known.clear()
    known.set(text, value)
  }
  return value
}

export function valuesOf(pairs: Iterable<readonly [string, string]>): SortedMap<string, values.Value> {
  return mapOf([...pairs].map(([name, text]) => [name, readingOf(text)] as const))
}
