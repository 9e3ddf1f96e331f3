import { chromium } from 'playwright-core'
import { until } from '../../../src/launch/until.ts'

/** A page as the suite drives it. */
export interface Page {
  readonly errors: readonly string[]
  readonly press: (key: string) => Promise<void>
  readonly type: (text: string) => Promise<void>
  readonly click: (selector: string) => Promise<void>
  readonly focus: (selector: string) => Promise<void>
  readonly count: (selector: string) => Promise<number>
  readonly text: (selector: string) => Promise<string>
  readonly attribute: (selector: string, name: string) => Promise<string | null>
  readonly evaluate: (expression: string) => Promise<unknown>
  /** Takes the first screen, or so many pixels of it from the top. */
  readonly screenshot: (file: string, height?: number) => Promise<unknown>
  /** These take a share of the element's width, from 0 to 1. */
  readonly clickAt: (selector: string, share: number) => Promise<void>
  readonly drag: (selector: string, from: number, to: number) => Promise<void>
  readonly wheel: (selector: string, pixels: number) => Promise<void>
  /** The processor time of the page's main thread since it began to load. */
  readonly cpuSeconds: () => Promise<number>
  readonly until: (expression: string) => Promise<unknown>
  /** Returns the selected step, from the page's URL. */
  readonly chosen: () => Promise<string>
  readonly resize: (width: number) => Promise<void>
  readonly close: () => Promise<void>
}

export type Check = (what: string, found: unknown, wanted: unknown) => void

const quiet = ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking']
const quieter = ['--disable-component-update', '--disable-sync']

/** A page that loads a URL for which `mayLoad` is false has an error. By default it must be complete in itself. */
export async function openBrowser(
  executablePath: string,
  mayLoad: (url: string) => boolean = () => false,
): Promise<{
  readonly open: (url: string, scheme: 'light' | 'dark') => Promise<Page>
  readonly close: () => Promise<void>
}> {
  const browser = await chromium.launch({ executablePath, headless: true, args: [...quiet, ...quieter] })
  return {
    open: async (url, colorScheme) => {
      const page = await browser.newPage({
        viewport: { width: 1400, height: 900 },
        colorScheme,
      })
      const errors: string[] = []
      page.on('pageerror', error => errors.push(String(error)))
      page.on('console', message => {
        if (message.type() === 'error') errors.push(message.text())
      })
      page.on('request', request => {
        if (request.url() !== url && !mayLoad(request.url())) errors.push(`the page loads ${request.url()}`)
      })
      async function pointIn(selector: string, share: number): Promise<[number, number]> {
        const { x = 0, y = 0, width = 0 } = (await page.locator(selector).first().boundingBox()) ?? {}
        return [x + share * width, y + 8]
      }
      const session = await page.context().newCDPSession(page)
      await session.send('Performance.enable', { timeDomain: 'threadTicks' })
      await page.goto(url)
      return {
        errors,
        press: key => page.keyboard.press(key),
        type: text => page.keyboard.type(text),
        click: selector =>
          page
            .locator(selector)
            .first()
            .click({ position: { x: 20, y: 10 } }),
        focus: selector => page.locator(selector).first().focus(),
        count: selector => page.locator(selector).count(),
        text: async selector => (await page.locator(selector).first().textContent()) ?? '',
        attribute: (selector, name_) => page.locator(selector).first().getAttribute(name_),
        evaluate: expression => page.evaluate(expression),
        screenshot: (file, height = 900) => page.screenshot({ path: file, clip: { x: 0, y: 0, width: 1400, height } }),
        clickAt: async (selector, share) => page.mouse.click(...(await pointIn(selector, share))),
        drag: async (selector, from, to) => {
          await page.mouse.move(...(await pointIn(selector, from)))
          await page.mouse.down()
          await page.mouse.move(...(await pointIn(selector, to)), { steps: 3 })
          await page.mouse.up()
        },
        wheel: async (selector, pixels) => {
          await page.mouse.move(...(await pointIn(selector, 0.5)))
          await page.keyboard.down('Control')
          await page.mouse.wheel(0, pixels)
          await page.keyboard.up('Control')
        },
        cpuSeconds: async () =>
          (await session.send('Performance.getMetrics')).metrics.find(one => one.name === 'TaskDuration')?.value ??
          Number.NaN,
        until: async expression => {
          // The page's policy forbids the `eval` with which playwright would wait.
          if (!(await until(() => page.evaluate(expression), 30_000, 50))) errors.push(`never true: ${expression}`)
        },
        chosen: async () => /step=(\d+)/.exec(page.url())?.[1] ?? '',
        resize: width => page.setViewportSize({ width, height: 800 }),
        close: () => page.close(),
      }
    },
    close: () => browser.close(),
  }
}
