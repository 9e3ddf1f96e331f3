/** Matches the first line of `muster status` on a node of a ring. */
export const nodeHeading: RegExp = /^[>\t ]{0,20}node {1,40}(\d+) \(up [\d.]+ s, process start \d+\)/m

/** Matches a line of `muster fence history`. */
export const historyLine: RegExp =
  /^[>\t ]{0,20}(?:(\d{4}-[\d-]+T[\d:.]+Z|pending) {1,40}(?:(reboot|power-off|unfencing) of ([\w.-]+) (?:by (its watchdog|[\w.-]+)( succeeded)?|FAILED on every member), (?:ordered by the scheduler|requested on ([\w.-]+))|([\w.-]+) was confirmed to be off, on)|No node has been fenced since the cluster started\.)/m

/**
 * Translates `muster status` into the outputs of corosync-quorumtool and corosync-cfgtool, and `muster fence history` into that of
 * stonith_admin, so that one reader diagnoses both stacks. The lines have single blanks. Those of other outputs are returned unchanged.
 */
export function withNodeOutputsTranslated<Line extends { readonly text: string }>(lines: readonly Line[]): Line[] {
  let isOfNode = false
  return lines.flatMap(at => {
    const [, id] = nodeHeading.exec(at.text) ?? []
    isOfNode ||= id !== undefined
    const texts = id ? [`Local node ID ${id}`, `Node ID: ${id}`] : (isOfNode && rowOf(at.text)) || entryOf(at.text)
    return texts ? texts.map(text => ({ ...at, text })) : at
  })
}

function rowOf(text: string): string[] | undefined {
  const [, link, node, state] = /^link (\d+) to node (\d+) (up|down)\b/.exec(text) ?? []
  if (link) return [`LINK ID ${link}`, `nodeid: ${node}: ${state === 'up' ? 'connected' : 'disconnected'}`]
  if (/^members \d[\d ]*$/.test(text)) return [`Nodes: ${text.split(' ').length - 1}`]
  const [, name, value] = /^(quorate|expected votes|total votes|quorum) (yes|no|\d+)$/.exec(text) ?? []
  return name && value ? [[name, value].map(one => one.charAt(0).toUpperCase() + one.slice(1)).join(': ')] : undefined
}

function entryOf(text: string): string[] | undefined {
  const [, when, action, target, executor, succeeded, requester, confirmed] = historyLine.exec(text) ?? []
  if (!when) return undefined
  const time = when === 'pending' ? '' : ` completed='${when}'`
  if (confirmed) return [`turning off of ${confirmed} by a human successful:${time}`]
  const result = succeeded ? `successful: delegate='${executor}',` : executor ? 'pending:' : 'failed:'
  const client = requester
    ? `client='an operator or a program', origin=${requester}`
    : "client=scheduler, origin='a remaining node'"
  return [`${action === 'power-off' ? 'turning off' : action} of ${target} ${result} ${client},${time}`]
}
