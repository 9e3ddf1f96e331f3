/*
 * Checks a Pacemaker CIB, in two ways. Static checks inspect the configuration; each is a function `…Findings` that this file
 * calls. A bounded search (`search/`) injects faults, runs the scheduler spec until the cluster is idle, and checks the
 * properties of `spec/survival`. `candidates` proposes a remedy for each violation, `trials` checks it by another search, and
 * `wording` describes it. Findings about what constraints bring about need a state in which the scheduler does it (`witnesses`).
 *
 * Terms from the specs: a host is a node's index; a scene is the cluster after it has reacted to an event; a survey lists where
 * each resource runs; a lack is a resource that should run or be promoted and is not; a bar is the reason why one node cannot
 * run it.
 */

import { schedule } from '../../../gen/policy/scheduler.ts'
import type { Verdict } from '../../explore/results/report.ts'
import type { CibDiagnostic } from '../../formats/cib/assumption.ts'
import { namesIn } from '../../formats/cib/read-cib.ts'
import { repeatedIds } from '../../formats/cib/repeated-ids.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { type Document, documentOf } from '../../policy/document.ts'
import { limitationsOf } from '../../policy/support/limitations.ts'
import { count } from '../../report/check-text.ts'
import { bySeverity } from '../../report/severity.ts'
import type { Accepted } from '../corosync/accepted.ts'
import { agentRefusals } from './agent-refusals.ts'
import { guessedRoles, type Premises, premisesOf, type QuorumSources } from './assumptions.ts'
import { constraintFindings } from './constraints.ts'
import { contradictionFindings } from './contradictions.ts'
import { type CibFinding, finding, some } from './finding.ts'
import { ignoredFindings } from './ignored.ts'
import { ineffectiveFindings } from './ineffective.ts'
import { leftoverFindings } from './leftovers.ts'
import { operatorSettings } from './operator-settings.ts'
import { type Loss, type Overview, overviewOf } from './overview.ts'
import { placementFindings } from './placement-findings.ts'
import { ignoredResources, rejectedFindings, schemaFindings } from './rejected.ts'
import { resourceFindings, unfencedFindings } from './resources.ts'
import { type Bounds, type EarlyResults, searchCluster } from './search/cluster-search.ts'
import { newTally, type Tally } from './search/reactor.ts'
import { searchFindings } from './search-findings.ts'
import { storageFindings } from './storage.ts'
import { Subject } from './subject.ts'
import { switchedOffFindings } from './switched-off.ts'
import { ticketFindings } from './tickets.ts'
import { timeoutFindings } from './timeouts.ts'
import { Trials } from './trials.ts'
import { Witnesses } from './witnesses.ts'

export interface CibCheck {
  readonly file: string
  readonly verdict: Verdict
  readonly findings: readonly CibFinding[]
  /** Why the check is incomplete. */
  readonly reasons: readonly string[]
  /** Messages about accepted findings that no longer occur. */
  readonly outdated: readonly string[]
  /** The settings with which a resource may run twice, whatever the verdict. Absent if there are none. */
  readonly waivers?: readonly string[]
  /** Absent where Pacemaker would refuse the file. */
  readonly explored?: Explored
}

/** `faults` is the requested bound, and `searched` the bound up to which the search was complete. */
export interface Explored extends Required<Bounds>, Readonly<Tally> {
  readonly searched: number
  readonly overview: Overview
}

export interface CibOptions extends Bounds, QuorumSources {
  /** The XML as it was written, to be validated against the schema. */
  readonly xml?: Element | undefined
  /** Seconds since 1970. */
  readonly now: number
  readonly accepted?: Accepted
  /** Receives the progress of the search. Returns the name of the limit that ends it, or false. */
  readonly over?: (phase: () => string, states: number) => Promise<false | string>
  /** Receives the placement and the effect of each node loss before a long search. */
  readonly early?: (overview: Overview) => void
}

