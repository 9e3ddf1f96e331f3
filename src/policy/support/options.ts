import { readBoolean, readMs, readNumber } from '../../formats/cib/data-types.ts'
import { within } from '../../formats/cib/xml.ts'
import { isTrue } from '../blocks.ts'
import type { Document } from '../document.ts'
import { differs, type Limitation, pairsOf } from './limitation.ts'

/** An option's names, a test for the values that matter, and a description of what Muster does instead. */
type Option = readonly [names: string, matters: (value: string) => boolean, instead: string]

const any = (): boolean => true
const nonzero = (value: string): boolean => (readNumber(value) ?? 0) !== 0

/** Scheduler options are not listed, since Muster honours them. Nor are those for DC elections and files, which Muster lacks. */
const ignored: readonly Option[] = [
  [
    'enable-acl',
    isTrue,
    'ACLs are not evaluated; root and hacluster have full access, and any other CIB_user has none',
  ],
  ['batch-limit node-action-limit load-threshold', nonzero, 'a node throttles actions by its number of cores'],
  ['stonith-max-attempts fencing-max-attempts', any, 'fencing is retried until it succeeds'],
  [
    'fence-reaction fencing-reaction',
    value => value === 'panic',
    'a node exits, and only an armed watchdog reboots its machine',
  ],
  ['transition-delay', nonzero, 'a transition starts at once'],
  ['dc-deadtime', value => readMs(value) !== 20_000, 'a starting cluster waits 20 s for absent nodes'],
  [
    'cluster-recheck-interval',
    value => (readMs(value) ?? Infinity) < 60_000,
    'the cluster rechecks at most once a minute',
  ],
  ['node-pending-timeout', nonzero, 'a member without a controller is waited for, and not fenced'],
  ['remove-after-stop', value => readBoolean(value) === true, 'the history of a stopped resource stays'],
]

export function optionLimitations(document: Document): readonly Limitation[] {
  const pairs = pairsOf(document, within(document.configuration, 'crm_config'), 'cluster_property_set')
  const selfFencing = pairs.some(({ name, value }) => name.endsWith('-watchdog-timeout') && nonzero(value))
  return pairs.flatMap(({ at, name, value }) => {
    if (name === 'have-watchdog' && isTrue(value) && !selfFencing)
      return [differs(at, 'have-watchdog fences no node without stonith-watchdog-timeout')]
    return ignored
      .filter(([names, matters]) => names.split(' ').includes(name) && matters(value))
      .map(([, , instead]) => differs(at, `${name} is ignored: ${instead}`))
  })
}
