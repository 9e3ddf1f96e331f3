import { countOf, plural } from '../../core/lists.ts'
import { ink as terminal } from '../../explore-runner/explore-models.ts'
import { type Colours, wrapped } from '../../report/check-text.ts'
import { assumptionText, guessedRoles } from './assumptions.ts'
import type { CibCheck, Explored } from './check.ts'
import { type CibFinding, namesWithVerb, some } from './finding.ts'
import { edgesOf } from './graph.ts'
import type { Loss, Overview, Where } from './overview.ts'

/** The maximum lengths of lists in the text report. `--json` is not abbreviated. */
const maxShown = { nodes: 32, actions: 8, alike: 5, lines: 4 }

const needsConfiguration =
  'what the cluster does next depends on its configuration: check the output of cibadmin --query'

const isAssumption = ({ assumed }: CibFinding): boolean => assumed !== undefined && assumed !== 'latest-status'

/** The text report, within 100 columns. For a file that Pacemaker rejects, it has one line per error. */
export function cibText(
  {
    file,
    verdict,
    explored,
    findings: all,
    reasons,
    outdated,
    waivers = [],
    now = [],
  }: CibCheck & { readonly now?: readonly { readonly severity: string }[] },
  ink: Colours = terminal(),
  { overviewShown }: { readonly overviewShown: boolean } = { overviewShown: false },
): string {
  if (!explored)
    return all
      .map(one => `${file}:${one.lines[0]}: ${ink.bad('error')}: ${one.meaning} Remedy: ${one.remedy}\n`)
      .join('')
  const mark = verdictMark(verdict, waivers.length > 0, ink)
  const { overview } = explored
  // If the status shows errors, a prediction from default settings would mislead.
  const troubled = overview.assumed && now.some(one => one.severity === 'error')
  // Every predicted recovery depends on the assumptions about fencing, so those are printed in full.
  const isPrinted = (one: CibFinding) => !isAssumption(one) || (!troubled && one.assumed === 'fencing')
  const findings = overview.assumed ? all.filter(isPrinted) : all
  const predicted = overviewShown ? [] : troubled ? [needsConfiguration] : overviewText(overview)
  const assumptions = overview.assumed && !troubled ? all.filter(isAssumption).length : 0
  const kinds = edgesOf(
    findings.map(one => [one.accepted === undefined ? `${one.severity} ${one.property}` : one.property, one] as const),
  )
  const [first, rest] = [true, false].map(wanted =>
    [...kinds.values()].flatMap(alike => ((alike[0]?.property === 'defined') === wanted ? alikeText(alike, ink) : [])),
  )
  const lines = [
    `${ink.bold(file)}  ${mark}  ${ink.dim(extentText(explored))}`,
    ...(first ?? []),
    ...[
      ...reasons,
      ...waivers.map(one => `not guaranteed with ${one}`),
      ...(troubled ? [] : [`assuming: ${overview.assumptions.map(assumptionText).join('; ')}`]),
      ...predicted,
    ].flatMap(one => wrapped(`  ${one}`, 4)),
    ...(rest ?? []),
    ...(assumptions > 0
      ? [
          `  assumed: no constraints, and defaults for what is not shown; --json has ${countOf(assumptions, 'assumption')}`,
        ]
      : []),
    ...outdated.map(one => `  ${one}`),
  ]
  return `${lines.join('\n')}\n`
}

function verdictMark(verdict: CibCheck['verdict'], isWaived: boolean, ink: Colours): string {
  if (verdict !== 'holds') return ink.bad(verdict)
  return isWaived ? ink.bold('holds, but a resource may run twice') : ink.good(verdict)
}

/** The placement and the node losses alone, for a reader who waits for the verdict. */
export function earlyText(file: string, overview: Overview, ink: Colours = terminal()): string {
  const lines = overviewText(overview).flatMap(one => wrapped(`  ${one}`, 4))
  return `${[`${ink.bold(file)}  ${ink.dim('placement and node losses; the verdict follows')}`, ...lines].join('\n')}\n`
}

function extentText({ overview: { nodes, resources }, searched, distinct, reduced }: Explored): string {
  const size = `${countOf(nodes.length, 'node')}, ${countOf(Object.keys(resources).length, 'resource')}`
  return `${size}; up to ${countOf(searched, 'fault')}, ${countOf(distinct, 'state')}${reduced ? ' (reduced)' : ''}`
}

