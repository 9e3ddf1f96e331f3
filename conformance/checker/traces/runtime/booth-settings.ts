import type { MemberStarted } from '../../../../gen/ticket/members/signals.ts'
import type { Node } from '../../../../src/core/stack.ts'
import type { Reading } from '../../../../src/trace/readings.ts'
import { configOf } from '../machine-config.ts'
import type { Fault, RuleChecker } from './rules.ts'

type Options = Readonly<Record<string, unknown>>

/** As in boothd(8). */
const defaults = { expire: '600', 'acquire-after': '0', timeout: '5', retries: '10', mode: 'automatic' }

/** `asConfigured`, for the start of a ticket. */
export function boothSettingRules(node: Node): RuleChecker {
  let reading: Reading<'booth'> | undefined
  return {
    saw: one => {
      if (one.kind === 'reading' && one.of === 'booth') reading = one
      return undefined
    },
    took: ({ outside: { input } }) => {
      const read = reading
      reading = undefined
      if (!read || input.kind !== 'signal' || input.signal.kind !== 'MemberStarted') return undefined
      const { expire, acquireAfter, manual } = (input.signal as MemberStarted).settings
      const wanted = ofFile(read)
      const stated = { expire, 'acquire-after': acquireAfter, mode: manual ? 'manual' : 'automatic' }
      return differenceOf(wanted, ofMachines(node)) ?? differenceOf(wanted, stated)
    },
  }
}

function differenceOf(wanted: Options, actual: Options): Fault | undefined {
  const name = Object.keys(actual).find(one => (wanted[one] ?? actual[one]) !== actual[one])
  const why = name && `the ticket runs with ${name} ${actual[name]}, but its booth.conf has it as ${wanted[name]}`
  return why ? { rule: 'asConfigured', why } : undefined
}

function ofMachines(node: Node): Options {
  const leased = configOf<Options>(node, 'Ticket')
  const { timeout, retries, renewalFreq } = leased ?? configOf<Options>(node, 'ManualTicket') ?? {}
  const common = { timeout, retries, 'renewal-freq': renewalFreq, mode: leased ? 'automatic' : 'manual' }
  return leased ? { ...common, expire: leased.expire, 'acquire-after': leased.acquireAfter } : common
}

/** A value that is not written plainly is left out. */
function ofFile({ options, whole }: Reading<'booth'>): Options {
  const all: Readonly<Record<string, string | undefined>> = { ...(whole && defaults), ...options }
  const timeOf = (name: string): [string, number | undefined] => {
    const [, number, unit] = /^(0|[1-9]\d{0,5})(ms)?$/.exec(all[name] ?? '') ?? []
    return [name, number === undefined ? undefined : Number(number) * (unit ? 1 : 1000)]
  }
  return {
    ...Object.fromEntries(['expire', 'acquire-after', 'timeout', 'renewal-freq'].map(timeOf)),
    retries: /^[1-9]\d*$/.test(all.retries ?? '') ? Number(all.retries) : undefined,
    mode: all.mode && (all.mode.toLowerCase() === 'manual' ? 'manual' : 'automatic'),
  }
}
