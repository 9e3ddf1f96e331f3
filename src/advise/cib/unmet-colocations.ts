import type { ColocationConstraint } from '../../../gen/policy/cib.ts'
import { promoted, unpromoted } from '../../../gen/policy/state.ts'
import type { Survey } from '../../../gen/survival/survey.ts'
import type { Subject } from './subject.ts'

/** The ids of the colocations that a placement violates although both resources run. */
export function unmetColocations({ services }: Survey, subject: Subject): readonly string[] {
  const hostsOf = ({ resource, role }: ColocationConstraint['primary']) => {
    const name = subject.name(resource)
    const own = services.get(name)
    return (own ? [own] : services.values.filter(one => one.top === subject.top(resource))).flatMap(
      ({ hosts, leaders }) =>
        role === promoted ? leaders.items : hosts.items.filter(host => role !== unpromoted || !leaders.has(host)),
    )
  }
  return subject.colocations.flatMap(one => {
    if (one.score === 0 || one.attribute !== '#uname') return []
    const dependent = hostsOf(one.dependent)
    const primary = dependent.length === 0 ? [] : hostsOf(one.primary)
    const together = dependent.some(host => primary.includes(host))
    return primary.length > 0 && together === one.score < 0 ? one.name : []
  })
}
