import { dryRun, type Proposal } from '../../advise/cib/dry-run/dry-run.ts'
import { dryRunText } from '../../advise/cib/dry-run/text.ts'
import type { Element } from '../../formats/cib/xml.ts'

/** The time limit of the search, which is short because an operator is waiting. */
const searchMs = 20_000

/** Prints what the cluster would do. `live` is its CIB with the status, and `more` has further fields for JSON. */
export function printDryRun(
  live: Element,
  proposal: Proposal,
  { json }: { readonly json?: boolean },
  more?: object,
): void {
  const end = performance.now() + searchMs
  const result = dryRun(live, proposal, Math.floor(Date.now() / 1000), () => performance.now() > end)
  process.stdout.write(json ? `${JSON.stringify({ version: 1, ...more, ...result }, null, 2)}\n` : dryRunText(result))
}
