import { existsSync, mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { executablePath } from '../suites/viewer/chromium.ts'
import { simulateStores } from '../suites/viewer/simulated.ts'
import { median } from './figures.ts'
import { measuredCommand } from './measured-check.ts'

const ms = Number(process.env.MUSTER_MINUTES ?? 24 * 60) * 60_000
const [nodes, resources, incidents] = [5, 100, 10]

/** The page of a simulated day in which a node crashes ten times: its size, its cost beside `conform`, and the time to draw it. */
export async function benchTimeline(line: (what: string, value: string) => void): Promise<void> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-timeline-'))
  const [stores, file] = [path.join(folder, 'stores'), path.join(folder, 'day.html')]
  const acts = Array.from({ length: incidents }, (_, i) => {
    const [at, node] = [Math.round(((i + 0.5) * ms) / incidents), 1 + (i % nodes)]
    return [{ at, kind: 'crash', node } as const, { at: at + 60_000, kind: 'start', node } as const]
  }).flat()
  try {
    await simulateStores(stores, { nodes, resources: resources - 1, ms, acts })
    const checked = measuredCommand(['conform', '--json', stores])
    const { judgement, events } = JSON.parse(checked.stdout)
    const shown = measuredCommand(['show', stores, '--report', `html=${file}`])
    const cost = ({ cpuSeconds, peakBytes }: typeof shown): string =>
      `${cpuSeconds.toFixed(1)} CPU s, ${Math.round(peakBytes / 1e6)} MB`
    line(`conform of ${ms / 3_600_000} h, ${events} events, ${judgement}`, cost(checked))
    line('show', `${cost(shown)}, ${(shown.cpuSeconds / checked.cpuSeconds).toFixed(2)} times the CPU`)
    line('the page', `${(statSync(file).size / 1e6).toFixed(1)} MB`)
    if (existsSync(executablePath)) line('Chromium draws it in', await drawingTime(file))
  } finally {
    if (process.env.MUSTER_KEEP) line('the stores and the page are in', folder)
    else rmSync(folder, { recursive: true })
  }
}

/** From the beginning of the navigation until a frame with the tracks has been painted. */
async function drawingTime(file: string): Promise<string> {
  const browser = await (await import('../suites/viewer/browser.ts')).openBrowser(executablePath)
  const painted = 'new Promise(done => requestAnimationFrame(() => setTimeout(() => done(performance.now()))))'
  const [times, cpu] = [[] as number[], [] as number[]]
  let position = ''
  try {
    for (let round = 0; round < 3; round++) {
      const page = await browser.open(`file://${file}`, 'light')
      times.push(Number(await page.evaluate(painted)))
      cpu.push(await page.cpuSeconds())
      position = await page.text('#position')
      await page.close()
    }
  } finally {
    await browser.close()
  }
  return `${(median(times) / 1000).toFixed(2)} s, ${median(cpu).toFixed(2)} CPU s of its main thread, on ${position}`
}
