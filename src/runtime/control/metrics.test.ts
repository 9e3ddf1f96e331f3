import { createConnection } from 'node:net'
import * as fc from 'fast-check'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { type Clock, realClock } from '../host/clock.ts'
import { escapeLabel, type Measured, metricsText } from './metrics.ts'
import { type MetricsServer, openMetrics, readListen } from './metrics-server.ts'

const measured: Measured = {
  status: {
    node: 1,
    incarnation: 2,
    ring: '1.c',
    members: [1, 2],
    uptime: 1500,
    counters: { sent: 3, 'too short': 1 },
  },
  quorum: {
    node: 1,
    provider: 'corosync_votequorum',
    quorate: true,
    flags: [],
    expectedVotes: 5,
    highestExpected: 6,
    totalVotes: 4,
    quorum: 3,
    members: [
      { node: 1, name: 'a"b\\c', votes: 3 },
      { node: 2, name: 'n2' },
    ],
  },
  tally: { steps: 9, tokens: 4, deliveries: 5, rings: 1, gathers: 1, quorumChanges: 1 },
  address: '127.0.0.1',
  up: true,
}

describe('the text of metrics', () => {
  test("has ha_cluster_exporter's names and labels, and our own", () => {
    const lines = metricsText(measured).split('\n')
    expect(lines).toEqual(
      expect.arrayContaining([
        '# TYPE ha_cluster_corosync_quorate gauge',
        'ha_cluster_corosync_quorate 1',
        'ha_cluster_corosync_quorum_votes{type="expected_votes"} 5',
        'ha_cluster_corosync_quorum_votes{type="highest_expected"} 6',
        'ha_cluster_corosync_quorum_votes{type="total_votes"} 4',
        'ha_cluster_corosync_quorum_votes{type="quorum"} 3',
        'ha_cluster_corosync_member_votes{node_id="1",node="a\\"b\\\\c",local="true"} 3',
        'ha_cluster_corosync_rings{ring_id="1.c",node_id="1",number="0",address="127.0.0.1"} 1',
        'ha_cluster_corosync_ring_errors 0',
        '# TYPE muster_datagrams_total counter',
        'muster_datagrams_total{outcome="too short"} 1',
        'muster_uptime_seconds 1.5',
        'muster_starts_total 3',
      ]),
    )
    // A member that has not announced its votes has no sample, and a ring on which sending fails is faulty.
    expect(lines.filter(line => line.includes('node_id="2"'))).toEqual([])
    expect(metricsText({ ...measured, up: false })).toContain('ha_cluster_corosync_ring_errors 1\n')
    expect(metricsText({ ...measured, quorum: undefined })).not.toMatch(/corosync_(quor|member)/)
  })
  test('prints the help and type of each metric once, before its samples', () => {
    const lines = metricsText(measured).trimEnd().split('\n')
    const names = lines.flatMap(line => /^# TYPE (\S+)/.exec(line)?.[1] ?? [])
    expect(new Set(names).size).toBe(names.length)
    let current = ''
    for (const line of lines) {
      current = /^# TYPE (\S+)/.exec(line)?.[1] ?? current
      if (!line.startsWith('#')) expect(/^[a-z_]+/.exec(line)?.[0]).toBe(current)
    }
  })
  test('escapes any label value onto one line, reversibly', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string({ unit: 'binary' }), fc.stringMatching(/^[\\"\nn]*$/)), value => {
        const escaped = escapeLabel(value)
        expect(escaped).not.toMatch(/\n|(?<!\\)(?:\\\\)*"/)
        expect(escaped.replace(/\\([\\n"])/g, (_, c) => (c === 'n' ? '\n' : c))).toBe(value)
      }),
    )
  })
})

describe('where to listen', () => {
  test.each([
    ['9664', { address: '127.0.0.1', port: 9664 }],
    ['0.0.0.0:1', { address: '0.0.0.0', port: 1 }],
    ['[::1]:65535', { address: '::1', port: 65535 }],
    ['', null],
    [':1', null],
    ['65536', null],
    ['localhost:1', null],
    ['::1:80', null],
    ['[127.0.0.1]:80', null],
    ['1.2.3.4', null],
    ['-1', null],
  ])('%j', (text, listen) => {
    expect(readListen(text)).toEqual(listen)
  })
})

describe('the server', () => {
  const open: MetricsServer[] = []
  afterEach(async () => {
    for (const one of open.splice(0)) await one.close()
  })
  async function serve(text: () => string | undefined = () => 'up 1\n', clock?: Clock): Promise<string> {
    const server = await openMetrics({ address: '127.0.0.1', port: 0 }, text, {}, clock)
    open.push(server)
    return server.url
  }
  /** Sends these bytes, and returns the response once the server closes the connection. */
  const send = (url: string, bytes: string | Uint8Array) =>
    new Promise<string>(resolve => {
      const client = createConnection(Number(new URL(url).port), '127.0.0.1', () => client.write(bytes))
      let text = ''
      client.on('data', more => (text += more))
      client.on('error', () => undefined)
      client.on('close', () => resolve(text))
    })

  test('answers a scrape, and nothing else', async () => {
    const url = await serve()
    const scraped = await fetch(url)
    expect(scraped.headers.get('content-type')).toBe('text/plain; version=0.0.4; charset=utf-8')
    expect([scraped.status, await scraped.text()]).toEqual([200, 'up 1\n'])
    expect((await fetch(`${url}?x=1`)).status).toBe(200)
    expect((await fetch(new URL('/', url))).status).toBe(404)
    expect((await fetch(url, { method: 'POST', body: 'x' })).status).toBe(405)
    expect(await (await fetch(url, { method: 'HEAD' })).text()).toBe('')
    expect((await fetch(await serve(() => undefined))).status).toBe(503)
  })
  test('closes the connection on a malformed request, and answers the next', async () => {
    const url = await serve()
    expect(await send(url, '\0\x01garbage\r\n\r\n')).toBe('')
    expect(await send(url, `GET /metrics HTTP/1.1\r\nx: ${'y'.repeat(100_000)}\r\n\r\n`)).toBe('')
    expect(await send(url, `GET ${'/'.repeat(50_000)} HTTP/1.1\r\n\r\n`)).toBe('')
    expect(await send(url, `GET ${'/'.repeat(5_000)}%00 HTTP/1.1\r\nhost: x\r\n\r\n`)).toMatch(/^HTTP\/1\.1 404/)
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 300 }), async bytes => {
        await send(url, Buffer.concat([bytes, Buffer.from('\r\n\r\n\r\n\r\n')]))
      }),
      { numRuns: 100 },
    )
    expect((await fetch(url)).status).toBe(200)
  })
  test('on loopback, serves further documents only under a name of loopback', async () => {
    const page = { '/': { type: 'text/html', body: () => 'page' } }
    const server = await openMetrics({ address: '127.0.0.1', port: 0 }, () => 'up 1\n', page)
    open.push(server)
    const statusOf = async (path: string, host: string) =>
      (await send(server.url, `GET ${path} HTTP/1.0\r\n${host && `host: ${host}\r\n`}\r\n`)).split(' ')[1]
    for (const host of ['localhost', 'LOCALHOST:8000', '127.0.0.1:9664', '[::1]:9664'])
      expect(await statusOf('/', host), host).toBe('200')
    for (const host of ['', 'example.org', 'localhost.example.org', '127.0.0.1.example.org', '[::2]'])
      expect(await statusOf('/', host), host).toBe('403')
    expect(await statusOf('/metrics', 'example.org')).toBe('200')
    expect(await statusOf('/constructor', 'localhost')).toBe('404')
    const { headers } = await fetch(new URL('/', server.url))
    expect(headers.get('content-security-policy')).toContain("default-src 'none'")
  })
  test('answers only the first of pipelined requests', async () => {
    const text = vi.fn(() => 'up 1\n')
    let now = 0
    const url = await serve(text, { ...realClock, now: () => (now += 2000) })
    const answers = await send(url, 'GET /metrics HTTP/1.1\r\nhost: a\r\n\r\n'.repeat(1000))
    expect([answers.match(/^(?:HTTP|up 1)/gm), text.mock.calls.length]).toEqual([['HTTP', 'up 1'], 1])
  })
  test('computes a document once a second', async () => {
    let now = 0
    const url = await serve(() => `at ${now}`, { ...realClock, now: () => now })
    const seen: string[] = []
    for (; now < 2000; now += 500) seen.push(await (await fetch(url)).text())
    expect(seen).toEqual(['at 0', 'at 0', 'at 1000', 'at 1000'])
  })
  test('holds 16 connections, for 5 s each until their request, and the oldest makes room for a scraper', async () => {
    const after = vi.fn((_ms: number, _act: () => void) => () => undefined)
    const url = await serve(undefined, { ...realClock, after })
    const slow: Promise<string>[] = []
    for (let count = 1; count <= 16; count++) {
      slow.push(send(url, 'GET /met'))
      await vi.waitFor(() => expect(after).toHaveBeenCalledTimes(count), { interval: 1, timeout: 10_000 })
    }
    expect([(await fetch(url)).status, await slow[0]]).toEqual([200, ''])
    for (const [ms, expire] of after.mock.calls) if (ms === 5000) expire()
    expect(await Promise.all(slow)).toEqual(Array(16).fill(''))
  })
  test('rejects when the address is taken', async () => {
    const url = await serve()
    await expect(openMetrics({ address: '127.0.0.1', port: Number(new URL(url).port) }, () => '')).rejects.toThrow(
      /EADDRINUSE/,
    )
  })
})
