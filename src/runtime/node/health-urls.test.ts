import { expect, onTestFinished, test } from 'vitest'
import { openMetrics } from '../control/metrics-server.ts'
import { healthAt } from './health-urls.ts'

test('a load balancer gets 200 or 503 with any method, and 404 for an unknown resource', async () => {
  let quorate = true
  const sources = { status: () => ({ quorate }), resources: () => undefined, controller: undefined }
  const listen = { address: '127.0.0.1', port: 0 }
  const server = await openMetrics(
    listen,
    () => '',
    {},
    undefined,
    path => healthAt(path, sources),
  )
  onTestFinished(server.close)
  async function asked(path: string, method = 'GET') {
    const answer = await fetch(new URL(path, server.url), { method })
    return [answer.status, await answer.text()]
  }
  expect(await asked('/health', 'OPTIONS')).toEqual([200, '{"healthy":true,"problems":[]}\n'])
  quorate = false
  expect(await asked('/health')).toEqual([503, '{"healthy":false,"problems":["quorum"]}\n'])
  expect((await asked('/health/resource/web'))[0]).toBe(404)
})
