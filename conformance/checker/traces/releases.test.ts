import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { loadDaemonSpecs } from '../../../src/spec-loader/daemons.ts'
import { linkRelease } from './linked-release.ts'
import { conformAcrossReleases } from './releases.ts'
import { rules } from './runtime/rules.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-releases-'))
afterAll(() => rmSync(folder, { recursive: true }))

test('a file that spans an upgrade is checked before and after it', async () => {
  const before = gunzipSync(readFileSync('traces/2026-12-26-dc21f0e0/ticket-changes-sites.accepted.jsonl.gz'))
  const after = readFileSync('traces/ticket-changes-sites.accepted.jsonl', 'utf8')
    .replaceAll('"incarnation":0,"stack"', '"incarnation":1,"stack"')
    .replace(/"time":([\d.]+)/g, (_, time) => `"time":${Number(time) + 20_000}`)
  const file = path.join(folder, 'upgraded.jsonl')
  writeFileSync(file, before + after)
  expect(await conformAcrossReleases([file], await linkRelease((await loadDaemonSpecs()).program))).toMatchObject({
    judgement: 'accepted',
    events: (before + after).match(/"input":/g).length,
    properties: expect.arrayContaining(['GrantsApart']),
    notes: expect.arrayContaining(['properties between nodes that ran different releases']),
  })
})

test('the manual has the rules for the runtime as the checker states them', () => {
  const rows = Object.entries(rules).map(([name, text]) => `| \`${name}\` | ${text} |\n`)
  expect(readFileSync('src/docs/conform.md', 'utf8')).toContain(`|---|---|\n${rows.join('')}\n`)
})
