import { execFileSync } from 'node:child_process'
import { cpSync } from 'node:fs'
import path from 'node:path'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Check, Page } from './browser.ts'
import { simulateStores } from './simulated.ts'

const markup = 'z<img/id=hostile/src=x/onerror=window.hostile=1>'
/** An expression for the document of the sequence diagram. */
export const diagram = `document.querySelector('iframe').contentDocument`
/** An expression that holds once the diagram has loaded and has jumped to its step. */
export const isDiagramOpen = `document.querySelector('iframe').ariaBusy === 'false'`

/** In `failovers`, node-2 crashes with `web` at 30 s, and node-1 is cut off at 90 s. The name of node 3 is markup. */
export async function timelinePages(folder: string): Promise<Record<'failovers' | 'rejected', string>> {
  const acts = [
    { at: 30_000, kind: 'crash', node: 2 },
    { at: 60_000, kind: 'start', node: 2 },
    { at: 90_000, kind: 'split', groups: [[1], [2, 3]] },
  ] as const
  await simulateStores(path.join(folder, 'stores'), {
    nodes: 3,
    resources: 2,
    ms: 120_000,
    acts,
    names: ['node-1', 'node-2', markup],
  })
  cpSync(path.join(packageRoot(), 'traces/pair-split.rejected.jsonl'), path.join(folder, 'rejected.jsonl'))
  const show = (input: string, page: string): string => {
    execFileSync(process.execPath, [mainProgram, 'show', input, '--report', `html=${page}`], { cwd: folder })
    return path.join(folder, page)
  }
  return { failovers: show('stores', 'failovers.html'), rejected: show('rejected.jsonl', 'rejected.html') }
}

/** Counts the pairs of these elements whose texts overlap, and the texts that reach beyond the window. */
export function overlapsOf(selector: string, root = 'document'): string {
  return `(() => {
    const boxes = [...${root}.querySelectorAll('${selector}')].map(one => one.getBoundingClientRect()).filter(one => one.width > 0)
    const meet = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1
    return boxes.filter((a, i) => a.right > ${root}.defaultView.innerWidth || boxes.some((b, j) => j < i && meet(a, b))).length
  })()`
}

export const labels = '.bar span, .length, .flag, #axis text'

async function visibleOf(page: Page): Promise<[from: number, length: number]> {
  const [from, until] = await Promise.all(
    ['data-from', 'data-until'].map(async one => Number(await page.attribute('#plot', one))),
  )
  return [from as number, (until as number) - (from as number)]
}

async function clickTime(page: Page, at: number): Promise<void> {
  const [from, length] = await visibleOf(page)
  await page.clickAt('#axis', (at - from) / length)
}

interface Scenario {
  readonly name: string
  readonly page: 'failovers' | 'rejected'
  readonly play: (page: Page, check: Check) => Promise<void>
}

