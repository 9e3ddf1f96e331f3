import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { jsonCodec } from '../../core/codec.ts'
import { courier } from '../../explore/testing/courier.ts'
import type { App } from '../../runtime/model/app.ts'
import { loadModel } from '../../runtime/model/model.ts'
import { example } from '../../runtime/model/testing/examples.ts'
import { thorough } from '../../testing/random.ts'
import { simulate } from './simulate.ts'

const seed = 1

describe('a simulation', () => {
  test.each([
    ['Tickets', ['crash', 'crashWithin', 'reboot', 'split', 'cut', 'pause', 'lose', 'duplicate', 'delay', 'drift']],
    ['Feed', ['crash', 'reboot', 'split', 'cut', 'delay']],
    ['Leases', ['drift', 'lose']],
    ['Boards', ['split', 'reboot', 'signal']],
  ])('finds nothing in %s, whatever its world does', async (name, kinds) => {
    const { found, injected, pending } = await simulate(await example(name), { seed, runs: 15 })
    expect([found, pending]).toEqual([undefined, {}])
    expect(Object.keys(injected)).toEqual(expect.arrayContaining(kinds))
  })

  test.each([
    ['Forgetful', 'unique', /^(reboot|crash\w* restart)$/],
    ['Credulous', 'unique', /^(duplicate|delay|pause resume)$/],
    ['Patient', 'served', /^(lose|split heal|cut mend|crash\w* restart)$/],
    ['Shuffled', 'ordered', /^delay$/],
    ['NoMargin', 'alone', /^drift( \w+)?$/],
    ['Stalled', 'alone', /^(drift )?pause$/],
    ['Halves', 'one', /^(restart )*split( restart)*$/],
  ])('finds the mistake of %s, shrinks it to its cause, and replays it', async (name, property, cause) => {
    const model = await example(name)
    const { found } = await simulate(model, { seed })
    expect(found).toMatchObject({ property, repeatable: true })
    expect(found?.faults.flatMap(({ kind }) => (kind === 'signal' ? [] : kind)).join(' ')).toMatch(cause)
    if (thorough) expect((await simulate(model, { seed: found?.seed, runs: 1 })).found).toEqual(found)
    const replayed = await simulate(model, { replay: JSON.parse(JSON.stringify(found)) })
    expect(replayed.found).toEqual({ ...found, drawn: found?.faults.length })
  })

  test('leaves a model in peace until it begins', async () => {
    const { found } = await simulate(await example('StalledLater'), { seed })
    expect(found?.faults.find(one => one.kind === 'pause')?.at).toBeGreaterThan(3000)
  })

  test('keeps to the budgets, and says what it never saw', async () => {
    const { injected, unseen } = await simulate(await example('Tickets'), { seed, runs: 5 })
    expect(injected.signal).toBeLessThanOrEqual(5 * 6)
    expect(injected.pause).toBeLessThanOrEqual(5)
    expect(unseen).toEqual(['negative'])
  })
})

describe("the author's code", () => {
  const calm = { seed, faults: [] }

  test('keeps to the clock of its node, waits in a pause, and ends with a crash', async () => {
    let told: unknown[] = []
    const app: App = async node => {
      if (node.id !== 2) return
      node.onEnd(() => told.push('end'))
      for (;;) {
        node.signal({ kind: 'Want' })
        told.push([(await node.once('Got')).number, node.now()])
        await node.sleep(2000)
      }
    }
    const faults = [
      { at: 0, kind: 'drift', node: 2, rate: 2 },
      { at: 500, kind: 'pause', node: 2 },
      { at: 1500, kind: 'resume', node: 2 },
      { at: 1600, kind: 'reboot', node: 2 },
    ] as const
    const beforeRun = () => {
      told = []
    }
    await simulate(await example('Tickets'), { app, beforeRun, duration: 2600, replay: { seed, faults } })
    expect(told).toEqual([[1, 4], [2, 3004], 'end', [3, 3204], 'end'])
  })

  test('is judged by what it throws', async () => {
    const app: App = async node => {
      for (let last = 0; node.id === 2; last++) {
        node.signal({ kind: 'Want' })
        if ((await node.once('Got')).number !== last + 1) throw new Error('a gap')
        await node.sleep(1000)
      }
    }
    const { found } = await simulate(await example('Tickets'), { app, seed })
    expect(found).toMatchObject({ property: 'app', why: expect.stringContaining('a gap, at node 2'), repeatable: true })
    expect([1, 2]).toContain(found?.faults.length)
  })

  test('is told when it remembers earlier runs', async () => {
    let starts = 0
    const app = () => expect(++starts).not.toBe(30)
    expect((await simulate(await example('Tickets'), { app, seed })).report).toContain('is not reproducible')
  })

  test.runIf(thorough)('is ended when it takes no time', async () => {
    const app: App = node => {
      const again = () => node.after(0, again)
      again()
    }
    expect((await simulate(await example('Tickets'), { app, replay: calm })).flooded).toBe(1)
  })

  test('includes a codec that changes messages', async () => {
    const json = jsonCodec((await example('Tickets')).machines)
    const model = await example('Tickets', {
      codec: { ...json, decode: bytes => ({ ...json.decode(bytes), request: 1 }) },
    })
    const { found } = await simulate(model, { seed })
    expect(found?.why).toBe('{"kind":"Take","request":2} arrives as {"kind":"Take","request":1}')
  })

  test('includes an extern function of the wrong type', async () => {
    const { found } = await simulate(await example('Feed', { externs: { shout: () => 7 } }), { seed })
    expect(found?.why).toMatch(/^\S*spec\/feed.mu:\d+:\d+: extern fn shout: its result: not a string/)
  })
})

describe('a deadline in a simulation', () => {
  async function simulated(property, world) {
    const folder = mkdtempSync(path.join(tmpdir(), 'muster-deadline-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    writeFileSync(path.join(folder, 'courier.mu'), courier(property, world))
    return simulate(await loadModel('Timed', { spec: folder }), { seed, runs: 60 })
  }
  const answered = limit => `leadsTo answered: 1.waiting ~> not 1.waiting within ${limit}`
  const lossy = 'links datagram, lossy <= 1, delay 0s .. 1s'

  test('is missed after a loss that it does not allow for', async () => {
    const { found } = await simulated(answered('2s'), lossy)
    expect(found).toMatchObject({ property: 'answered', why: expect.stringContaining('was not met within 2000 ms') })
    expect((await simulated(answered('4s'), lossy)).found).toBeUndefined()
  })

  test('does not count pauses', async () => {
    const { found, injected } = await simulated(answered('2s'), 'pauses')
    expect([found, injected.pause > 0]).toEqual([undefined, true])
  })

  test('stands beside a refinement, which the report names as not checked', async () => {
    const { report } = await simulated('refines same: M { 1.waiting as 1.waiting }', '')
    expect(report).toContain('not checked: refines same')
  })
})
