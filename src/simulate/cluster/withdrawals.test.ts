import { expect, test } from 'vitest'
import { shippedSpec } from './spec.ts'
import { keptTrial } from './testing/kept-run.ts'
import { mutant, play, withCibs } from './testing/play.ts'

const spec = await shippedSpec()
const grant = { at: 1500, kind: 'grant', on: ['a1'], subject: 'shop', ms: 0 }

/** The owner's machine is paused while the start of its service waits, until the other site has taken over. */
function pausedWhileWaiting(given, action) {
  const start = '<op id="shop-start" name="start" interval="0" start-delay="8s"/>'
  const trial = withCibs(keptTrial('resumed-site', given), cib =>
    cib.replace('<op id="shop-stop"', `${start}$&`).replace('loss-policy="fence"', 'loss-policy="stop"'),
  )
  const setup = { ...trial.setup, booth: { ...trial.setup.booth, lossPolicy: 'stop' } }
  return play({ ...trial, setup }, [grant, { at: 6000, kind: 'pause', action, on: ['a1'], ms: 100_000 }])
}

test.each(['suspend', 'hidden', 'stall'])('a start that has waited through a pause is withdrawn: %s', async action => {
  const { property, log } = await pausedWhileWaiting(spec, action)
  expect(property).toBeUndefined()
  expect(log).toMatch(/b1: \[shop is active.*a1: start of shop is withdrawn/s)
})

test('without that, the service runs at both sites', async () => {
  const begins = await mutant('Executor', 'config.callsWait and isWithdrawable(job.task)', 'false')
  expect((await pausedWhileWaiting(begins, 'suspend')).property).toBe('once')
})
