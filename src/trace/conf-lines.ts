/** Other options may have secrets: the ring's key, or the command of a heuristic. */
const kept =
  /^(?:[\w.-]*\s*\{|\}|(?:name|nodeid|ring0_addr|quorum_votes|votes|expected_votes(?:_tracking)?|two_node|wait_for_all|last_man_standing(?:_window)?|auto_tie_breaker(?:_node)?|allow_downscale|token(?:_coefficient)?|consensus|model|timeout|sync_timeout)\s*:.*)$/

/** The lines of a corosync.conf that a trace has: the sections, and the options that list nodes, time the ring and decide quorum. */
export function recordedLines(text: string): string {
  return text
    .split('\n')
    .map(line => line.trim())
    .filter(line => !line.startsWith('#'))
    .map(line => (line.includes('{') && !kept.test(line) ? 'other {' : line))
    .filter(line => kept.test(line))
    .join('\n')
}
