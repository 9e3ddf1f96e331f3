import { execFileSync } from 'node:child_process'
import { cpSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Check, Page } from './browser.ts'

const markup = '<b id="hostile">x</b><script>window.hostile=1</script>'

/** Runs `muster show` on a tarball with a recorded power loss, 1,500 earlier events and one with markup. Returns the page's path. */
export function incidentPage(folder: string): string {
  cpSync(path.join(packageRoot(), 'conformance/examples/incidents/power-loss'), path.join(folder, 'report'), {
    recursive: true,
  })
  const earlier = Array.from({ length: 1_500 }, (_, i) => {
    const time = new Date(i * 30_000).toISOString().slice(11, 19)
    return `Dec 24 ${time} op1 pacemaker-controld[9]:  notice: Result of stop operation for job${i} on op1: ok\n`
  })
  const hostile = `Dec 24 23:00:00 op2 Filesystem(data)[7]: ERROR: ${markup}\n`
  writeFileSync(path.join(folder, 'report', 'messages'), earlier.join('') + hostile)
  execFileSync('tar', ['-czf', 'report.tar.gz', 'report'], { cwd: folder })
  const main = path.join(packageRoot(), 'dist/src/cli/main.js')
  execFileSync(process.execPath, [main, 'show', 'report.tar.gz', '--report', 'html=incident.html'], { cwd: folder })
  return path.join(folder, 'incident.html')
}

export async function incident(page: Page, check: Check): Promise<void> {
  const texts = (selector: string) =>
    page.evaluate(`[...document.querySelectorAll('${selector}')].map(one => one.textContent)`)
  check('the answer', (await page.text('.answer strong')).startsWith('What: op3 was fenced by op1'), true)
  check('the lanes', await texts('#heads b'), ['op1 (node 1)', 'op2 (node 2)', 'op3 (node 3)'])
  check('a track for each node', ((await texts('#names .name b')) as string[]).slice(0, 3), ['op1', 'op2', 'op3'])
  check('the outage is shaded, with its length', /^down about \d+ s$/.test(await page.text('#plot .length')), true)
  check('all events are there', (await page.count('.row')) > 1_500, true)
  check('markup is text', await page.evaluate(`document.body.textContent.includes(${JSON.stringify(markup)})`), true)
  check('and does nothing', await page.evaluate('window.hostile === undefined'), true)
  await page.click('.answer a.recovery')
  check(
    'a link leads to its event',
    /vip was started on op2.*op2-pacemaker\.log:75/.test(await page.text('.row:target')),
    true,
  )
  const inLane = `(() => {
    const [card, lane] = [document.querySelector('.row:target .card'), document.querySelectorAll('#heads b')[1]].map(one => one.getBoundingClientRect())
    return lane.left <= card.left && card.right <= lane.right && lane.bottom <= card.top && card.bottom <= innerHeight
  })()`
  check('which is in sight, in the lane of its node', await page.evaluate(inLane), true)
  check('the outage begins with the trigger', (await page.text('.row.down')).includes('to op3 went down'), true)
  await page.focus('#chains')
  await page.press('Space')
  check('the chains alone', await page.count('.row:not([hidden])'), await page.count('.row:has(.linked)'))
  await page.resize(380)
  check(
    'nothing is wider than a phone',
    await page.evaluate('document.documentElement.scrollWidth <= innerWidth'),
    true,
  )
}

/** Runs `muster show` on a tarball with a recorded standby and its `pe-input` file. Returns the page's path. */
export function replayPage(folder: string): string {
  const examples = path.join(packageRoot(), 'conformance/examples')
  execFileSync('tar', ['-czf', 'standby.tar.gz', '-C', examples, 'transitions'], { cwd: folder })
  const main = path.join(packageRoot(), 'dist/src/cli/main.js')
  execFileSync(process.execPath, [main, 'show', 'standby.tar.gz', '--report', 'html=replay.html'], { cwd: folder })
  return path.join(folder, 'replay.html')
}

export async function replay(page: Page, check: Check): Promise<void> {
  const standby = '.replay:has-text("pe-input-2.bz2")'
  await page.evaluate(`document.querySelectorAll('details').forEach(one => { one.open = true })`)
  check(
    'the file, without its folder',
    await page.text(`${standby} h2`),
    'The replay of pe-input-2.bz2 matches the log:',
  )
  check(
    'actions, cause and remedy',
    /^actionsMove address \(beta → .*causebeta is in standby.*avoidkeep beta out of standby/.test(
      await page.text(`${standby} dl`),
    ),
    true,
  )
  await page.resize(380)
  const fits = `[...document.querySelectorAll('.replay dt')].every(one => {
    const [label, text] = [one, one.nextSibling].map(part => part.getBoundingClientRect())
    return label.top === text.top && label.right <= text.left && text.width > 150 && text.right <= innerWidth
  })`
  check('each text stands beside its label, on a phone too', await page.evaluate(fits), true)
}
