import { departuresOf } from '../core/deployed.ts'
import { close } from '../explore/model/close.ts'
import { filesChangedBy, mutated } from '../lang/mutate.ts'
import type { TMutant, TProgram } from '../lang/typed.ts'
import { closure } from '../spec-loader/load.ts'
import type { Baseline, Observed } from './baseline.ts'
import { observe, prepare } from './checks.ts'
import type { Claim, Guarantee } from './ledger.ts'
import { allowanceBeside } from './mutation.ts'
import { livenessOf, safetyOf } from './rows.ts'

export function namedMutantsIn(program: TProgram): Map<string, TMutant> {
  return new Map(
    [...program.modules.values()].flatMap(one => one.mutants.map(mutant => [mutant.name, mutant] as const)),
  )
}

/** What is wrong with the names in a guarantee's claims, if anything. */
export function misfitIn({ claims = [], searches }: Guarantee, program: TProgram): string | undefined {
  const mutants = namedMutantsIn(program)
  for (const { search, mutant } of claims) {
    if (!Object.hasOwn(searches, search))
      return `a claim cites ${JSON.stringify(search)}, which is not among its "searches"`
    if (!mutants.has(mutant)) return `there is no mutant ${JSON.stringify(mutant)}`
  }
  return undefined
}

/** Why a claim's search does not show it, if it does not. The search must hold, check the property, and lose it with the mutant. */
export function whyUnfounded(
  { search, property, mutant: name }: Claim,
  baseline: Baseline,
  all: readonly Observed[],
): string | undefined {
  const cited = all.find(({ check }) => check.kind === 'search' && check.name === search)
  if (cited?.seen.verdict !== 'holds') return `${search} is not a search that holds`
  if (![...safetyOf(cited), ...livenessOf(cited)].includes(property)) return `${search} does not check ${property}`
  const mutant = namedMutantsIn(baseline.code.program).get(name) as TMutant
  const homes = baseline.sources.filter(one => one.file === mutant.file).map(one => one.module)
  const { violated, limit } = baseline.remembered([cited.check.module, ...homes], [search, property, name], () =>
    searchWith(mutant, property, cited, baseline),
  )
  if (violated === undefined) return `the mutant ${name} does not apply`
  if (violated.includes(property)) return undefined
  const found =
    violated.length > 0 ? `violates only ${violated.join(', ')}` : limit ? `reaches the limit of ${limit}` : 'holds'
  return `${property} does not catch the mutant ${name}: with it, ${search} ${found}`
}

function searchWith(
  mutant: TMutant,
  property: string,
  { check, seen }: Observed,
  { code, sources }: Baseline,
): { readonly violated?: readonly string[]; readonly limit?: string | undefined } {
  const homes = sources.filter(one => one.module === check.module || one.file === mutant.machine.file)
  const needed = closure(sources, homes)
  const { program } = mutated(needed, mutant)
  if (!program) return {}
  prepare(check, code)
  const changed = code.withChanged(program, ...filesChangedBy(needed, mutant))
  const { states } = allowanceBeside(seen)
  const { violated, limit } = observe({ ...check, kind: 'search', wanted: [property] }, changed, { states })
  return { violated, limit }
}

/** What `--strict` objects to in a guarantee. */
export function laxityOf({ claims, searches }: Guarantee, { code }: Baseline, all: readonly Observed[]): string[] {
  if (!claims) return ['its guarantee has no "claims"']
  return Object.keys(searches).flatMap(name => {
    if (!claims.some(one => one.search === name)) return [`no claim rests on ${name}`]
    const model = all.find(one => one.check.name === name)?.check.model
    const departures = model ? departuresOf(close(model, code.program, code.machineOf).nodes) : []
    return departures.length > 0 ? [`${name} is not as deployed: ${departures.join(', ')}`] : []
  })
}
