/** As ctime(3): `Fri Dec 25 18:22:20 2026`. */
export function timeText(seconds: number): string {
  const [weekday, month, day = '', year, time] = new Date(seconds * 1000).toString().split(' ')
  return [weekday, month, day.replace(/^0/, ' '), time, year].join(' ')
}
