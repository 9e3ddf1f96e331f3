/// Date expressions. The expected values follow from their definitions in policy/dates.

use policy/dates: Instant, Bounds
use policy/models/calendar: EvaluateDate, PolicyCalendar

/// These expressions need not match.
base model AnyDates of PolicyCalendar {
  always sameCalendar: true
}

scenario "a period includes its beginning but not its end, which may be in local time" on AnyDates {
  run EvaluateDate(Period(Some(Instant(100, false)), Some(Instant(260, true))), 99, 60) at 1
  expect not 1.matches and 1.changes == { 100, 200 }
  run EvaluateDate(Period(Some(Instant(100, false)), None), 100, 60) at 1
  expect 1.matches and 1.changes == {}
  run EvaluateDate(Period(None, Some(Instant(260, true))), 200, 60) at 1
  expect not 1.matches and 1.changes == {}
}

scenario "a date_spec may change whenever one of its units does" on AnyDates {
  run EvaluateDate(Recurrence({ Seconds: Bounds(Some(11), None), Minutes: Bounds(None, None) }), 10, 0) at 1
  expect not 1.matches and 1.changes == { 11, 60 }
  run EvaluateDate(Recurrence({ Hours: Bounds(None, Some(0)), Months: Bounds(None, None) }), 10, 5_400) at 1
  expect not 1.matches and 1.changes == { 1_800, 81_000 }
}

scenario "2100 is no leap year" on AnyDates {
  run EvaluateDate(
    Recurrence({ Months: Bounds(Some(3), None), YearDays: Bounds(Some(60), Some(60)) }),
    4_107_542_400,
    0
  ) at 1
  expect 1.matches
}
