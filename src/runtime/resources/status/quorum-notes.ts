import type { QuorumInfo } from '../../groups/quorum-info.ts'
import { abridgedList } from '../remote/dispatch.ts'

/** The status's note on a partition that needs quorum and lacks it. `absent` names the nodes that are not on the ring. */
export function quorumNotes(info: QuorumInfo | undefined, absent: readonly string[]): string[] {
  if (!info || info.quorate || absent.length === 0) return []
  const names = abridgedList(absent)
  const cause = info.flags.has('WaitingForAll')
    ? `wait_for_all${info.twoNode ? ', which two_node implies,' : ''} waits for ${names}`
    : `it has ${info.total} of the ${info.quorum} votes that it needs`
  const remedy =
    info.total > 0
      ? `. If you have made sure that ${names} ${absent.length > 1 ? 'are' : 'is'} off: muster quorum expected ${info.total}`
      : ''
  return [`This partition has no quorum, so it fences no absent node and takes over no resource: ${cause}${remedy}`]
}
