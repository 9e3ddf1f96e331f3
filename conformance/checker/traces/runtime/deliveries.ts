import type { CpgDeliver } from '../../../../gen/groups/cpg.ts'
import type { ViewDeliver } from '../../../../gen/groups/views.ts'
import type { Named } from '../../../../src/core/machine.ts'
import { type Deliveries, withDelivery } from '../../../../src/trace/observations.ts'
import type { Fault, RuleChecker } from './rules.ts'

type Sum = Pick<Deliveries, 'count' | 'checksum'>

const none: Sum = { count: 0, checksum: 0 }

/** `delivered`. A step hands its messages over before the next one begins. */
export function deliveryRules(): RuleChecker {
  let expected: (Sum & { readonly index: number }) | undefined
  let found = none

  function compare(): Fault | undefined {
    const { count, checksum } = found
    found = none
    if (!expected || (expected.count === count && expected.checksum === checksum)) return undefined
    const given = count === expected.count ? 'others, or in another order' : count
    const why = `event ${expected.index} has ${expected.count} messages for clients, but they were given ${given}`
    return { rule: 'delivered', why }
  }

  return {
    saw: one => {
      if (one.kind === 'deliveries') found = one
      return undefined
    },
    took: ({ index, signals }) => {
      const fault = compare()
      expected = { index, ...signals.reduce(withSignal, none) }
      return fault
    },
    stopped: compare,
  }
}

function withSignal(sum: Sum, signal: Named): Sum {
  if (signal.kind === 'ViewDeliver') {
    const { client, node, body } = signal as ViewDeliver
    return { count: sum.count + 1, checksum: withDelivery(sum.checksum, client, node, 0, body.length) }
  }
  if (signal.kind !== 'CpgDeliver') return sum
  const { clients, node, pid, parts } = signal as CpgDeliver
  const bytes = parts.items.reduce((total, part) => total + part.length, 0)
  const checksum = clients.items.reduce((all, client) => withDelivery(all, client, node, pid, bytes), sum.checksum)
  return { count: sum.count + clients.size, checksum }
}
