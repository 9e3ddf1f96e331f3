import { expect, test } from 'vitest'
import { answersTo, journal } from '../testing/diagnosed.ts'

const atStart = '00:00 pacemaker-controld warning: No quorum'
const disabled = '00:20 pacemaker-schedulerd warning: Fencing and resource management disabled due to lack of quorum'
const result = (time: string, outcome: string) =>
  `${time} pacemaker-controld notice: Result of start operation for web on alpha: ${outcome}`
const answers = (...lines: string[]) => answersTo(journal(lines.join('\n')))

test('the warning of a start does not hide a failure in a filtered log', async () => {
  expect(await answers(atStart, result('00:40', 'error'))).toEqual([expect.stringMatching(/^The start of web/)])
})

test('the warning of a start is a fault if the notices show no return of quorum', async () => {
  const [answer] = await answers('00:00 pacemakerd notice: Starting Pacemaker 3.0.0', atStart)
  expect(answer).toMatch(/^alpha started, and had no quorum.*No recognised line shows that quorum returned/)
})

test('a start that ends during a lack of quorum is not its end', async () => {
  expect((await answers(disabled, result('00:29', 'OK')))[0]).toMatch(/No recognised line shows that quorum returned/)
})

test("the warning of a start is a fault beside corosync's list of members", async () => {
  expect((await answers('00:00 corosync [QUORUM] Members[1]: 1', atStart))[0]).toMatch(/had no quorum/)
})

test('a loss of quorum keeps its cause after an earlier wait whose end is not logged', async () => {
  const [answer] = await answers(
    disabled,
    '09:00 pacemaker-fenced notice: Node beta state is now lost',
    '09:00 pacemaker-controld warning: Quorum lost',
  )
  expect(answer).toMatch(/^alpha lost quorum.*lost contact with beta/)
})
