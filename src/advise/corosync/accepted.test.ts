import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { readAccepted, withAccepted } from './accepted.ts'
import type { ConfCheck, ConfFinding } from './finding.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-'))
afterAll(() => rmSync(folder, { recursive: true }))
const conf = path.join(folder, 'corosync.conf')
const accept = (text: string) => writeFileSync(`${conf}.accepted`, text)

const found = (...names: readonly string[]) =>
  ({
    verdict: 'violated',
    reasons: [],
    undecided: [],
    findings: names.map(property => ({ property, severity: 'error', schedule: [] }) as unknown as ConfFinding),
  }) as unknown as ConfCheck

test('without a file nothing is accepted', () => {
  expect(readAccepted(path.join(folder, 'other.conf'))).toBeUndefined()
})

test('accepted findings do not count, and outdated entries are reported', () => {
  accept('# known\r\noneQuorate: fencing is tested\r\n\r\nagreed: for now\r\n')
  const accepted = readAccepted(conf)
  if (accepted === undefined || typeof accepted === 'string') throw new Error('it is a good file')
  const one = withAccepted(found('oneQuorate'), accepted)
  expect(one).toMatchObject({ verdict: 'holds', findings: [{ accepted: 'fencing is tested' }] })
  expect(one.outdated).toEqual([`${conf}.accepted:4: agreed no longer occurs`])
  const two = withAccepted(found('oneQuorate', 'inReach'), accepted)
  expect(two.verdict).toBe('violated')
  expect(two.findings.map(finding => finding.property)).toEqual(['inReach', 'oneQuorate'])
})

test('a line without a reason is refused with its line number', () => {
  accept('oneQuorate: yes\noneQuorate\n')
  expect(readAccepted(conf)).toMatch(/corosync\.conf\.accepted:2: expected/)
})
