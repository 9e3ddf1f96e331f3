import { describe, expect, test } from 'vitest'
import { close } from '../../explore/model/close.ts'
import { noLimits } from '../../explore/results/report.ts'
import { defaultSearchOptions, explore } from '../../explore/search/search.ts'
import { check } from '../../lang/check.ts'
import { interpretMachine } from '../../lang/interpret/machine.ts'
import { mutated } from '../../lang/mutate.ts'
import type { TMutant, TProgram } from '../../lang/typed.ts'
import { simulationRuns } from '../../simulate/model/runs.ts'
import { closure, machinesOf, modelsOf, readSources, shippedFolder } from '../../spec-loader/load.ts'
import { thorough } from '../../testing/random.ts'

/** The two halves of `RepeatedTokensCount`. `Deaths` catches them only together. */
const halves = `use totem/evs: Evs
  use totem/models/simulated-rules: Deaths
  mutant RepeatsOnly of Evs on Deaths {
    change \`when token.hop > myHop else "a token seen before"\` to \`if token.hop <= myHop { arm tokenLost }
      when token.hop > myHop else "a token seen before"\`
    caught by noticed
  }
  mutant UnansweredOnly of Evs on Deaths {
    change \`if phase == Operational { enterGather(JoinInOperational) }\` to \`\`
    caught by noticed
  }`

const all = readSources(shippedFolder())
const sources = closure(
  all,
  all.filter(one => ['totem/models/simulated-rules', 'totem/models/evs'].includes(one.module)),
)
const { program } = check([...sources, { module: 'mutants/halves', file: 'halves.mu', text: halves }])
const mutantOf = (name: string) =>
  program?.modules.get('mutants/halves')?.mutants.find(one => one.name === name) as TMutant
const closedOf = (name: string, of: TProgram | undefined) => {
  const machines = machinesOf(of as TProgram)
  const model = modelsOf(of as TProgram).get(name)
  return close(model as never, of as TProgram, machine =>
    interpretMachine(machines.get(machine) as never, of as TProgram),
  )
}

describe('a token timeout that repeated tokens reset', () => {
  const { program: faulty } = mutated(sources, mutantOf('RepeatsOnly'))

  test.each(thorough ? ['RepeatsOnly', 'UnansweredOnly'] : [])('is not caught by one half alone: %s', name => {
    let last: { runs: number; found?: object } | undefined
    const closed = closedOf('Deaths', mutated(sources, mutantOf(name)).program)
    for (const one of simulationRuns(closed, 1, 4, () => false)) last = one
    expect(last).toMatchObject({ runs: 4 })
    expect(last?.found).toBeUndefined()
  })

  test.runIf(thorough)('has no effect in an untimed model: the same states, although tokens come twice', () => {
    const distinct = (of: TProgram | undefined) =>
      explore(closedOf('Evs2Duplicating', of), noLimits, () => undefined, undefined, defaultSearchOptions).distinct
    expect(distinct(faulty)).toBe(distinct(program))
  })
})
