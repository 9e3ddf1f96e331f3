/// Checks the calendar of date expressions against one that counts the days one by one.

use policy/dates: Bounds, CalendarUnit, DateExpression, LocalTime, holdsAt, nextChanges

signal NextDay
signal EvaluateDate(expression: DateExpression, utc: int, offset: int)

machine DayCounter {
  state {
    /// The days since 1970, and the same date by its units. It begins on Monday, 1 January 1996.
    day: int = 9_496
    date: map<CalendarUnit, int> = {
      Years: 1_996,
      Months: 1,
      MonthDays: 1,
      YearDays: 1,
      WeekYears: 1_996,
      Weeks: 1,
      WeekDays: 1
    }
    /// The results for the last day or expression.
    matches: bool = true
    changes: set<int> = {}
  }
  fn monthLength(): int {
    let isLeap = date[Years] mod 4 == 0
    return if date[Months] == 2 then if isLeap then 29 else 28 else if date[Months] in { 4, 6, 9, 11 } then 30 else 31
  }
  on NextDay {
    when date[Years] < 2_024 else "the weekdays and leap years repeat after 28 years"
    day := day + 1
    for unit in [MonthDays, YearDays, WeekDays] { date[unit] := date[unit] + 1 }
    if date[MonthDays] > monthLength() { date := date + { MonthDays: 1, Months: date[Months] + 1 } }
    if date[Months] > 12 { date := date + { Months: 1, YearDays: 1, Years: date[Years] + 1 } }
    if date[WeekDays] > 7 {
      // The first week of a year is the one with 4 January.
      let isFirst = date[YearDays] <= 4 or date[Months] == 12 and date[MonthDays] >= 29
      date := date + { WeekDays: 1, Weeks: if isFirst then 1 else date[Weeks] + 1 }
      if isFirst { date[WeekYears] := date[WeekYears] + 1 }
    }
    let exactly = date + { Hours: 23, Minutes: 58, Seconds: 57 }
    matches := holdsAt(
      Recurrence({ unit: Bounds(Some(n), Some(n)) for unit, n in exactly }),
      LocalTime(utc: 86_400 * day + 82_737, offset: 3_600)
    )
  }
  on EvaluateDate(expression, utc, offset) {
    matches := holdsAt(expression, LocalTime(utc, offset))
    changes := nextChanges(expression, LocalTime(utc, offset))
  }
}

stack DayCounters = DayCounter

/// Every day from 1996 to 2023 matches its own `date_spec`.
model PolicyCalendar {
  nodes 1 of DayCounters
  world {
    operator NextDay at any node
  }
  always sameCalendar: 1.matches
  expect holds
}
