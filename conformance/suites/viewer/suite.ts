import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { draw } from '../../../src/explore-runner/reports.ts'
import type { Story, StoryStep } from '../../../src/report/story.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import type { Check, Page } from './browser.ts'
import { executablePath } from './chromium.ts'
import { incident, incidentPage, replay, replayPage } from './incident.ts'
import { timelinePages, timelineScenarios } from './timeline.ts'
import { trace, tracePage } from './trace.ts'

const suite = 'viewer'

/** Drives the HTML pages for runs, incidents and replays in a real browser, by keys and by clicks. */
export async function viewer(): Promise<SuiteResult> {
  if (!existsSync(executablePath)) {
    const why = `${executablePath} is not there (MUSTER_CHROMIUM names another)`
    if (process.env.CI)
      return { suite, matched: 0, played: 1, looks: 0, failures: [{ name: suite, lines: [why] }], leftOut: [] }
    return skipped(suite, why)
  }
  const { openBrowser } = await import('./browser.ts')
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-viewer-'))
  const browser = await openBrowser(executablePath)
  const failures: { name: string; lines: string[] }[] = []
  let looks = 0
  try {
    const story = path.join(folder, 'story.html')
    writeFileSync(story, draw('html', large()))
    const pages = await timelinePages(folder)
    const all = [
      ...timelineScenarios.map(({ name, page, play }) => ({ name, play, file: pages[page] })),
      ...Object.entries(scenarios).map(([name, play]) => ({ name, play, file: story })),
      {
        name: 'an incident has its answer first, and a lane for each node',
        play: incident,
        file: incidentPage(folder),
      },
      { name: 'a replay names its cause and remedy', play: replay, file: replayPage(folder) },
      {
        name: 'a trace shows message fields, and the lifeline of a restarted node',
        play: trace,
        file: tracePage(folder),
      },
    ]
    for (const { name, play, file } of all) {
      const lines: string[] = []
      const page = await browser.open(`file://${file}`, name.length % 2 === 0 ? 'dark' : 'light')
      const check = (what: string, found: unknown, wanted: unknown) => {
        looks++
        if (JSON.stringify(found) !== JSON.stringify(wanted))
          lines.push(`${what}: ${JSON.stringify(found)}, not ${JSON.stringify(wanted)}`)
      }
      await play(page, check)
      check('errors on the page', page.errors, [])
      await page.close()
      if (lines.length > 0) failures.push({ name, lines })
    }
  } finally {
    await browser.close()
    rmSync(folder, { recursive: true })
  }
  const played = Object.keys(scenarios).length + timelineScenarios.length + 3
  return { suite, played, matched: played - failures.length, looks, failures, leftOut: [] }
}

const scenarios: Readonly<Record<string, (page: Page, check: Check) => Promise<void>>> = {
  'a counterexample opens on its violation': async (page, check) => {
    check('the last step', await page.chosen(), '5000')
    check('no node is folded', await page.count('#step details:not([open])'), 0)
    await page.evaluate(`location.hash = 'step=7'`)
    await page.until(`document.querySelector('#step h2').textContent.startsWith('7. ')`)
  },
  'only what can be seen is drawn': async (page, check) => {
    const rows = await page.count('svg .row')
    check('fewer than 100 rows of 5,000', rows > 5 && rows < 100, true)
    await page.press('End')
    check('the last step', await page.chosen(), '5000')
    check('its row is drawn', await page.count('#step-4999'), 1)
  },
  'keys alone step, search, filter and ask for help': async (page, check) => {
    await page.press('Home')
    for (let i = 0; i < 3; i++) await page.press('ArrowDown')
    check('after three steps', await page.chosen(), '3')
    await page.press('k')
    check('one back', await page.chosen(), '2')
    await page.press('/')
    await page.type('special')
    await page.press('Enter')
    check('the match', await page.chosen(), '4001')
    await page.press('Escape')
    await page.press('Home')
    check('before the first', await page.chosen(), '0')
    await page.press('?')
    check('help is open', await page.count('dialog[open]'), 1)
    await page.press('Escape')
    await page.focus('#nodes input')
    await page.press('Space')
    check('one node is hidden', (await page.text('#count')) !== '5000 of 5000 steps', true)
  },
  'a click shows the step, its changes and the states': async (page, check) => {
    await page.press('Home')
    await page.click('#step-4')
    check('the chosen step', await page.chosen(), '5')
    check('the panel', (await page.text('#step h2')).startsWith('5. '), true)
    check('what changed is marked', (await page.count('#step tr.changed')) > 0, true)
    check('its arrow is lit', (await page.count('svg .arrow.lit')) > 0, true)
  },
  'light and dark': async (page, check) => {
    const first = await page.attribute('html', 'data-theme')
    await page.press('t')
    check('the other one', (await page.attribute('html', 'data-theme')) !== first, true)
  },
  'hostile texts stay texts': async (page, check) => {
    await page.press('Home')
    check('no element of theirs', await page.count('#hostile'), 0)
    check('no script of theirs', await page.evaluate('window.hostile === undefined'), true)
  },
}

/** Builds a run of ten nodes and five thousand steps, with text that must be escaped in HTML. */
function large(): Story {
  const nodes = [...Array(10).keys()].map(i => i + 1)
  const steps = [...Array(5000).keys()].map((i): StoryStep => {
    const [at, from] = [i % 10, (i + 9) % 10]
    const hostile = i === 7 ? '</script><b id="hostile">x</b><script>window.hostile=1</script>' : ''
    return {
      kind: i % 50 === 49 ? 'lose' : 'deliver',
      at,
      text: `step ${i}${i === 4000 ? ' special' : ''}${hostile}`,
      changes: [`node ${at + 1} round: ${i} → ${i + 1}`],
      takes: { sent: i - 1, from, to: at, name: `Token(seq: ${i})` },
      sends: [{ to: (at + 1) % 10, name: `Token(seq: ${i + 1})` }],
      pictures: [
        {
          node: at,
          up: i % 500 < 490,
          phase: ['Gather', 'Commit', 'Operational'][i % 3] ?? '',
          fields: { round: `${i + 1}` },
        },
      ],
      network: i % 100 < 5 ? '{1, 2} {3, 4, 5, 6, 7, 8, 9, 10}' : '',
    }
  })
  const start = nodes.map(() => ({ up: true, phase: 'Gather', fields: { round: '0' } }))
  return { title: 'large', property: 'promise', text: 'a < b & c', nodes, steps, start, loop: 4990 }
}
