import { groupedBy } from '../grouped.ts'
import { type Fact, type FactKind, minute, second } from './fact.ts'

const subdaemon = /^(?:pacemaker-(?:attrd|based|fenced)|attrd|cib|stonith-ng)$/

/**
 * Each daemon of Pacemaker calls a node lost when its counterpart there leaves their process group. If nothing else shows a change
 * of the membership, only that daemon has ended.
 */
export function withDaemonLosses(facts: readonly Fact[]): Fact[] {
  const byKind = groupedBy(facts, ({ kind }) => kind)
  return facts.flatMap((fact): Fact | Fact[] => {
    const { kind, program, host, node, at } = fact
    const name = kind === 'node-lost' && (fact.name ?? (subdaemon.test(program) && program))
    if (!name) return fact
    const near = (span: number, ...kinds: readonly FactKind[]) =>
      kinds.flatMap(one => byKind.get(one)?.filter(other => Math.abs(other.at - at) <= span) ?? [])
    const isOfNode = (one: Fact) => one.node === node
    const hasDied = near(5 * second, 'daemon-died').some(one => isOfNode(one) && one.at <= at + second)
    if (hasDied && fact.name) return []
    const isOfMembership =
      near(3 * second, 'ring', 'contact-lost', 'link-down').length > 0 ||
      near(10 * second, 'node-lost').some(one => isOfNode(one) && !one.name && !subdaemon.test(one.program)) ||
      // A host that was stalled loses all others at once, and is then to be fenced.
      near(second, 'node-lost').some(
        one => one.host === host && one.program === program && !isOfNode(one) && !one.name,
      ) ||
      near(10 * second, 'fence-wanted').some(one => one.node === host) ||
      near(10 * minute, 'node-shutdown', 'fence-wanted', 'fence-requested', 'fenced').some(isOfNode)
    if (isOfMembership) return fact
    if (hasDied) return []
    const died: Fact = { ...fact, kind: 'daemon-died', name, reason: 'left its process group, as when it crashes' }
    if (fact.name) return byKind.get('ring')?.some(one => one.host === host && one.at < at) ? died : fact
    const back = near(second, 'node-joined').find(one => isOfNode(one) && one.program === program && one.at >= at)
    return back ? [died, { ...back, at, kind: 'daemon-started', name }] : fact
  })
}