function overviewText(overview: Overview): readonly string[] {
  const { nodes, next, offline, losses, resources, devices, reasons, fenceRace } = overview
  const running = Object.entries(resources).filter(([name, { on }]) => on.length > 0 && !devices.includes(name))
  if (running.length === 0) return []
  if (overview.assumed && next.length > 0) return [needsConfiguration]
  const guessed = guessedRoles(overview.assumptions).filter(name => resources[name]?.promoted.length)
  const roleOf = (name: string) => (guessed.includes(name) ? 'if promoted here' : 'promoted')
  const placed = nodes.flatMap(node => {
    const here = running.flatMap(([name, { on, promoted }]) =>
      on.includes(node) ? [[promoted.includes(node) ? roleOf(name) : some(reasons[name] ?? []), name] as const] : [],
    )
    const groups = [...edgesOf(here)].map(([why, names]) => (why === '' ? some(names) : `${some(names)} (${why})`))
    return groups.length === 0 ? [] : `on ${node}: ${shortened(groups)}`
  })
  return [
    ...(guessed.length > 0
      ? [`the input does not show where the agent promotes ${some(guessed)}, so this is one possible placement:`]
      : []),
    ...(next.length > 0 && guessed.length === 0 ? [`next: ${shortened(next)}`] : []),
    ...(offline.length > 0 ? [`once ${namesWithVerb(offline, 'is', 'are')} back:`] : []),
    ...placed.slice(0, maxShown.nodes),
    ...losses.slice(0, maxShown.nodes).map(loss => `without ${loss.node}: ${lossText(loss, running, guessed)}`),
    ...(nodes.length > maxShown.nodes ? ['for the other nodes see --json'] : []),
    ...(fenceRace ? ['in a partition: each node fences the other; no delay decides the fence race'] : []),
  ]
}

function shortened(all: readonly string[]): string {
  return [...all.slice(0, maxShown.actions), ...(all.length > maxShown.actions ? ['…'] : [])].join('; ')
}

/** Describes where the resources go when a node is lost. */
function lossText(
  { fenced, feigned, blocked, quorate, resources }: Loss,
  running: readonly (readonly [string, Where])[],
  guessed: readonly string[],
): string {
  if (blocked) return 'recovery waits for fencing'
  const moves = edgesOf(running.map(([name, before]) => [changeOf(before, resources[name] as Where), name] as const))
  const all = [...moves].flatMap(([what, names]) => (what === undefined ? [] : `${some(names)} ${what}`))
  const condition = guessed.length > 0 ? 'in that case ' : ''
  return `${quorate ? '' : 'quorum is lost; '}${fenced.length > 0 ? `${namesWithVerb(fenced, 'is', 'are')} ${feigned ? 'only reported as ' : ''}fenced; ` : ''}${condition}${shortened(all) || 'nothing moves'}`
}

function changeOf(before: Where, now: Where): string | undefined {
  if (now.on.length === 0) return 'stopped'
  if (now.promoted.length === 0 && before.promoted.length > 0) return 'not promoted'
  const promoted = now.promoted.find(one => !before.promoted.includes(one))
  if (promoted !== undefined) return `promoted on ${promoted}`
  const fresh = now.on.filter(one => !before.on.includes(one))
  return fresh.length > 0 ? `to ${some(fresh)}` : undefined
}

function alikeText(alike: readonly CibFinding[], ink: Colours): readonly string[] {
  const { accepted, property } = alike[0] as CibFinding
  if (accepted !== undefined) return wrapped(`  accepted ${property}: ${accepted}`, 4)
  const more = alike.length - maxShown.alike
  return [
    ...alike.slice(0, maxShown.alike).flatMap(one => findingText(one, ink)),
    ...(more > 0 ? [ink.dim(`  and ${more} more of ${property}: see --json`)] : []),
  ]
}

function findingText(
  { severity, property, meaning, remedy, remedyChecked, lines, schedule }: CibFinding,
  ink: Colours,
) {
  const shown = severity === 'error' ? ink.bad(severity) : ink.bold(severity)
  const numbers = `${lines.slice(0, maxShown.lines).join(', ')}${lines.length > maxShown.lines ? ', …' : ''}`
  const at = lines.length === 0 ? '' : ` (${plural(lines.length, 'line')} ${numbers})`
  return [
    ...wrapped(`  ${shown} ${property}${at}: ${meaning}`, 4),
    ...schedule.flatMap((text, i) => wrapped(`    ${i + 1}. ${text}`, 7)),
    ...(remedy === undefined
      ? []
      : wrapped(`    Remedy${remedyChecked ? ' (checked)' : ''}: ${remedy}`, 6).map(ink.dim)),
  ]
}

export function cibJson(checks: readonly CibCheck[]): object {
  const cibs = checks.map(({ explored, ...check }) => {
    if (!explored) return check
    const { overview, effort: _, ...search } = explored
    return { ...check, ...search, cluster: overview }
  })
  return { version: 1, cibs }
}
