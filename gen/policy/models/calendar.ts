// Written by `npm run gen` from spec/policy/models/calendar.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { among, emptySet, mapValues, merge, put } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { quickStep } from '../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../../src/core/reduce.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type Bounds,
  type CalendarUnit,
  CalendarUnitShape,
  type DateExpression,
  DateExpressionShape,
  type LocalTime,
  holdsAt,
  nextChanges,
} from '../../policy/dates.ts'

/** Checks the calendar of date expressions against one that counts the days one by one. */

const file = 'spec/policy/models/calendar.mu'
const { int, mod, valueAt } = partialOps(file)

export type NextDay = Rec & { readonly kind: 'NextDay' }

export type EvaluateDate = Rec & {
  readonly kind: 'EvaluateDate'
  readonly expression: DateExpression
  readonly utc: number
  readonly offset: number
}

export const NextDayShape: RecordShape = { kind: 'record', name: 'NextDay', tag: true, fields: [] }

export const EvaluateDateShape: RecordShape = {
  kind: 'record',
  name: 'EvaluateDate',
  tag: true,
  fields: [
    { name: 'expression', shape: DateExpressionShape },
    { name: 'utc', shape: { kind: 'int' } },
    { name: 'offset', shape: { kind: 'int' } },
  ],
}

const Bounds$ = maker<Bounds>('least', 'most')
const Recurrence$ = maker<DateExpression>('kind', 'units')
const LocalTime$ = maker<LocalTime>('utc', 'offset')

export interface DayCounterConfig {}

export interface DayCounterState {
  /** The days since 1970, and the same date by its units. It begins on Monday, 1 January 1996. */
  readonly day: number
  readonly date: SortedMap<CalendarUnit, number>
  /** The results for the last day or expression. */
  readonly matches: boolean
  readonly changes: SortedSet<number>
  readonly armed: SortedSet<Named>
}

type DayCounterGiven = Given<DayCounterConfig>
type DayCounterReading = Reading<DayCounterConfig, DayCounterState>
type DayCounterWork = Work<DayCounterConfig, DayCounterState>

