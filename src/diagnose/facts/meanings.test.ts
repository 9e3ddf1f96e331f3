import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { explanationOf, meaningsOf } from '../meanings/lookup.ts'
import { reportDiagnosis } from '../report/text.ts'
import { sieved } from '../sieve.ts'
import { answersTo, diagnosed, journal } from '../testing/diagnosed.ts'

const folder = `${import.meta.dirname}/../meanings`
// Each table has a file of composed lines, with one line for each of its messages.
const samples = readdirSync(folder)
  .filter(name => name.endsWith('.log'))
  .flatMap(name => readFileSync(`${folder}/${name}`, 'utf8').trim().split('\n'))

test('every message has a line that is read as that message, and its meaning is printed', async () => {
  const unseen = new Set(meaningsOf().map(([, , text]) => text))
  const silent = []
  for (const line of samples) {
    const diagnosis = await diagnosed([line])
    const text = diagnosis.timeline.find(one => one.explanation)?.explanation?.text ?? 'no meaning'
    for (const one of unseen) if (one.split('$1').every(part => text.includes(part))) unseen.delete(one)
    if (!reportDiagnosis(diagnosis, false).includes(text)) silent.push(line)
  }
  expect({ unseen: [...unseen], silent }).toEqual({ unseen: [], silent: [] })
})

test('the filter for long logs retains these lines', async () => {
  const pieces = async function* () {
    yield Buffer.from(`${samples.map(line => `${line}\n${line}\n`).join('')}`)
  }
  let kept = ''
  for await (const piece of sieved(pieces(), 0)) kept += Buffer.from(piece).toString()
  expect(samples.filter(line => !kept.includes(`${line}\n${line}\n`))).toEqual([])
})

test('a name in a message stays text', () => {
  expect(explanationOf("bridge '$&$1' does not exist", 'pvedaemon')?.text).toContain('attached to $&$1, which')
})

test('a message has its meaning only in the log of its own program', async () => {
  expect(await answersTo(journal('00:00 nginx No interfaces defined'))).toEqual([])
})

test("the meaning of an agent's error explains the failed operation, and its advice comes first", async () => {
  const [answer] = await answersTo(
    journal(`00:00 IPaddr2(vip) ERROR: Invalid interface name [eth7]
      00:00 pacemaker-controld notice: Result of start operation for vip on alpha: error`),
  )
  expect(answer).toMatch(/^The start of vip .* names eth7, .* Compare `nic` .*`crm_resource --cleanup/)
})

test('a harmless message is no incident, and no possible cause of one', async () => {
  const note = '00:00 corosync [WD    ] Watchdog not enabled by configuration'
  expect(await answersTo(journal(note))).toEqual([])
  const failed = '00:01 pacemaker-controld notice: Result of start operation for vip on alpha: error'
  expect((await answersTo(journal(`${note}\n${failed}`))).join()).not.toMatch(/atchdog/)
})