export const timelineScenarios: readonly Scenario[] = [
  {
    name: 'a timeline opens on the latest incident, and names stay text',
    page: 'failovers',
    play: async (page, check) => {
      check('the verdict', (await page.text('#verdict')).startsWith('✓ accepted All '), true)
      check(
        'the incident',
        /^At 00:01:(29|30) node-1 was cut off from .* moved from node-1 to .*\. \S+ was down for/.test(
          await page.text('#incident'),
        ),
        true,
      )
      const [from, length] = await visibleOf(page)
      check('which fills the view', from > 60_000 && from < 89_000 && length < 30_000, true)
      check('overlapping labels', await page.evaluate(overlapsOf(labels)), 0)
      await page.press('p')
      check('the one before', /^At 00:00:(29|30) node-2 fell silent/.test(await page.text('#incident')), true)
      check('its outage has a length', /^down at most [67]\.\d s$/.test(await page.text('.length')), true)
      const pattern = (look: string): string =>
        `getComputedStyle(document.querySelector('#legend .${look}')).backgroundImage`
      check(
        'unknown time has a pattern of its own',
        await page.evaluate(`new Set([${['unknown', 'stopped', 'up'].map(pattern)}]).size`),
        3,
      )
      check('a name is text', (await page.text('#names')).includes(markup), true)
      check(
        'and does nothing',
        await page.evaluate('window.hostile === undefined && !document.querySelector("img")'),
        true,
      )
    },
  },
  {
    name: 'mouse and keys zoom, pan and filter',
    page: 'failovers',
    play: async (page, check) => {
      async function change(what: string, act: () => Promise<void>, moves: number, grows: number): Promise<void> {
        const [from, length] = await visibleOf(page)
        await act()
        await page.until(`document.getElementById('plot').dataset.from !== '${from}'`)
        const [next, now] = await visibleOf(page)
        check(what, [Math.sign(Math.round(next - from)), Math.sign(Math.round(now - length)) + 0], [moves, grows])
      }
      await change('W zooms in', () => page.press('w'), 1, -1)
      await change('A pans to the left', () => page.press('a'), -1, 0)
      await change('a drag pans', () => page.drag('#plot', 0.6, 0.4), 1, 0)
      await change('the wheel zooms out', () => page.wheel('#plot', 100), -1, 1)
      await page.press('0')
      check('0 shows all', (await visibleOf(page))[1] > 119_000, true)
      check('overlapping labels', await page.evaluate(overlapsOf(labels)), 0)
      await page.press('/')
      await page.type('web')
      check('the filter leaves one track', await page.text('#names'), 'Resourcesweb')
      await page.type('x')
      check('or says that it leaves none', await page.text('#empty:not([hidden])'), 'No name contains "webx".')
    },
  },
  {
    name: 'a moment has the status of each partition',
    page: 'failovers',
    play: async (page, check) => {
      await clickTime(page, 92_000)
      check('one ring before the detection', await page.count('.partition'), 1)
      await page.press('p')
      await clickTime(page, 38_000)
      check('a fenced node', (await page.text('.partition')).includes('node-2offline, fenced'), true)
    },
  },
  {
    name: 'an action has its reason, and leads to its steps',
    page: 'failovers',
    play: async (page, check) => {
      await page.press('p')
      await page.clickAt('.mark.start[title*="start of web"]', 0.5)
      check(
        'the reason',
        /WhyThe cluster decided to move web from node-2 to .*: node-2 is lost/.test(await page.text('#details')),
        true,
      )
      await page.click('#details .to-steps')
      await page.until(isDiagramOpen)
      const step = await page.evaluate(`${diagram}.querySelector('#step h2').textContent`)
      check('its step, with the name of the spec', String(step).includes('emits RunAgent(start of web)'), true)
      check('overlapping labels', await page.evaluate(overlapsOf('#picture text', diagram)), 0)
      await page.press('/')
      await page.type('falls silent')
      await page.press('Enter')
      check('a lost message', await page.evaluate(`${diagram}.querySelectorAll('.arrow.lost').length > 0`), true)
      const ended = `(() => {
        const end = ${diagram}.querySelector('.end:not(.lost)').getBoundingClientRect()
        const lines = [...${diagram}.querySelectorAll('line[data-node="1"]')].map(one => one.getBoundingClientRect().bottom)
        return lines.length > 0 && lines.every(bottom => bottom <= end.bottom)
      })()`
      check('the line of the dead node ends', await page.evaluate(ended), true)
      check('markup does nothing', await page.evaluate(`!${diagram}.querySelector('img')`), true)
    },
  },
  {
    name: 'a rejected trace opens on its step',
    page: 'rejected',
    play: async (page, check) => {
      check('the verdict', (await page.text('#verdict b')).trim(), '✕ rejected')
      const sentence = /event 106 of node 1 was rejected by the property oneQuorate: separate partitions had quorum/
      check('the sentence', sentence.test(await page.text('#incident')), true)
      await page.click('#details tr:has-text("rejected") .to-steps')
      await page.until(isDiagramOpen)
      const marked = `[...${diagram}.querySelectorAll('.row:is(.rejected, .chosen)')].map(one => [one.id, one.classList.length])`
      check('one row is marked and chosen', await page.evaluate(marked), [['step-198', 3]])
    },
  },
  {
    name: 'a phone shows the times, the flags at their lines, and the details of a selection',
    page: 'failovers',
    play: async (page, check) => {
      await page.resize(420)
      await page.until('innerWidth === 420')
      await page.press('p')
      check('the labels of the axis', (await page.count('#axis text')) >= 2, true)
      check('overlapping labels', await page.evaluate(overlapsOf(labels)), 0)
      const apart = `[...document.querySelectorAll('.flag')].filter(flag => {
        const [own, pole] = [flag, flag.previousSibling].map(one => one.getBoundingClientRect())
        return Math.min(Math.abs(own.left - pole.left), Math.abs(own.right - pole.left)) > 2
      }).length`
      check('flags away from their lines', await page.evaluate(apart), 0)
      await page.press('ArrowRight')
      const box = `document.querySelector('#details h2').getBoundingClientRect()`
      check(
        'the details are in the window',
        await page.evaluate(`${box}.top >= 0 && ${box}.bottom <= innerHeight`),
        true,
      )
    },
  },
]
