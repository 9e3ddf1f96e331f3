/*
 * Checks a `corosync.conf`. The votes and quorum options become a model of the votequorum spec (`model`), whose invariants are
 * first proved for any number of faults where possible (`proof`), and then model-checked up to a bound on the faults
 * (`search`). `explore` divides the budget between these and merges their results. `schedule` renders counterexamples. `fix`
 * and `recommend` check changed files in the same way. `survival` simulates node losses and splits. `matrix` and `causes` check
 * all combinations of options.
 *
 * Terms:
 * - A history is a sequence of boots and faults. The "options" model checks what needs none.
 * - A late sender multicasts its nodeinfo in a new ring after it has received that of other members.
 * - A ring is abandoned if a membership change interrupts it before its members have exchanged nodeinfo.
 * - The arbiter is the model's node for the server of a quorum device.
 */

import type { CheckLimits } from '../../explore-runner/explore-models.ts'
import { readAnyCorosyncConf } from '../../formats/any-corosync-conf.ts'
import { bySeverity } from '../../report/severity.ts'
import { ignoredOptions } from '../../runtime/control/configure.ts'
import { plaintextWarnings } from '../../runtime/control/plaintext.ts'
import { print } from '../../spec-loader/problems.ts'
import { readAccepted, withAccepted } from './accepted.ts'
import { differences } from './differ.ts'
import { loadCorosyncConf } from './file.ts'
import type { ConfCheck } from './finding.ts'
import { spanOf } from './locations.ts'
import { exploreCluster } from './no-provider.ts'
import type { CheckedConf } from './summary.ts'

export interface AdviceOptions extends CheckLimits {
  /** The maximum number of partitions and crashes together. Boots and heals are not counted. */
  readonly faults?: number
  readonly abandoned?: number
  readonly promises?: 'manual' | 'corosync31'
  /** See `ExploreLimits`. */
  readonly proofWork?: number
  /** How many of the faults may be an operator's commands. */
  readonly commands?: number
  readonly spec?: string
  /** Receives the parser's rendered diagnostics before the search starts. */
  readonly tell?: (text: string) => void
}

const defaultFaults = 2

/**
 * Checks a configuration under every sequence of boots and up to `faults` partitions and crashes. Returns the rendered errors if the
 * file, or its list of accepted findings, is invalid.
 */
export async function checkConf(file: string, options: AdviceOptions): Promise<CheckedConf | string> {
  const { conf, diagnostics, text } = await loadAnyConf(file)
  const missing = conf ? ignoredOptions(conf, 'explored') : []
  const allDiagnostics = [...diagnostics, ...missing, ...(conf ? plaintextWarnings(conf) : [])]
  if (!conf) return print(allDiagnostics, new Map([[file, text]]))
  if (allDiagnostics.length > 0) options.tell?.(print(allDiagnostics, new Map([[file, text]])))
  const faults = options.faults ?? defaultFaults
  const { explored, properties } = await exploreCluster(conf, { ...options, faults })
  const reasons = [...explored.reasons, ...missing.map(one => one.message)]
  const verdict = explored.verdict === 'holds' && missing.length > 0 ? 'incomplete' : explored.verdict
  const findings = explored.findings.map(one => ({ ...one, at: spanOf(one.property, conf) }))
  // A setting that the model omits could affect any property.
  const unsure = missing.length > 0 ? properties.map(one => one.name) : explored.undecided
  const undecided = unsure.filter(name => !findings.some(one => one.property === name))
  const found: ConfCheck = {
    ...explored,
    file,
    faults,
    verdict,
    reasons,
    findings,
    undecided,
    ...(conf.corosync2 && { corosync2: conf.corosync2 }),
  }
  const accepted = readAccepted(file)
  if (typeof accepted === 'string') return `muster check: ${accepted}\n`
  const check = accepted ? withAccepted(found, accepted) : found
  return { check, conf, text, diagnostics: allDiagnostics, properties }
}

/** Reads a configuration of corosync 3 or 2. */
export async function loadAnyConf(
  file: string,
): Promise<ReturnType<typeof readAnyCorosyncConf> & { readonly text: string }> {
  const loaded = await loadCorosyncConf(file)
  const { text } = loaded
  return loaded.conf || text === '' ? loaded : { ...readAnyCorosyncConf(text, file), text }
}

/** Adds a finding for each setting in which this file differs from an earlier file of the same cluster. */
export function withDifferences(one: CheckedConf, before: readonly CheckedConf[]): CheckedConf {
  const found = before
    .flatMap(other => differences(other.conf, one.conf, [other.text, one.text]) ?? [])
    .slice(0, maxDifferences)
  if (found.length === 0) return one
  const findings = [...one.check.findings, ...found].sort(bySeverity)
  return { ...one, check: { ...one.check, verdict: 'violated', findings } }
}
const maxDifferences = 20
