import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import type { ReplayedAnswer } from '../../diagnose/replay/replay.ts'
import { reportAnswers } from '../../diagnose/report/text.ts'
import { logFileOf } from '../shared/read-logs.ts'
import { incidentIn } from './logs.ts'
import type { InputSources } from './replays.ts'
import { conformSupport } from './support.ts'

/** Recorded with Pacemaker 2.1.5: transition 2 moves two resources off a node in standby. */
const recorded = path.join(import.meta.dirname, '..', '..', '..', 'conformance', 'examples', 'transitions')
const real = readFileSync(path.join(recorded, 'pacemaker.log'), 'utf8').replace(/.*00:01:\d\d.*\n/g, '')
const input = path.join(recorded, 'pe-input-2.bz2')
const top = mkdtempSync(path.join(tmpdir(), 'muster-replay-'))
afterAll(() => rmSync(top, { recursive: true }))

/** Creates a folder with the log under var/log, and with copies of `files` at the given paths. */
function host(log: string, files: Record<string, string> = {}): string {
  const folder = mkdtempSync(path.join(top, 'host-'))
  mkdirSync(path.join(folder, 'var/log'), { recursive: true })
  writeFileSync(path.join(folder, 'var/log/messages'), log)
  for (const [name, source] of Object.entries(files)) cpSync(source, path.join(folder, name))
  return folder
}

async function move(folder: string, sources: Partial<InputSources> = {}) {
  const log = { file: path.join(folder, 'var/log/messages'), node: undefined }
  const incident = await incidentIn([log], file => file, { files: [], reports: [], ...sources })
  const answers: ReplayedAnswer[] = incident?.answers.filter(({ kind }) => kind === 'move') ?? []
  return { replay: answers[0]?.replay, text: reportAnswers(answers).replace(/\s+/g, ' ') }
}

test.each(['var/log', 'var/log/pengine', 'var/lib/pacemaker/pengine'])('an input in %s is replayed', async folder => {
  const { text } = await move(host(real, { [`${folder}/pe-input-2.bz2`]: input }))
  expect(text).toMatch(
    /The replay of pe-input-2.bz2 shows why: beta is in standby\..* avoid keep beta out of standby.*address and web stay on beta/,
  )
  expect(text).not.toMatch(/recognises no cause|Which constraint/)
})

test('an input is found in a tarball', async () => {
  const archive = path.join(top, 'report.tar')
  execFileSync('tar', ['-cf', archive, '-C', recorded, 'pe-input-1.bz2', 'pe-input-2.bz2'])
  const { replay } = await move(host(real), { reports: [archive] })
  expect(replay).toMatchObject({ result: 'matches', file: `${archive}/pe-input-2.bz2`, causes: [{ kind: 'standby' }] })
})

test('a tarball is not read again for its inputs', async () => {
  const archive = path.join(top, 'whole.tar.gz')
  execFileSync('tar', ['-czf', archive, '-C', host(real, { 'pe-input-2.bz2': input }), '.'])
  let answers: readonly ReplayedAnswer[] = []
  await conformSupport([archive], async (logs, sources) => {
    rmSync(archive)
    answers = (await incidentIn(logs.map(logFileOf), file => file, sources))?.answers ?? []
    return 0
  })
  expect(answers.map(({ replay }) => replay?.result)).toContain('matches')
})

test('without the input, the answer names it and its node', async () => {
  const { replay, text } = await move(host(real))
  expect(replay).toMatchObject({ result: 'missing', input: 'pe-input-2.bz2', host: 'beta' })
  expect(text).toContain('/var/lib/pacemaker/pengine/pe-input-2.bz2 of beta')
})

test.each([
  [
    'other actions in the log',
    real.replaceAll('Move   ', 'Migrate'),
    input,
    'differs',
    /Pacemaker plans Migrate address/,
  ],
  [
    'an input of another time',
    real.replaceAll(' 00:00:12', ' 00:07:12'),
    input,
    'unconfirmed',
    /may have been overwritten/,
  ],
  ['a file that is no CIB', real, path.join(recorded, 'pacemaker.log'), 'unconfirmed', /reason/],
])('nothing is concluded from %s', async (_, log, file, result, problem) => {
  const { replay, text } = await move(host(log, { 'var/log/pe-input-2.bz2': file }))
  expect(replay).toMatchObject({ result, causes: [] })
  expect(text).toMatch(problem)
  expect(text).toContain('nothing is concluded')
})