/** Finds the faults that the cluster does not survive, and the mistakes in the file. `diagnostics` come from the parser. */
export async function checkCib(
  file: string,
  root: Element,
  diagnostics: readonly CibDiagnostic[],
  options: CibOptions,
): Promise<CibCheck> {
  const document = documentOf(root, options.now)
  const read = [...diagnostics.map(readFinding), ...refusedFindings(document), ...ignoredResources(document)]
  const refused = read.filter(one => one.property === 'valid')
  if (refused.length > 0 && !options.accepted?.reasons.has('valid'))
    return { file, verdict: 'violated', findings: refused, reasons: [], outdated: [] }
  const subject = new Subject(document)
  const premises = premisesOf(subject, diagnostics, options)
  // The recorded state of a replication replaces the promotion scores that the reader has assumed.
  const areScoresKnown = premises.scores?.size && premises.assumptions.every(({ kind }) => kind !== 'promotion')
  const remarks = read.filter(({ assumed }) => assumed !== 'promotion' || !areScoresKnown)
  const misspelt = read.flatMap(one => (one.property === 'defined' ? (one.names ?? []) : []))
  // No remedy is given for a constraint that has the wrong name.
  const misspelling = new Set(
    subject.constraints.filter(one => namesIn(one).some(name => misspelt.includes(name))).map(one => one.line),
  )
  // Skip the early overview, so that a warning about a misspelt name comes before the placement that it distorts.
  const isStatusOnly = diagnostics.some(({ assumed }) => assumed === 'constraints')
  const { found, witnessed, stopped, ...search } = await explore(
    subject,
    misspelt.length > 0 || isStatusOnly ? { ...options, early: () => {} } : options,
    premises,
  )
  // A status does not show the delays of fence devices.
  const overview = { ...search.explored.overview, ...(isStatusOnly && ({ fenceRace: false, assumed: true } as const)) }
  const explored = { ...search.explored, overview }
  const staticChecks = [
    leftoverFindings,
    switchedOffFindings,
    ineffectiveFindings,
    ignoredFindings,
    rejectedFindings,
    resourceFindings,
    ticketFindings,
    timeoutFindings,
  ]
  const unshown = new Set(diagnostics.flatMap(({ assumed, names = [] }) => (assumed === 'other' ? names : [])))
  const hasNodes = subject.clusterNodes.length > 0
  const advised = [
    ...(options.xml ? schemaFindings(options.xml) : []),
    ...(hasNodes ? found : []),
    ...quorumFindings(overview),
    ...witnessed.findings,
    ...staticChecks.flatMap(find => find(subject)),
    ...agentRefusals(subject, unshown),
  ]
    .filter(one => !isStatusOnly || one.property !== 'forgiven')
    // Notes would mostly be about the effects of the misspelling.
    .filter(one => misspelt.length === 0 || one.severity !== 'note')
    .filter(one => !one.remedy || !one.lines.some(line => misspelling.has(line)))
  const { findings, outdated } = withAccepted([...remarks, ...advised, ...unsupportedFindings(root)], options.accepted)
  const reasons = [
    ...(explored.searched < options.faults
      ? [
          `the search was stopped (${stopped}) at fault ${explored.searched + 1} of ${options.faults}${limitHint(stopped)}`,
        ]
      : []),
    ...(witnessed.isComplete || explored.searched < options.faults
      ? []
      : [`the check of the constraints was stopped (${stopped})${limitHint(stopped)}`]),
    ...(diagnostics.some(one => one.code === 'CB008')
      ? ['some lines could not be parsed, and may change all that follows']
      : []),
    ...(hasNodes
      ? []
      : [
          subject.input.nodes.length === 0
            ? 'there are no nodes'
            : 'there are no cluster nodes, which guest and remote nodes need',
        ]),
  ]
  const counts = findings.some(one => one.severity !== 'note' && one.accepted === undefined)
  const verdict = counts ? 'violated' : reasons.length > 0 ? 'incomplete' : 'holds'
  const waivers = operatorSettings(root)
  return {
    file,
    verdict,
    findings,
    reasons,
    outdated: reasons.length > 0 ? [] : outdated,
    ...(waivers.length > 0 && { waivers }),
    explored,
  }
}

/** The check of a corosync.conf reports this as `oneLoss`. Quorum settings in the text of a CIB get no such check. */
function quorumFindings({ assumptions, losses, resources }: Overview): readonly CibFinding[] {
  if (!assumptions.some(one => one.kind === 'quorum' && one.file === undefined) || losses.length < 2) return []
  const stops = (loss: Loss): boolean =>
    Object.entries(resources).some(([name, { on }]) => on.length > 0 && !loss.resources[name]?.on.length)
  const names = losses.filter(one => !one.quorate && stops(one)).map(one => one.node)
  const meaning = `The loss of one node (${some(names)}) costs the others their quorum, and resources stay stopped.`
  return names.length > 0
    ? [{ ...finding('warning', 'survives', [], meaning, 'add a node or a quorum device'), names }]
    : []
}

function limitHint(limit: boolean | string): string {
  return limit === 'time' ? '; raise --max-seconds to go on' : limit === 'states' ? '; raise --max-states to go on' : ''
}

