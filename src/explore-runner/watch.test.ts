import { describe, expect, it } from 'vitest'
import { watching } from './watch.ts'

/** Creates a watch with captured output and a manual clock. */
function watched(isTTY: boolean, maxSeconds?: number) {
  const time = { now: 1000, worked: 7 }
  const written: string[] = []
  const stderr = { isTTY, write: (text: string) => written.push(text) > 0 }
  const watch = watching(maxSeconds, stderr, { now: () => time.now, worked: () => time.worked })
  return { time, written, watch }
}

describe('a watch over several searches', () => {
  it('ends them after a minute of CPU time by default', () => {
    const { time, watch } = watched(false)
    time.now += 500
    time.worked += 59
    expect(watch.over()).toBe(false)
    time.worked += 2
    expect(watch.over()).toBe('time')
    watch.release()
  })

  it('ends them after the given wall-clock time instead', () => {
    const { time, watch } = watched(false, 90)
    time.worked += 200
    time.now += 89
    expect(watch.over()).toBe(false)
    time.now += 2
    expect(watch.over()).toBe('time')
    watch.release()
  })

  it('ends them at Ctrl-C, and removes its listener on release', () => {
    const before = process.listenerCount('SIGINT')
    const { watch } = watched(false)
    // Other tests share this process, so only the watch's own listener is called.
    process.listeners('SIGINT').at(-1)?.('SIGINT')
    expect(watch.over()).toBe('Ctrl-C')
    watch.release()
    expect(process.listenerCount('SIGINT')).toBe(before)
  })

  it('prints progress periodically, and less often without a terminal', () => {
    for (const [isTTY, lines] of [
      [false, ['10 s: at 10\n', '20 s: at 20\n']],
      [true, ['\r\x1b[K2 s: at 2', '\r\x1b[K3 s: at 3', '\r\x1b[K4 s: at 4']],
    ] as const) {
      const { time, written, watch } = watched(isTTY)
      for (let at = 0; at < 25; at++, time.now++) watch.tell(() => `at ${at}`)
      expect(written.slice(0, lines.length)).toEqual(lines)
      time.now += 10
      watch.over()
      expect(written.at(-1)).toContain('35 s: at 24')
      watch.release()
    }
  })
})
