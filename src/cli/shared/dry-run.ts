import { type DryRun, dryRun, type Proposal } from '../../advise/cib/dry-run/dry-run.ts'
import { dryRunText } from '../../advise/cib/dry-run/text.ts'
import type { Element } from '../../formats/cib/xml.ts'

/** An operator is waiting. */
const searchMs = 20_000

export function predict(live: Element, proposal: Proposal): DryRun {
  const end = performance.now() + searchMs
  return dryRun(live, proposal, Math.floor(Date.now() / 1000), () => performance.now() > end)
}

export function printPrediction(result: DryRun, { json }: { readonly json?: boolean | undefined }): void {
  process.stdout.write(json ? `${JSON.stringify({ version: 1, ...result }, null, 2)}\n` : dryRunText(result))
}

/** Prints what the cluster would do with another CIB. `live` has the status. */
export function printDryRun(live: Element, cib: Element, options: { readonly json?: boolean | undefined }): void {
  printPrediction(predict(live, { cib }), options)
}
