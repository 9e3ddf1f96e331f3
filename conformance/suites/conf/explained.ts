import type { Diagnostic } from '../../../src/core/diagnostic.ts'
import type { Verdict } from './real.ts'

/** A known reason why only one of corosync and Muster refuses a file. */
interface Explained {
  readonly name: string
  readonly reason: string
  /** Matches corosync's message when only corosync refuses the file. */
  readonly corosync?: RegExp
  /** Matches an error of Muster's when only Muster refuses the file. */
  readonly Muster?: RegExp
}

/** All permitted differences. */
export const explained: readonly Explained[] = [
  {
    name: 'files of the machine',
    reason: 'corosync opens its key, its log and its folder; a file is checked elsewhere, too',
    corosync: /Cannot chdir to state directory|Could not (open|read)|Could only read|Can't open logfile/,
  },
  {
    name: 'users of the machine',
    reason: 'corosync looks up the users and groups of uidgid; another machine has others',
    corosync: /is not found in \/etc\/(passwd|group)/,
  },
  {
    name: 'the address of the machine',
    reason: 'corosync wants to find its own address among those of the nodes; a file is checked elsewhere, too',
    corosync: /No valid name found for local host/,
  },
  {
    name: 'host names',
    reason: 'corosync looks up what a name stands for; another machine knows other names',
    corosync: /failed to parse \w+ address '(?=[^']*[a-z])[\w.-]+'/i,
  },
  {
    name: 'quorum providers',
    reason:
      'corosync -t does not look at the provider: corosync stops later with an unknown one, and corosync_ykd counts no votes',
    Muster: /^(the )?provider /,
  },
  {
    name: 'nodes without an address',
    reason: 'corosync -t asks whether the node here would start; the one without ring0_addr would not',
    Muster: /has no ring0_addr/,
  },
  {
    name: 'a node inside another',
    reason: 'corosync mixes the two up without a word, where a brace is missing in one place and too many in another',
    Muster: /nested in another/,
  },
  {
    name: "Muster's own keys",
    reason: 'corosync passes over a key that it does not know, whatever its value',
    Muster: /^satellite_capacity /,
  },
]

export function explain(real: Verdict, errors: readonly Diagnostic[]): Explained | undefined {
  if (!real.accepted) return explained.find(({ corosync }) => corosync?.test(real.message))
  const reasons = errors.map(one => explained.find(({ Muster }) => Muster?.test(one.message)))
  return reasons.includes(undefined) ? undefined : reasons[0]
}
