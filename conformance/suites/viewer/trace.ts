import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Check, Page } from './browser.ts'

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
  /** For each node, whether its lifeline is solid in the first row. */
  const solid = `[...document.querySelectorAll('svg line[stroke-width]')].slice(0, 3).map(one => !one.hasAttribute('stroke-dasharray'))`
  check('node 2 has yet to start, and node 3 ran before its trace', await page.evaluate(solid), [true, false, true])
  const row = await page.text('svg .row:has-text("receives Join") text:not(.soft)')
  check('a row has the fields of its message', /receives Join\(\w+: .*\) from \d/.test(row), true)
}
