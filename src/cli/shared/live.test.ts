import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { controlPath, openControl } from '../../runtime/control/control.ts'
import { nodeAt } from './live.ts'

test.each([{ do: 'of-a-later-release' }, { do: 'cib', later: true }])(
  'a daemon that lacks %j is older',
  async request => {
    const folder = mkdtempSync(path.join(tmpdir(), 'muster-live-'))
    const control = await openControl(controlPath(folder), { answer: () => null, gone: () => undefined })
    onTestFinished(() => control.close().then(() => rmSync(folder, { recursive: true })))
    await expect(nodeAt(folder)(request)).rejects.toThrow(/^the running daemon has an earlier release/)
  },
)
