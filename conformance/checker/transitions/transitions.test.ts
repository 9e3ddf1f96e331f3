import { readFileSync } from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { openCib } from '../../../src/cli/shared/load-cib.ts'
import { transitionsIn } from '../../../src/diagnose/transitions.ts'
import type { Element } from '../../../src/formats/cib/xml.ts'
import { inputName, seriesIn } from '../../../src/formats/input/series.ts'
import { checkTransitions, seriesOf } from './check.ts'
import { reportSeries } from './report.ts'

const { inputs = [], logs = [] } =
  seriesIn([path.join(import.meta.dirname, '..', '..', 'examples', 'transitions')]) ?? {}
const roots = await Promise.all(inputs.map(async file => [file, (await openCib(file)).root as Element] as const))
const real = readFileSync(logs[0] ?? '', 'utf8')

async function judged(text: string, some = roots): Promise<string> {
  async function* pieces() {
    yield Buffer.from(text)
  }
  const log = await transitionsIn({ file: 'log', pieces }, new Set(inputs.flatMap(one => inputName(one) ?? [])))
  return reportSeries(
    seriesOf(
      inputs,
      [log],
      some.flatMap(([file, root]) => checkTransitions(file, root, log)),
    ),
  )
}

const elsewhere = real.replace('power_start_0 on alpha', 'power_start_0 on beta')
const lacking = real.replace(/.*power_start_0.*\n/, '')
const swapped = real.replace(/(web|address)_stop_0/g, (_, one) => `${one === 'web' ? 'address' : 'web'}_stop_0`)

test.each([
  ['as Pacemaker 2.1.5 wrote it', real, /^accepted: 4 of 4/m],
  ['as the journal has it', real.replace(/\.\d+ (beta \S+?) *(\[\d+\]) \(\w+\)\s+/g, ' $1$2:  '), /^accepted: 4 of 4/m],
  ['of the scheduler alone', real.replace(/.*controld.*\n/g, ''), /^accepted: 4 of 4.*\n.*executed actions/m],
  ['with another plan', real.replace('Move   ', 'Migrate'), /plans Migrate address.*^rejected: 3 of 4/ms],
  ['with an action elsewhere', elsewhere, /log:\d+: Pacemaker initiates power_start_0 on beta.*^rejected/ms],
  ['with another order', swapped, /address_stop_0 on beta before web_stop_0.*^rejected/ms],
  ['with an action less', lacking.replace(/Complete=\d+/, 'Complete=3'), /engine initiates power_start_0.*^rejected/ms],
  ['with a line less', lacking, /^undetermined: 3 of 4/m],
  ['of another time', elsewhere.replace(/ \d\d:\d\d:/g, ' 09:07:'), /overwritten.*^undetermined/ms],
  ['of another node', real.replaceAll('beta pacemaker-', 'alpha pacemaker-'), /^undetermined: no log names/],
  ['that only names the inputs', real.replace(/^(?!.*Calculated).*\n/gm, ''), /^undetermined: 0 of 4/m],
])('a log %s', async (_, text, told) => {
  expect(await judged(text)).toMatch(told)
})

test('no excerpt of a real log is rejected', async () => {
  const lines = real.split('\n')
  await fc.assert(
    fc.property(fc.nat(35), fc.nat(20), fc.nat(20), async (from, kept, left) => {
      const excerpt = [...lines.slice(from, from + kept), '[...]', ...lines.slice(from + kept + left)]
      expect(
        await judged(
          excerpt.join('\n'),
          roots.filter(([file]) => file.endsWith('-2.bz2')),
        ),
      ).not.toContain('rejected')
    }),
  )
})
