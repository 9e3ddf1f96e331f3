import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { command } from '../../lab/command.ts'
import { selected } from '../selection.ts'
import { cannotRun, inLabs, obstacleTo } from '../services/lab-suite.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { executablePath } from '../viewer/chromium.ts'
import { labels, overlapsOf } from '../viewer/timeline.ts'
import { type Observed, record, scenes } from './scenes.ts'

const suite = 'timelines'
const toleranceSeconds = 2

/** What the sentence about each scene has to say. `OP` stands for the host that suffered the fault. */
const causes: Readonly<Record<string, RegExp>> = {
  'power-loss': /OP fell silent \(as in a power loss.* op\d fenced OP/,
  partition: /OP was cut off from op1 and op2.* OP lost quorum.* op\d fenced OP/,
  'failed-stop': /found db stopped on OP.* the stop of db failed on OP \(the data directory is busy\).* op\d fenced OP/,
  'slow-disk': /command "standby OP.* the disks of op1 and op2 were slow/,
  'lost-parent': /OP fell silent.* op\d adopted the satellite op4.* site kept running on op4, and no resource was down/,
  sites:
    /\(OP\) lost contact with the ticket members.* lost ticket shop when its lease expired.* \(op2\) took ticket shop over/,
}

interface Result {
  readonly name: string
  readonly lines: string[]
  readonly told: string[]
  looks: number
}

/** Plays six faults on live clusters. `explain` and `show` get only the traces, and have to agree with the lab's observer. */
export async function timelines(): Promise<SuiteResult> {
  const { CI, MUSTER_KEEP } = process.env
  const obstacle = obstacleTo({ chromium: executablePath, gcc: '/usr/bin/cc' })
  if (obstacle !== undefined) return (CI ? cannotRun : skipped)(suite, obstacle)
  const names = selected(Object.keys(scenes), ['power-loss'])
  const folder = mkdtempSync(path.join(tmpdir(), `muster-${suite}-`))
  const errors = await inLabs(names, 2, name => record(name, path.join(folder, name)).catch((error: Error) => error))
  const results: Result[] = []
  for (const [i, name] of names.entries()) {
    const error = errors[i]
    results.push(
      error ? { name, lines: [error.message], told: [], looks: 0 } : await compare(name, path.join(folder, name)),
    )
  }
  const failures = results.filter(one => one.lines.length > 0).map(({ name, lines }) => ({ name, lines }))
  if (failures.length === 0 && !MUSTER_KEEP) rmSync(folder, { recursive: true })
  const told = [
    ...results.flatMap(one => one.told),
    ...(existsSync(folder) ? [`traces, pages and screenshots are in ${folder}`] : []),
  ]
  const looks = results.reduce((sum, one) => sum + one.looks, 0)
  return { suite, matched: names.length - failures.length, played: names.length, looks, failures, leftOut: [], told }
}

/** Checks a recorded scene, and leaves its page and screenshots in its folder. */
export async function compare(name: string, folder: string): Promise<Result> {
  const result: Result = { name, lines: [], told: [], looks: 0 }
  const expect = (what: string, holds: boolean): void => {
    result.looks++
    if (!holds) result.lines.push(`expected: ${what}`)
  }
  const { victim, resources }: Observed = JSON.parse(readFileSync(path.join(folder, 'observed.json'), 'utf8'))
  const [stores, file] = [path.join(folder, 'stores'), path.join(folder, 'page.html')]
  const cause = new RegExp((causes[name] as RegExp).source.replaceAll('OP', victim), 'i')
  function checkSentence(source: string, sentence: string): void {
    expect(`${source} matches ${cause}: ${sentence}`, cause.test(sentence))
    for (const [resource, { down, on }] of Object.entries(resources)) {
      const subject = resource === 'web' ? 'site' : resource
      const move = new RegExp(`${subject}[^.]* (?:moved from op\\d to|started on) ${on}`)
      const upperBound = `${subject} was down for (?:at most |between \\S+ m?s and )?([\\d.]+) (m?s)`
      const [, length = '0', unit] = new RegExp(upperBound).exec(sentence) ?? []
      const seconds = Number(length) / (unit === 'ms' ? 1000 : 1)
      const figures = `${resource} was down for ${seconds} s by ${source}, and for ${down.toFixed(1)} s by the observer`
      expect(
        `${source} names a move of ${resource} to ${on}`,
        unit === undefined ? sentence.includes('no resource was down') : move.test(sentence),
      )
      expect(`at most ${toleranceSeconds} s between these: ${figures}`, Math.abs(seconds - down) <= toleranceSeconds)
      if (source === 'the page') result.told.push(`${name}: ${figures}`)
    }
  }
  const explained = await command([process.execPath, mainProgram, 'explain', stores])
  checkSentence('explain', /^What: .*/m.exec(explained.output)?.[0] ?? explained.output)
  // The title of the page must not give the scene away.
  const shown = await command([
    'env',
    '-C',
    folder,
    process.execPath,
    mainProgram,
    'show',
    'stores',
    '--report',
    `html=${file}`,
  ])
  expect(`show succeeds: ${shown.output}`, shown.ok)
  if (!shown.ok) return result
  const browser = await (await import('../viewer/browser.ts')).openBrowser(executablePath)
  try {
    for (const scheme of ['light', 'dark'] as const) {
      const page = await browser.open(`file://${file}`, scheme)
      if (scheme === 'light') checkSentence('the page', await page.text('#incident'))
      expect('the traces are accepted', (await page.count('#verdict .accepted')) === 1)
      expect('no labels overlap', (await page.evaluate(overlapsOf(labels))) === 0)
      expect(`no errors on the page: ${page.errors}`, page.errors.length === 0)
      await page.screenshot(path.join(folder, `${scheme}.png`))
    }
  } finally {
    await browser.close()
  }
  return result
}
