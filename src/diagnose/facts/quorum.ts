import type { Explanation } from '../meanings/lookup.ts'
import { type Fact, second } from './fact.ts'
import { pacemaker } from './wordings/pacemaker.ts'

const ofStart: Explanation = {
  severity: 'note',
  text: 'Pacemaker logs this when it starts before enough other nodes have joined. It logs their arrival at the level notice, which these lines may lack.',
  advice: 'See `corosync-quorumtool -s` for whether the node has quorum now.',
}

/** A log that has such a fact of a host would have the return of its quorum too. */
function isNotice({ kind, ring, program }: Fact): boolean {
  const isOfController = /^node-(?:joined|shutdown)$/.test(kind) && /^(?:crmd|pacemaker-controld)$/.test(program)
  return /^(?:daemon-started|quorum-gained|started)$/.test(kind) || ring?.members !== undefined || isOfController
}

/**
 * Pacemaker warns of a lack of quorum, but logs its return as a notice, which a filtered log may lack. In such a log the warning
 * of a start is only a remark. A loss of quorum replaces an earlier lack of it, which must have ended.
 */
export function withoutEndedWaits(facts: readonly Fact[]): Fact[] {
  const unfiltered = new Set(facts.filter(isNotice).map(({ host }) => host))
  const waits = new Map<string, Fact[]>()
  const replaced = new Map<Fact, Fact[]>()
  for (const fact of facts) {
    const { kind, host, action, program, at } = fact
    const wait = waits.get(host) ?? []
    if (kind === 'inquorate' && action === 'start' && !unfiltered.has(host))
      replaced.set(fact, [{ ...fact, kind: 'remark', reason: 'No quorum', explanation: ofStart }])
    else if (kind === 'inquorate' && pacemaker.programs.test(program)) waits.set(host, wait).get(host)?.push(fact)
    // Several daemons log one loss of quorum.
    if (kind === 'quorum-lost' && wait.every(one => one.at < at - 5 * second))
      for (const one of wait) replaced.set(one, [])
    if (/^(?:quorum-(?:gained|lost)|started|boot)$/.test(kind)) waits.delete(host)
  }
  return facts.flatMap(fact => replaced.get(fact) ?? fact)
}
