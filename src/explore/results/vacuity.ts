import type { ClosedProperty } from '../model/closed.ts'
import type { Space } from '../world/space.ts'
import { neverFired } from './coverage.ts'
import type { Conclusion } from './report.ts'

/** The verdict of a complete search without violations. `unseen`: the `sometimes` properties and antecedents that never held. */
export function withoutViolation(space: Space, unseen: readonly ClosedProperty[]): Conclusion {
  const neverTrue = unseen.filter(one => one.antecedent?.optional).map(unseenText)
  const vacuous = [...unseen.filter(one => !one.antecedent?.optional).map(unseenText), ...neverFired(space)]
  return {
    verdict: vacuous.length > 0 ? 'vacuous' : 'holds',
    findings: [],
    vacuous,
    ...(neverTrue.length > 0 && { neverTrue }),
  }
}

function unseenText({ name, antecedent, file, line }: ClosedProperty): string {
  return antecedent ? `a condition of ${antecedent.of} (${file}:${line}): ${antecedent.text}` : `sometimes ${name}`
}
