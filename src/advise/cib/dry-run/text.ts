import { placementLines } from '../../../report/placement-changes.ts'
import { namesWithVerb, some } from '../finding.ts'
import type { DryRun } from './dry-run.ts'
import type { Exposure, Harm } from './exposure.ts'

export function dryRunText(result: DryRun): string {
  const actions = [...result.fenced.map(node => `  * Fence   ${node}`), ...placementLines(result.changes)]
  return [
    ...(actions.length > 0 ? ['The cluster would:', ...actions] : ['No resource would start, stop or move.']),
    ...result.warnings.map(one => `Warning: ${one}`),
    ...exposureLines(result),
    'Dry run: nothing was changed.',
    '',
  ].join('\n')
}

function exposureLines({ faults, faultsTried, complete }: Exposure): readonly string[] {
  const found = faults.map(one => `  * ${one.fault}: ${harmText(one)}`)
  if (complete && found.length === 0) return [`No single fault would do more harm than now (${faultsTried} tried).`]
  return [
    ...(found.length > 0 ? ['It would no longer survive these single faults:', ...found] : []),
    ...(complete ? [] : [`The search for single faults is incomplete (${faultsTried} tried).`]),
  ]
}

function harmText({ stopped, unpromoted, activeTwice, unfenced }: Harm): string {
  return [
    unfenced.length > 0 && `${some(unfenced)} cannot be fenced`,
    stopped.length > 0 && `${namesWithVerb(stopped, 'stays', 'stay')} down`,
    unpromoted.length > 0 && `${namesWithVerb(unpromoted, 'is', 'are')} not promoted`,
    activeTwice.length > 0 && `${some(activeTwice)} can be active twice`,
  ]
    .filter(Boolean)
    .join('; ')
}
