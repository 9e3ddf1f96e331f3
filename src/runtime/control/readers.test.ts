import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createConnection } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { ask } from './control.ts'
import { serveReaders } from './readers.ts'

async function serving(answer) {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-readers-'))
  const file = path.join(folder, 'readers')
  const close = await serveReaders(file, answer)
  onTestFinished(() => {
    close()
    rmSync(folder, { recursive: true })
  })
  return file
}

test.each([
  { do: 'stop' },
  { do: 'cib' },
  { do: 'frames' },
  { do: 'watch' },
  { do: 'tool', tool: 'crm_attribute', args: ['--pattern', '(a+)+$'] },
  { do: 'attributes', node: 'a'.repeat(5000) },
])('a reader is refused $do, and the daemon does not see it', async request => {
  const seen = []
  const file = await serving(one => seen.push(one))
  await expect(ask(file, request)).rejects.toMatchObject({ code: 'denied' })
  expect(seen).toEqual([])
})

test('secret attributes are masked', async () => {
  const attribute = (name, value) => ({ name, value, written: value })
  const file = await serving(() => ({ attributes: [attribute('db_password', 'swordfish'), attribute('rack', '3')] }))
  expect(await ask(file, { do: 'attributes' })).toEqual({
    attributes: [attribute('db_password', '***'), attribute('rack', '3')],
  })
})

test('after each answer, readers wait for several times as long as it took', async () => {
  const spans = []
  const file = await serving(() => {
    const from = performance.now()
    while (performance.now() < from + 10);
    spans.push([from, performance.now()])
    return {}
  })
  await Promise.all([1, 2, 3].map(() => ask(file, { do: 'status' }, 60_000)))
  for (const at of [1, 2]) expect(spans[at][0] - spans[at - 1][1]).toBeGreaterThan(80)
})

test('a reader that sends nothing delays no other', async () => {
  const file = await serving(() => ({ quorate: true }))
  const silent = createConnection(file)
  await once(silent, 'connect')
  expect(await ask(file, { do: 'status' })).toEqual({ quorate: true })
  silent.destroy()
})