/** The state before `start`. */
function fresh(): DayCounterState {
  return {
    day: 9496,
    date: mapOf<CalendarUnit, number>(
      [
        ['Years', 1996],
        ['Months', 1],
        ['MonthDays', 1],
        ['YearDays', 1],
        ['WeekYears', 1996],
        ['Weeks', 1],
        ['WeekDays', 1],
      ],
    ),
    matches: true,
    changes: emptySet<number>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: DayCounterState): Open<DayCounterState> {
  return {
    day: state.day,
    date: state.date,
    matches: state.matches,
    changes: state.changes,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<DayCounterWork> {
  return match<string, Reaction<DayCounterWork>>(name)
    .with('start', () => () => {})
    .with('NextDay', () => x => onNextDay(x))
    .with('EvaluateDate', () => (x, { body }) => onEvaluateDate(x, body as EvaluateDate))
    .otherwise(() => ignoring('not handled here'))
}

function onNextDay(x: DayCounterWork): void {
  const { state } = x
  // the weekdays and leap years repeat after 28 years
  if (!x.asked(0, valueAt(state.date, 'Years', '30:10') < 2024)) return x.refuse(0)
  state.day = x.wrote(1, int(state.day + 1, '31:12'))
  for (const unit of List.of<CalendarUnit>('MonthDays', 'YearDays', 'WeekDays').items) {
    state.date = x.wrote(2, put(state.date, unit, int(valueAt(state.date, unit, '32:65') + 1, '32:65')))
  }
  if (x.asked(3, valueAt(state.date, 'MonthDays', '33:8') > monthLength(x))) {
    state.date = x.wrote(
      4,
      merge(
        state.date,
        mapOf<CalendarUnit, number>(
          [['MonthDays', 1], ['Months', int(valueAt(state.date, 'Months', '33:81') + 1, '33:81')]],
        ),
      ),
    )
  }
  if (x.asked(5, valueAt(state.date, 'Months', '34:8') > 12)) {
    state.date = x.wrote(
      6,
      merge(
        state.date,
        mapOf<CalendarUnit, number>(
          [['Months', 1], ['YearDays', 1], ['Years', int(valueAt(state.date, 'Years', '34:76') + 1, '34:76')]],
        ),
      ),
    )
  }
  if (x.asked(7, valueAt(state.date, 'WeekDays', '35:8') > 7)) {
    const isFirst = valueAt(state.date, 'YearDays', '37:21') <= 4 ||
      valueAt(state.date, 'Months', '37:44') === 12 && valueAt(state.date, 'MonthDays', '37:67') >= 29
    state.date = x.wrote(
      8,
      merge(
        state.date,
        mapOf<CalendarUnit, number>(
          [['WeekDays', 1], ['Weeks', isFirst ? 1 : int(valueAt(state.date, 'Weeks', '38:67') + 1, '38:67')]],
        ),
      ),
    )
    if (x.asked(9, isFirst)) {
      state.date = x.wrote(
        10,
        put(state.date, 'WeekYears', int(valueAt(state.date, 'WeekYears', '39:39') + 1, '39:39')),
      )
    }
  }
  const exactly = merge(state.date, mapOf<CalendarUnit, number>([['Hours', 23], ['Minutes', 58], ['Seconds', 57]]))
  state.matches = x.wrote(
    11,
    holdsAt(
      Recurrence$({ kind: 'Recurrence', units: mapValues(exactly, n => Bounds$({ least: n, most: n })) }),
      LocalTime$({ utc: int(int(86400 * state.day, '44:22') + 82737, '44:22'), offset: 3600 }),
    ),
  )
}

function onEvaluateDate(x: DayCounterWork, { expression, utc, offset }: EvaluateDate): void {
  const { state } = x
  state.matches = x.wrote(12, holdsAt(expression, LocalTime$({ utc, offset })))
  state.changes = x.wrote(13, nextChanges(expression, LocalTime$({ utc, offset })))
}

function monthLength({ state }: DayCounterReading): number {
  const isLeap = mod(valueAt(state.date, 'Years', '26:18'), 4, '26:18') === 0
  return valueAt(state.date, 'Months', '27:15') === 2
    ? isLeap ? 29 : 28
    : among<number>(valueAt(state.date, 'Months', '27:72'), 4, 6, 9, 11) ? 30 : 31
}

const settings: Settings<DayCounterConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 30, column: 10, text: 'date[Years] < 2_024', reason: 'the weekdays and leap years repeat after 28 years' },
  /* 1 */ { kind: 'assign', file, line: 31, column: 5, text: 'day := day + 1', field: 'day' },
  /* 2 */ { kind: 'assign', file, line: 32, column: 51, text: 'date[unit] := date[unit] + 1', field: 'date' },
  /* 3 */ { kind: 'if', file, line: 33, column: 8, text: 'date[MonthDays] > monthLength()' },
  /* 4 */ { kind: 'assign', file, line: 33, column: 42, text: 'date := date + { MonthDays: 1, Months: date[Months] + 1 }', field: 'date' },
  /* 5 */ { kind: 'if', file, line: 34, column: 8, text: 'date[Months] > 12' },
  /* 6 */ { kind: 'assign', file, line: 34, column: 28, text: 'date := date + { Months: 1, YearDays: 1, Years: date[Years] + 1 }', field: 'date' },
  /* 7 */ { kind: 'if', file, line: 35, column: 8, text: 'date[WeekDays] > 7' },
  /* 8 */ { kind: 'assign', file, line: 38, column: 7, text: 'date := date + { WeekDays: 1, Weeks: if isFirst then 1 else date[Weeks] + 1 }', field: 'date' },
  /* 9 */ { kind: 'if', file, line: 39, column: 10, text: 'isFirst' },
  /* 10 */ { kind: 'assign', file, line: 39, column: 20, text: 'date[WeekYears] := date[WeekYears] + 1', field: 'date' },
  /* 11 */ { kind: 'assign', file, line: 42, column: 5, text: 'matches := holdsAt( Recurrence({ unit: Bounds(Some(n), Some(n)) for unit, n in exactly }), LocalTime(utc: 86_400 * day + 82_737, offset: 3_600) )', field: 'matches' },
  /* 12 */ { kind: 'assign', file, line: 48, column: 5, text: 'matches := holdsAt(expression, LocalTime(utc, offset))', field: 'matches' },
  /* 13 */ { kind: 'assign', file, line: 49, column: 5, text: 'changes := nextChanges(expression, LocalTime(utc, offset))', field: 'changes' },
]

const rules: Rules<DayCounterConfig, DayCounterState> = {
  state: [
    { name: 'day', shape: { kind: 'int' }, durable: false },
    { name: 'date', shape: { kind: 'map', key: CalendarUnitShape, of: { kind: 'int' } }, durable: false },
    { name: 'matches', shape: { kind: 'bool' }, durable: false },
    { name: 'changes', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<DayCounterState, Open<DayCounterState>>(before, write),
}

export const DayCounter: Machine<DayCounterConfig, DayCounterState, {
  hears: NextDay | EvaluateDate,
  emits: never,
  messages: never,
}> = {
  kind: 'machine',
  name: 'DayCounter',
  module: 'policy/models/calendar',
  hash: $hashes['policy/models/calendar.DayCounter'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [NextDayShape, EvaluateDateShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
