import { expect, test } from 'vitest'
import { type Call, callsIn, compareCalls, withoutRepeats } from './calls.ts'

const interval = 'OCF_RESKEY_CRM_meta_interval'
const calls = (...lines: string[]): Call[] => callsIn(lines.map(line => `db\t${line.replaceAll(' ', '\t')}\n`).join(''))

test.each([
  ['start a=1 b=2', 'start b=2 a=1', []],
  [`start ${interval}=0`, 'start PCMK_debug=0', []],
  [`start ${interval}=5`, 'start', [`op1, start: ${interval} is "5"; Pacemaker: unset`]],
  ['start a=x=1', 'start a=x=2', ['op1, start: a is "x=1"; Pacemaker: "x=2"']],
  ['start', 'start PATH=/bin', ['op1, start: PATH is unset; Pacemaker: "/bin"']],
  ['start', 'stop', ['op1: start; Pacemaker: stop']],
])('%s beside %s', (ours, theirs, differences) => {
  expect(compareCalls(new Map([['op1', calls(ours)]]), new Map([['op1', calls(theirs)]])).differences).toEqual(
    differences,
  )
})

test('calls that only one stack makes are differences', () => {
  const { differences } = compareCalls(new Map([['op1', calls('stop')]]), new Map([['op2', calls('stop')]]))
  expect(differences).toEqual(['op2: no call; Pacemaker: stop', 'op1: stop; Pacemaker: no call'])
})

test('a recurring monitor counts again after a start, or with another environment', () => {
  const monitor = `monitor ${interval}=5000`
  const kept = withoutRepeats(calls(monitor, 'notify', monitor, 'start', monitor, monitor, `${monitor} a=1`))
  expect(kept).toEqual(calls(monitor, 'notify', 'start', monitor, `${monitor} a=1`))
})

test('clone instances may be numbered differently, but must stand for the same nodes', () => {
  const promote = (nodes: string, clone: number): Map<string, Call[]> => {
    const meta = [
      `clone=${clone}`,
      'notify_active_resource=db:0 db:1',
      `notify_active_uname=${nodes}`,
      `notify_promote_resource=db:${clone}`,
    ]
    return new Map([['op1', callsIn(`db\tpromote${meta.map(one => `\tOCF_RESKEY_CRM_meta_${one}`).join('')}\n`)]])
  }
  expect(compareCalls(promote('op1 op2', 0), promote('op2 op1', 1)).differences).toEqual([])
  expect(compareCalls(promote('op1 op2', 0), promote('op2 op1', 0)).differences).toHaveLength(2)
})
