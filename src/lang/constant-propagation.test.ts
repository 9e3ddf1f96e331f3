import { describe, expect, it } from 'vitest'
import { List } from '../core/value.ts'
import { check } from './check.ts'
import { ConstantPropagation, type MachineContext } from './constant-propagation.ts'
import { expressionsIn } from './interpret/walk.ts'
import type { TMachine } from './typed.ts'

const text = `
type Settings = { odd: bool, room: int }
signal Go
signal Reload(odd: bool)
machine M {
  config { votes: list<int> = [1, 1, 1] }
  state { settings: Settings = given(), met: int = 0, now: bool = false }
  fn given(): Settings = Settings(odd: sum(config.votes) mod 2 == 1, room: 0)
  fn halves(s: Settings): bool = not s.odd
  fn breaksTies(): bool = halves(settings)
  fn isFirst(): bool = self == min({ self })
  fn hasMet(): bool = met > 1
  fn each(): int = 6 div settings.room
  on Go {
    met := met + 1
    now := breaksTies()
    now := isFirst()
    now := hasMet()
    met := each()
    for s in [settings] { now := halves(s) }
  }
  on Reload(odd) { settings := Settings(odd: odd, room: 1) }
}
`
const { program, diagnostics } = check([{ module: 'test', file: 'test.mu', text }])
if (!program) throw new Error(diagnostics.map(one => one.message).join('\n'))
const [machine] = program.modules.get('test')?.machines ?? []

/** The constant value of each call in `on Go`, if it has one, by function name. */
function known(votes: readonly number[], context: Omit<MachineContext, 'machine'>): Record<string, unknown> {
  const one = machine as TMachine
  const constants = new ConstantPropagation({ votes: new List([...votes]) }, { machine: one, ...context })
  const body = one.handlers.find(by => by.shape?.name === 'Go')?.body ?? []
  const calls = [...expressionsIn(body)].flatMap(expr => (expr.kind === 'call' ? [expr] : []))
  return Object.fromEntries(calls.map(call => [call.fn.name, constants.value(call)]))
}

describe('constant propagation', () => {
  const withoutReload = { program, canOccur: (by: TMachine['handlers'][number]) => by.shape?.name !== 'Reload' }

  it('evaluates functions of constant fields', () => {
    expect(known([1, 1, 1], withoutReload)).toMatchObject({ breaksTies: false })
    expect(known([1, 1], withoutReload)).toMatchObject({ breaksTies: true })
  })
  it('skips calls that read `self`, mutable fields or locals, or that fail', () => {
    const { breaksTies: _, ...others } = known([1, 1, 1], withoutReload)
    expect(others).toEqual({ isFirst: undefined, hasMet: undefined, each: undefined, halves: undefined })
  })
  it('skips a field that may be reassigned', () => {
    expect(known([1, 1, 1], { program })).toMatchObject({ breaksTies: undefined })
  })
  it('evaluates no calls without the program', () => {
    expect(known([1, 1, 1], { canOccur: withoutReload.canOccur })).toMatchObject({ breaksTies: undefined })
  })
})
