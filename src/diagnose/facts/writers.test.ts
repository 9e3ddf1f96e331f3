import { expect, test } from 'vitest'
import { answersTo } from '../testing/diagnosed.ts'

const loss = 'drbd r0: conn( Connected -> NetworkFailure )'
const connection = 'drbd r0: conn( WFReportParams -> Connected )'
const unended = /lost its peer.*No recognised line shows an end/
const ended = /lost its peer.*Yes/
const dmesg = (seconds: number, message: string) => `[ ${seconds}.000000] ${message}`
const local = (time: string, message: string) => `Feb  8 10:${time} localhost kernel: ${message}`

test('an output of dmesg is of the host in the prompt before it', async () => {
  const lines = ['root@alpha:~# dmesg', dmesg(10, loss), 'root@beta:~# dmesg', dmesg(20, connection)]
  expect(await answersTo(lines.join('\n'))).toEqual([expect.stringMatching(/on alpha lost its peer.*No recognised/)])
})

test('another output of dmesg begins where the uptime goes back after other text', async () => {
  const withSecond = (seconds: number) => [dmesg(900, loss), 'And then:', dmesg(seconds, connection)].join('\n')
  expect(await answersTo(withSecond(20))).toEqual([expect.stringMatching(unended)])
  expect(await answersTo(withSecond(920))).toEqual([expect.stringMatching(ended)])
})

test('files of dmesg without a common line are of different hosts', async () => {
  expect(await answersTo(dmesg(900, loss), dmesg(20, connection))).toEqual([expect.stringMatching(unended)])
})

test('logs of localhost are of different hosts only if they cover the same time with different lines', async () => {
  const first = [local('00:00', loss), local('09:00', 'drbd r0: conn( Unconnected -> WFConnection )')].join('\n')
  expect(await answersTo(first, local('00:05', connection))).toEqual([expect.stringMatching(unended)])
  expect(await answersTo(first, local('09:05', connection))).toEqual([expect.stringMatching(ended)])
})
