/* `npm run picture` runs the tour, and replaces the README's picture with a screenshot of the tour's page. */
import { execFileSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import path from 'node:path'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { openBrowser } from './browser.ts'
import { executablePath } from './chromium.ts'

const output = execFileSync(process.execPath, [mainProgram, 'tour', '--json'], {
  stdio: ['ignore', 'pipe', 'inherit'],
  encoding: 'utf8',
})
const { page: file } = JSON.parse(output) as { readonly page: string }
const browser = await openBrowser(executablePath)
try {
  const page = await browser.open(`file://${file}`, 'light')
  const height = await page.evaluate(`Math.min(900, document.getElementById('panel').getBoundingClientRect().bottom)`)
  await page.screenshot(path.join(packageRoot(), 'src/docs/failover.png'), Number(height))
} finally {
  await browser.close()
  rmSync(path.dirname(file), { recursive: true })
}
