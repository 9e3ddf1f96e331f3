import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Check, Page } from './browser.ts'
import { diagram, isDiagramOpen } from './timeline.ts'

/** Runs `muster show` on a trace in which node 3 has replaced its own file when it restarted. Returns the page's path. */
export function tracePage(folder: string): string {
  const lines = readFileSync(path.join(packageRoot(), 'traces/crash-and-return.accepted.jsonl'), 'utf8')
    .trim()
    .split('\n')
  const records = lines.map(line => JSON.parse(line))
  const restart = records.findLastIndex(one => one.node === 3 && one.muster === 'trace')
  const kept = lines.filter((_, i) => records[i].node !== 3 || i >= restart)
  writeFileSync(path.join(folder, 'restarted.jsonl'), `${kept.join('\n')}\n`)
  const main = path.join(packageRoot(), 'dist/src/cli/main.js')
  execFileSync(process.execPath, [main, 'show', 'restarted.jsonl', '--report', 'html=trace.html'], { cwd: folder })
  return path.join(folder, 'trace.html')
}

export async function trace(page: Page, check: Check): Promise<void> {
  check('a ring without resources has a track for each node', await page.count('#names .name'), 3)
  await page.click('#diagram')
  await page.until(isDiagramOpen)
  await page.press('Home')
  await page.until(`${diagram}.querySelector('#step-0')`)
  const lines = `[...${diagram}.querySelectorAll('svg line[y2="24"]')].map(one => one.dataset.node)`
  check('node 2 has yet to start, and node 3 ran before its trace', await page.evaluate(lines), ['0', '2'])
  const sent = `JSON.parse(${diagram}.getElementById('story').textContent).steps.flatMap(one => one.sends)[0].name`
  check('a message has its fields', /^Join\(\w+: .*\)$/.test(String(await page.evaluate(sent))), true)
}
