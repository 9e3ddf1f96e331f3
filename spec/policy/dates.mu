/// Date expressions ("Date/Time Expressions" in Pacemaker Explained): whether one holds at a given time, and when that can next change.

/// A reading of a clock: seconds since 1970, and the seconds by which its time zone is ahead of UTC.
type LocalTime = { utc: int, offset: int }

/// A point in time, in seconds since 1970. If it was written without a zone, it is `local`: `seconds` then counts in local time.
type Instant = { seconds: int, local: bool }

/// The attributes of a `date_spec`. Weekdays count from Monday, and weeks and their years are those of ISO 8601.
type CalendarUnit = Seconds | Minutes | Hours | MonthDays | Months | Years | WeekDays | YearDays | Weeks | WeekYears

/// A range that includes its bounds. `None` leaves it open.
type Bounds = { least: int?, most: int? }

/// `Period` is `gt`, `lt` or `in_range`; it includes `since`, but not `until`. `Recurrence` is a `date_spec`.
type DateExpression = Period(since: Instant?, until: Instant?) | Recurrence(units: map<CalendarUnit, Bounds>)

const secondsPerDay: int = 86_400

fn holdsAt(expression: DateExpression, time: LocalTime): bool = match expression {
  Period(since, until) => utcOf(since, time) ?? time.utc <= time.utc and time.utc < utcOf(until, time) ?? time.utc + 1
  Recurrence(units) => forall unit, bounds in units: isWithin(valueOfUnit(unit, time.utc + time.offset), bounds)
}

/// The next times, in UTC, at which the expression may change, if the zone's offset stays the same.
fn nextChanges(expression: DateExpression, time: LocalTime): set<int> = match expression {
  Period(since, until) =>
    { t for t in { utcOf(since, time) ?? time.utc, utcOf(until, time) ?? time.utc } where t > time.utc }
  Recurrence(units) => { time.utc + stepOf(unit) - (time.utc + time.offset) mod stepOf(unit) for unit in keys(units) }
}

fn utcOf(instant: Instant?, time: LocalTime): int? = match instant {
  Some(given) => Some(if given.local then given.seconds - time.offset else given.seconds)
  None => None
}

fn isWithin(value: int, bounds: Bounds): bool = bounds.least ?? value <= value and value <= bounds.most ?? value

/// A unit's value changes only at multiples of this many seconds.
fn stepOf(unit: CalendarUnit): int = match unit {
  Seconds => 1
  Minutes => 60
  Hours => 3_600
  _ => secondsPerDay
}

/// `local` is in seconds since 1970. A week belongs to the year that has its Thursday.
fn valueOfUnit(unit: CalendarUnit, local: int): int {
  let day = local div secondsPerDay
  let weekday = (day + 3) mod 7 + 1
  let thursday = day + 4 - weekday
  return match unit {
    Seconds => local mod 60
    Minutes => local div 60 mod 60
    Hours => local div 3_600 mod 24
    MonthDays => day - firstDayOf(yearOf(day), monthOf(day)) + 1
    Months => monthOf(day)
    Years => yearOf(day)
    WeekDays => weekday
    YearDays => day - firstDayOf(yearOf(day), 1) + 1
    Weeks => (thursday - firstDayOf(yearOf(thursday), 1)) div 7 + 1
    WeekYears => yearOf(thursday)
  }
}

/// The first day of a month of the Gregorian calendar, in days since 1970.
fn firstDayOf(year: int, month: int): int {
  let last = if month > 2 then year else year - 1
  let leapDays = last div 4 - last div 100 + last div 400 - 477
  return 365 * (year - 1_970) + leapDays + [0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334][month - 1]
}

/// 400 years have 146,097 days, so the estimate is off by at most one year.
fn yearOf(day: int): int {
  let estimate = 1_970 + 400 * day div 146_097
  return max([year for year in [estimate - 1, estimate, estimate + 1] where firstDayOf(year, 1) <= day])
}

fn monthOf(day: int): int = size([month for month in [1 .. 12] where firstDayOf(yearOf(day), month) <= day])
