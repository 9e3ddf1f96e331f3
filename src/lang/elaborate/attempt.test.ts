import { expect, test } from 'vitest'
import { attempt } from '../../core/attempt.ts'
import { spend, withinSteps } from '../../core/step-budget.ts'
import { check } from '../check.ts'
import { interpretMachine } from '../interpret/machine.ts'
import type { TMachine, TProgram } from '../typed.ts'

const checked = (text: string): ReturnType<typeof check> =>
  check([{ module: 'm', file: 'm.mu', text: `type Result = Done(n: int) | Failed(why: text)\n${text}` }])

test.each([
  [2, 3, { kind: 'Done', n: 3 }],
  [0, null, { kind: 'Failed', why: expect.stringMatching(/^m.mu:\d+:\d+: 6 div 0$/) }],
])('a division by %i becomes a value', (n, option, result) => {
  const program = checked(`machine M {
    config { n: int }
    state { option: int? = attempt(6 div config.n)  result: Result = attempt(Done(6 div config.n), Failed) }
  }`).program as TProgram
  const machine = interpretMachine(program.modules.get('m')?.machines[0] as TMachine, program)
  expect(machine.initial({ self: 1, config: { n } })).toMatchObject({ option, result })
})

test.each([
  ['fn f(): Result = attempt(Done(1), Done)', /whose only field is a text/],
  ['fn f(): int = attempt(1, Failed)', /a variant of int/],
  ['fn f(): int? = attempt(first([1]))', /could not tell `None`/],
  ['fn f(): int? = attempt()', /takes an expression/],
  ['fn attempt(n: int): int = n\nfn f(): int = attempt(1)', /^$/],
])('%s is checked', (text, message) => {
  expect(checked(text).diagnostics[0]?.message ?? '').toMatch(message)
})

test('a stack overflow is caught, but the end of a step budget is not', () => {
  const endless = (): number => 1 + endless()
  expect(attempt(endless)).toBeNull()
  expect(withinSteps(1, () => attempt(() => spend(2)))).toBeUndefined()
})
