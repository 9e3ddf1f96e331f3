import type { AnyMachine, Site } from '../core/machine.ts'
import { sourceNameIn } from '../core/source-names.ts'
import type { SiteCounts } from '../explore/results/coverage.ts'
import type { Report } from '../explore/results/report.ts'
import { count } from './check-text.ts'

/** The coverage of one machine, or of the functions of one file, summed over all models. */
export interface MachineCoverage {
  readonly machine: Pick<AnyMachine, 'name' | 'sites' | 'receives' | 'hears' | 'timers'>
  readonly counts: SiteCounts
  /** The inputs that the machine declares but received in no model. */
  readonly untaken: readonly string[]
}

/** Merges the coverage of several reports. */
export function coverageOf(machines: readonly AnyMachine[], reports: readonly Report[]): MachineCoverage[] {
  return machines.flatMap(machine => {
    const all = reports.flatMap(one => one.coverage[machine.name] ?? [])
    if (all.length === 0) return []
    const sum = (of: keyof SiteCounts) => machine.sites.map((_, i) => all.reduce((n, one) => n + (one[of][i] ?? 0), 0))
    const ran = reports.filter(one => one.coverage[machine.name])
    const untaken = ran.reduce<string[] | undefined>((left, one) => {
      const here = one.neverTaken.filter(it => it.machine === machine.name).map(it => it.input)
      return left ? left.filter(input => here.includes(input)) : here
    }, undefined)
    const inputs = [...machine.receives, ...machine.hears, ...machine.timers]
    return [
      {
        machine,
        counts: { held: sum('held'), failed: sum('failed'), made: sum('made') },
        untaken: (untaken ?? []).map(name => sourceNameIn(inputs, name)),
      },
    ]
  })
}

/** A condition is covered if it was both true and false, an assertion if it held, and an assignment if it was executed. */
function covered(kind: Site['kind'], i: number, { held, failed, made }: SiteCounts): boolean {
  if (kind === 'assign') return (made[i] ?? 0) > 0
  return (held[i] ?? 0) > 0 && (kind === 'assert' || (failed[i] ?? 0) > 0)
}

/** A table with one row per machine, followed by the uncovered sites and inputs. */
export function coverageText(all: readonly MachineCoverage[]): string {
  const lines = ['coverage of all executed steps (each distinct step counts once)']
  const width = Math.max(8, ...all.map(one => one.machine.name.length)) + 2
  lines.push(`  ${'machine'.padEnd(width)}conditions both ways   assignments   inputs taken`)
  for (const one of all) {
    const { sites, receives, hears, timers } = one.machine
    const of = (wanted: (kind: Site['kind']) => boolean) => {
      const mine = sites.flatMap((site, i) => (wanted(site.kind) ? [covered(site.kind, i, one.counts)] : []))
      return `${mine.filter(Boolean).length} of ${mine.length}`
    }
    const inputs = receives.length + hears.length + timers.length
    const conditions = of(kind => kind !== 'assign').padStart(20)
    const assignments = of(kind => kind === 'assign').padStart(14)
    lines.push(
      `  ${one.machine.name.padEnd(width)}${conditions}${assignments}${`${inputs - one.untaken.length} of ${inputs}`.padStart(15)}`,
    )
  }
  for (const one of all) lines.push(...missing(one).map(text => `  ${text}`.slice(0, 100)))
  return `${lines.join('\n')}\n`
}

/** One line for each uncovered site, with its position, and for each input that was never received. */
export function missing({ machine, counts, untaken }: MachineCoverage): string[] {
  const sites = machine.sites.flatMap((site, i) => {
    if (covered(site.kind, i, counts)) return []
    const evaluated = (counts.held[i] ?? 0) + (counts.failed[i] ?? 0) > 0
    const how =
      site.kind === 'assign' ? 'never executed' : evaluated ? `always ${(counts.held[i] ?? 0) > 0}` : 'never evaluated'
    return [`${site.file}:${site.line}: ${how}: ${site.text}`]
  })
  return [...sites, ...untaken.map(input => `${machine.name}: never received ${input}`)]
}

/** The source of a spec with coverage counts in the margin. A `!` marks a line with an uncovered site. */
export function annotated(text: string, file: string, all: readonly MachineCoverage[]): string {
  const notes = new Map<number, { text: string; bad: boolean }[]>()
  for (const { machine, counts } of all)
    for (const [i, site] of machine.sites.entries()) {
      if (site.file !== file) continue
      const shown =
        site.kind === 'assign'
          ? `${count(counts.made[i] ?? 0)}×`
          : `${count(counts.held[i] ?? 0)}/${count(counts.failed[i] ?? 0)}`
      const list = notes.get(site.line) ?? []
      list.push({ text: shown, bad: !covered(site.kind, i, counts) })
      notes.set(site.line, list)
    }
  const width = 18
  const lines = text.split('\n').map((line, i) => {
    const here = notes.get(i + 1) ?? []
    const mark = here.some(one => one.bad) ? '!' : ' '
    return `${mark}${here
      .map(one => one.text)
      .join(' ')
      .slice(0, width)
      .padStart(width)} | ${line}`
  })
  return `${' '.repeat(width - 10)}true/false or executed×\n${lines.join('\n')}`
}
