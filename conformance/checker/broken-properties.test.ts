import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { Evs } from '../../gen/totem/evs.ts'
import { LogLaws } from '../../gen/totem/properties/logs.ts'
import type { AnyMachine } from '../../src/core/machine.ts'
import { check } from '../../src/lang/check.ts'
import { interpretMachine } from '../../src/lang/interpret/machine.ts'
import type { TProgram } from '../../src/lang/typed.ts'
import { createSim } from '../../src/simulate/sim.ts'
import { calmLinks } from '../../src/simulate/sim-net.ts'
import { withInterpreter } from './broken-properties.ts'
import { checkCapture } from './captures/check.ts'
import { captured, formed } from './captures/testing/ring.ts'
import { checkLogs } from './logs/check.ts'
import { linesOf, logsOf } from './logs/testing/logs.ts'
import { conform } from './traces/conform.ts'
import { linkRelease } from './traces/linked-release.ts'

function specs(text: string): TProgram {
  const { program, diagnostics } = check([{ module: 'm', file: 'm.mu', text }])
  if (!program) throw new Error(diagnostics.map(one => `${one.span.line}: ${one.message}`).join('\n'))
  return program
}
function releaseIn(text: string) {
  const program = specs(text)
  const typed = program.modules.get('m')?.machines[0]
  if (!typed) throw new Error('no monitor')
  return withInterpreter(interpretMachine(typed, program), program)
}
const muster = (law: string, where: string) =>
  `internal error in Muster: property ${law} has a runtime error at m.mu:${where}`

describe('a law that breaks off rejects no log', () => {
  const monitor = releaseIn(`
signal LogGap
signal LogMembers(members: set<Node>)
signal LogPrimary(primary: bool)
monitor LogLaws {
  state { told: int = 0 }
  on LogGap at node {}
  on LogMembers(members) at node {
    assert odd: 1 div told == 1
    assert few: size(members) < 3
  }
  on LogPrimary(primary) at node { told := 1 div told }
}
`)
  const verdictOf = (...said: string[]) => checkLogs(logsOf({ 1: said }), monitor)

  test('and is told with its place', async () => {
    expect(await verdictOf('QUORUM Members[1]: 1', 'QUORUM Members[2]: 1 2')).toMatchObject({
      judgement: 'undetermined',
      reasons: [`${muster('odd', '9:17')}: 1 div 0, first for logs/n1:1:56`],
      judged: 2,
    })
  })
  test('while the others are still checked', async () => {
    expect(await verdictOf('QUORUM Members[1]: 1', 'QUORUM Members[3]: 1 2 3')).toMatchObject({
      judgement: 'rejected',
      rejection: { line: 2, law: 'few' },
      notes: [expect.stringContaining(`property odd: ${muster('odd', '9:17')}`), expect.anything()],
    })
  })
  test('nor does a monitor that breaks off outside its assertions', async () => {
    const primary = 'QUORUM This node is within the primary component and will provide service.'
    expect(await verdictOf(primary)).toMatchObject({ reasons: [expect.stringContaining(muster('LogLaws', '12:'))] })
    expect(await verdictOf(primary, 'QUORUM Members[3]: 1 2 3')).toMatchObject({ rejection: { law: 'few' } })
  })
})

test('a start of which the log tells no members breaks no law off', async () => {
  const said = [
    'MAIN Corosync Cluster Engine 3.0.3 starting up',
    'TOTEM A new membership (1.5) was formed. Members joined: 1',
    'QUORUM Members[1]: 1',
  ]
  expect(linesOf(said)).toHaveLength(3)
  expect(await checkLogs(logsOf({ 1: said }), LogLaws as AnyMachine)).toMatchObject({ judgement: 'accepted' })
})

test('a law that breaks off rejects no capture', () => {
  const monitor = (most: number) =>
    releaseIn(`
signal JoinSent
signal CommitTokenSent
monitor WireLaws {
  state { joins: int = 0 }
  on JoinSent at node {
    assert odd: 1 div 0 == 1
    assert few: joins < ${most}
    joins := joins + 1
  }
}
`)
  const verdictOf = (most: number) => checkCapture(captured(formed), { monitor: monitor(most), evs: Evs as AnyMachine })
  expect(verdictOf(6)).toMatchObject({
    judgement: 'undetermined',
    reasons: [`${muster('odd', '7:17')}: 1 div 0, first for packet 0`],
    datagrams: formed.length,
  })
  expect(verdictOf(5)).toMatchObject({ rejection: { packet: 5, law: 'few' }, notes: [expect.stringContaining('odd')] })
})

describe('a property that breaks off rejects no trace', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-broken-'))
  afterAll(() => rmSync(folder, { recursive: true }))

  async function verdictOf(most: number) {
    const program = specs(`
signal Counted(x: int)
machine Clock {
  state { x: int = 0 }
  timer beat = 10ms
  on start { arm beat }
  on beat {
    x := x + 1
    emit Counted(x: x)
    arm beat
  }
}
stack S = Clock
monitor Counts {
  on Counted(x) at node {
    assert odd: 1 div (x - 2) <= 1
    assert fewTold: x < ${most}
  }
}
model M {
  nodes 1 of S
  monitors Counts
  always uneven: forall a in alive: 1 div (a.x - 1) <= 1
  always few: forall a in alive: a.x < 5
}
`)
    const typed = program.modules.get('m')?.machines[0]
    if (!typed) throw new Error('no machine')
    const machine = interpretMachine(typed, program)
    const node = { stack: { name: 'S', machines: [machine] }, self: 1, contexts: [{ self: 1, config: {} }] }
    const lines: string[] = []
    const sim = createSim({
      nodes: [node],
      seed: 1,
      world: { kind: 'links', links: calmLinks },
      record: (_, line) => lines.push(line),
    })
    sim.start(1)
    sim.run(most === 4 ? 55 : 35)
    const file = path.join(folder, `${most}.jsonl`)
    writeFileSync(file, `${lines.join('\n')}\n`)
    // Event by event, as the machines of Muster's own nodes are judged.
    const { machineOf, checkerOf } = await linkRelease(program)
    return conform([file], { machineOf, checkerOf })
  }

  test('and is reported with its position, as are assertions of monitors', async () => {
    expect(await verdictOf(9)).toMatchObject({
      judgement: 'undetermined',
      reasons: [expect.stringContaining(muster('uneven', '')), expect.stringContaining(muster('odd', ''))],
      properties: ['Counts', 'few'],
    })
  })
  test('while the others are still checked', async () => {
    expect(await verdictOf(4)).toMatchObject({
      judgement: 'rejected',
      rejection: { why: expect.stringMatching(/^fewTold/) },
    })
  })
})
