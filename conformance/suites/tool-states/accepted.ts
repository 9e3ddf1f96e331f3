/* The states that `tool-states` accepts although they differ from Pacemaker's. The manual lists the same. */

import type { Exit } from '../../lab/command.ts'

/** Returns the reason, if the differing `lines` after this command are accepted. `peer` is how Pacemaker's tool has ended, in `state`. */
export function acceptedAs(
  command: string,
  peer: Exit,
  lines: readonly string[],
  state: ReadonlySet<string>,
): string | undefined {
  if (
    /(?:--ban|-B|--move|--clear) -r each /.test(`${command} `) &&
    lines.every(line => /cli-\w+-(?:each|all)\b/.test(line))
  )
    return 'a ban or move of a cloned primitive is one of its clone'
  if (peer.code === 108 && command.includes('<cluster_property_set id="cib-bootstrap-options">'))
    return "Pacemaker's daemons have already created cib-bootstrap-options"
  const isAll = (pattern: RegExp): boolean => lines.every(line => pattern.test(line))
  if (/ -r (?:all|each)\b.* -p /.test(command) && isAll(/^[+-]resources\/clone\[all\].*utilization\[/))
    return 'Pacemaker cannot set the utilization of a cloned primitive'
  if (/ -r pair .*--meta -d /.test(command) && isAll(/^\+resources\/group\[pair\]\/meta_attributes/))
    return 'only the first value in a group is deleted, as in Pacemaker 2.1.5'
  if (/ -P .* -v /.test(command) && isAll(/^-transient on /))
    return 'Pacemaker also sets the attributes that once matched a pattern, and were deleted'
  const isBarred = [...state].some(line =>
    /^nodes\/.*instance_attributes.* name=fail-count-one#.*=INFINITY$/.test(line),
  )
  // The resource then runs on different nodes. A ban names its node, and a new parameter clears its fail count there.
  const followsPlacement =
    (/--(?:ban|move) -r one\b/.test(command) && isAll(/^[+-]constraints\/rsc_location\[cli-\w+-one\b/)) ||
    (/ -r one -[pd] /.test(command) && isAll(/^[+-]transient on \w+ fail-count-one#/))
  if (isBarred && followsPlacement) return 'a permanent attribute that is named like a fail count moves no resource'
  return undefined
}
