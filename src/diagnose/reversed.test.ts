import { expect, test } from 'vitest'
import { routine } from '../../conformance/bench/log-mix.ts'
import { type LoggedLine, linesOf } from './lines.ts'
import { reversed } from './reversed.ts'

async function all(batches: AsyncIterable<readonly LoggedLine[]>): Promise<LoggedLine[]> {
  const lines: LoggedLine[] = []
  for await (const batch of batches) lines.push(...batch)
  return lines
}

test('lines come back as they were, the last first', async () => {
  const odd = `\n\n\n...\n\0\0\n[TOTEM ] A new membership (1.9) was formed.\n Members left: 3\nm\u00e4rz >\n${'x'.repeat(20_000)}\n`
  const pieces = async function* () {
    for (const piece of routine('corosync', 'alpha', 60_000)) yield Buffer.from(piece + odd)
    yield Buffer.from('no end')
  }
  const lines = () => linesOf({ file: 'log', pieces })
  expect(await all(reversed(lines()))).toEqual((await all(lines())).reverse())
})
