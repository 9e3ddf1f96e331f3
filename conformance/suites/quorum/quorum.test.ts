import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import type { AnyMachine } from '../../../src/core/machine.ts'
import { readCorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { unpack } from '../../../src/testing/archives.ts'
import { generatedMachine } from '../../../src/testing/shipped.ts'
import { play, playLogs } from './play.ts'
import { readReal } from './read-real.ts'
import { readVqsim } from './read-vqsim.ts'
import type { Action, ObservedQuorum, Scenario } from './scenario.ts'

const machine: AnyMachine = await generatedMachine('Votequorum')

function configuration(nodes: number, quorum: string): string {
  const list = Array.from({ length: nodes }, (_, i) => `node {\nring0_addr: 127.0.0.${i + 1}\nnodeid: ${i + 1}\n}\n`)
  return `totem {\nversion: 2\ntransport: udpu\n}\nnodelist {\n${list.join('')}}\nquorum {\nprovider: corosync_votequorum\n${quorum}}\n`
}
function scenario(nodes: number, quorum: string, actions: readonly Action[], detection = 0): Scenario {
  const { conf, diagnostics } = readCorosyncConf(configuration(nodes, quorum), 'test.conf')
  if (!conf) throw new Error(diagnostics[0]?.message)
  return { name: 'test', conf, actions, detection }
}

const start = (at: number, ...nodes: number[]): Action[] => nodes.map(node => ({ at, kind: 'start', node }))
const look = (at: number, seen: Record<number, ObservedQuorum>): Action => ({
  at,
  kind: 'look',
  label: `at ${at}`,
  seen: new Map(Object.entries(seen).map(([id, one]) => [Number(id), one])),
})

describe('running scenarios', () => {
  it('detects a crash after the detection time, and lets timers fire in between', () => {
    const quorum = 'last_man_standing: 1\nlast_man_standing_window: 1000\n'
    const three = { members: [1, 2, 3], quorate: true }
    const actions = [
      ...start(0, 1, 2, 3, 4),
      { at: 100, kind: 'crash', node: 4 } as const,
      look(599, {
        1: { members: [1, 2, 3, 4], quorate: true },
        2: { ...three, members: [1, 2, 3, 4] },
        3: { ...three, members: [1, 2, 3, 4] },
      }),
      look(601, { 1: { ...three, expected: 4 }, 2: { ...three, expected: 4 }, 3: { ...three, expected: 4 } }),
      look(1601, { 1: { ...three, expected: 3, quorum: 2 }, 2: three, 3: three }),
    ]
    expect(play(scenario(4, quorum, actions, 500), machine)).toEqual({ name: 'test', looks: 9, mismatches: [] })
  })

  it('reports the step, node and field of a mismatch', () => {
    const actions = [
      ...start(0, 1, 2),
      look(1, { 1: { members: [1, 2], quorate: false, quorum: 3 }, 3: { members: [3], quorate: true } }),
    ]
    expect(play(scenario(3, '', actions), machine)).toEqual({
      name: 'test',
      leftOut: 'node 3 is seen, but no step starts it',
    })
    const two = [...start(0, 1, 2), look(1, { 1: { members: [1, 2], quorate: false, quorum: 3 } })]
    expect(play(scenario(3, '', two), machine)).toMatchObject({
      mismatches: [
        { look: 1, label: 'at 1', node: 1, field: 'quorate', expected: 'false', found: 'true' },
        { look: 1, node: 1, field: 'quorum', expected: '3', found: '2' },
        { look: 1, node: 2, field: 'up', expected: 'false', found: 'true' },
      ],
    })
  })

  it('does not start nodes with a configuration that corosync refuses', () => {
    const quorum = 'last_man_standing: 1\nauto_tie_breaker: 1\n'
    expect(play(scenario(3, quorum, [...start(0, 1, 2, 3), look(1, {})]), machine)).toMatchObject({ mismatches: [] })
  })

  it('fails the log of a node that ran with a configuration that the spec refuses', () => {
    const { conf } = scenario(3, 'last_man_standing: 1\nauto_tie_breaker: 1\n', [])
    const logged = (kind: 'start' | 'activate') =>
      playLogs({ name: 'test', conf, logs: [{ node: 1, entries: [{ at: 0, kind }], looks: [] }] }, machine)
    expect(logged('start')).toMatchObject({ looks: 1, mismatches: [] })
    expect(logged('activate')).toMatchObject({ mismatches: [{ node: 1, field: 'up' }] })
  })

  it('matches real corosync and vqsim, whether or not nodes first form singleton rings', () => {
    const { folder: corpus, remove } = unpack('corosync', 'vqsim')
    onTestFinished(remove)
    const logs = path.join(corpus, 'corosync', 'logs')
    const vqsim = path.join(corpus, 'vqsim')
    const all = [
      ...readdirSync(logs).map(name => readReal(path.join(logs, name))),
      ...readdirSync(vqsim)
        .filter(name => name.endsWith('.json'))
        .map(name => readVqsim(path.join(vqsim, name))),
    ].flatMap(one => ('actions' in one ? [one] : []))
    for (const boot of ['joining', 'alone first'] as const) {
      const played = all.map(one => play(one, machine, boot)).flatMap(one => ('looks' in one ? [one] : []))
      expect(played.length).toBeGreaterThan(50)
      expect(played.flatMap(one => one.mismatches.map(mismatch => ({ name: one.name, ...mismatch })))).toEqual([])
    }
  })
})

describe('a recorded run', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-run-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  const rows = (expected: number, total: number) =>
    [1, 2].map(node => ({
      node,
      up: true,
      members: [1, 2],
      expected: `${expected}`,
      total: `${total}`,
      quorate: 'Yes',
    }))
  const run = (...commands: readonly string[]) => {
    const events = [
      ...[1, 2].map(node => ({ t: 0, ev: 'start', node })),
      ...commands.map((cmd, i) => ({ t: 1 + i, ev: 'cmd', node: 1, cmd })),
      { t: 9, ev: 'snap', label: 'after it', rows: rows(5, 4) },
    ]
    writeFileSync(path.join(folder, 'events.json'), JSON.stringify(events))
    writeFileSync(path.join(folder, 'corosync.conf'), configuration(2, ''))
    const read = readReal(folder)
    return 'actions' in read ? play(read, machine) : read
  }
  it('is replayed with the changes made by corosync-quorumtool', () => {
    expect(
      run('corosync-quorumtool -v 3 -n 2', '/usr/sbin/corosync-quorumtool -s', 'corosync-quorumtool -e5'),
    ).toMatchObject({
      looks: 2,
      mismatches: [],
    })
    expect(run('corosync-quorumtool -s')).toMatchObject({ mismatches: expect.arrayContaining([expect.anything()]) })
  })
})