async function explore(subject: Subject, options: CibOptions, { assumptions, ...surroundings }: Premises) {
  const tally = newTally()
  let phase = ''
  let stopped: false | string = false
  const over = async () => {
    stopped ||= (await options.over?.(() => `${phase}, ${count(tally.distinct)} states`, tally.distinct)) ?? false
    return stopped !== false
  }
  const onPhase = (what: string) => {
    phase = what
  }
  const early = (partial: EarlyResults) =>
    options.early?.(overviewOf(subject, partial, schedule(partial.start.at.cib).work, assumptions))
  const results = await searchCluster(
    subject.document,
    subject.input,
    { ...options, ...surroundings },
    { tally, over },
    onPhase,
    early,
  )
  phase = 'trying remedies'
  const { start, sightings, reduced, searched } = results
  const { work } = schedule(start.at.cib)
  const found = [
    ...(await searchFindings(
      sightings.filter(one => one.faults <= options.faults),
      subject,
      new Trials(results, subject, over),
      start.survey,
    )),
    ...placementFindings(subject, work, start.survey),
  ]
  phase = 'checking the constraints'
  const witnesses = new Witnesses(results.whole, subject)
  const witnessed = await gathered(
    [
      storageFindings(subject, witnesses),
      contradictionFindings(subject, witnesses),
      constraintFindings(subject, witnesses, start.survey, guessedRoles(assumptions)),
    ],
    async () => witnesses.tally.effort > minWitnessEffort && (await over()),
  )
  if (!found.some(one => one.property === 'runsOnce' && one.schedule.length > 0))
    found.push(...unfencedFindings(subject))
  const explored = {
    faults: options.faults,
    searched,
    reduced,
    ...tally,
    overview: overviewOf(subject, results, work, assumptions),
  }
  return { explored, found, witnessed, stopped }
}

/** The effort that witnesses get even after the limit has ended the search: about a second. */
const minWitnessEffort = 20_000

/** Collects findings until `over` says that the limit is reached. */
async function gathered(
  sources: readonly Iterable<readonly CibFinding[]>[],
  over: () => Promise<boolean>,
): Promise<{ readonly findings: readonly CibFinding[]; readonly isComplete: boolean }> {
  const findings: CibFinding[] = []
  for (const source of sources)
    for (const batch of source) {
      findings.push(...batch)
      if (await over()) return { findings, isComplete: false }
    }
  return { findings, isComplete: true }
}

/** Removes duplicates, marks accepted findings, and sorts by severity with the accepted ones last. */
function withAccepted(
  all: readonly CibFinding[],
  accepted: Accepted | undefined,
): Pick<CibCheck, 'findings' | 'outdated'> {
  const findings = [...new Map(all.map(one => [`${one.meaning} ${one.lines}`, one])).values()]
    .map(one => {
      const reason = accepted?.reasons.get(one.property)?.reason
      return reason === undefined ? one : { ...one, accepted: reason }
    })
    .sort(
      (a, b) =>
        Number('accepted' in a) - Number('accepted' in b) ||
        Number(b.property === 'defined') - Number(a.property === 'defined') ||
        Number(a.property === 'read') - Number(b.property === 'read') ||
        bySeverity(a, b) ||
        (a.lines[0] ?? 0) - (b.lines[0] ?? 0),
    )
  const unused = [...(accepted?.reasons ?? [])].filter(([name]) => !all.some(one => one.property === name))
  return {
    findings,
    outdated: unused.map(([name, { line }]) => `${accepted?.file}:${line}: ${name} no longer occurs`),
  }
}

/** Converts a parser diagnostic. A reference to an undefined id (CB005) is an error, because Pacemaker would reject the file. */
function readFinding({ code, message, hint, span, assumed, names = [] }: CibDiagnostic): CibFinding {
  if (code === 'CB013') return { ...finding('warning', 'defined', [span.line], `${message}.`, hint), names }
  return code === 'CB005'
    ? finding('error', 'valid', [span.line], `Pacemaker rejects this CIB: ${message}.`, hint ?? 'remove the constraint')
    : { ...finding('note', 'read', [span.line], `${message}.`, hint), ...(assumed && { assumed }) }
}

/** Finds duplicate ids, for which Pacemaker rejects a configuration. */
function refusedFindings({ configuration }: Document): readonly CibFinding[] {
  return (configuration ? repeatedIds(configuration) : []).map(([{ attributes, line }, first]) => {
    const meaning = `Pacemaker rejects this CIB: id ${attributes.id} is already used on line ${first.line}.`
    return finding('error', 'valid', [line, first.line], meaning, 'rename one of them')
  })
}

const maxNamed = 3

/** The verdict is about the cluster under Pacemaker, so this is a single note. */
function unsupportedFindings(root: Element): readonly CibFinding[] {
  const unsafe = limitationsOf(root).filter(one => one.unsafe)
  if (unsafe.length === 0) return []
  const messages = [...new Set(unsafe.map(one => one.message))]
  const more = messages.length > maxNamed ? `; and ${messages.length - maxNamed} more` : ''
  const meaning = `Muster nodes would refuse this CIB: ${messages.slice(0, maxNamed).join('; ')}${more}.`
  return [finding('note', 'supported', [...new Set(unsafe.map(one => one.at.line))], meaning)]
}
