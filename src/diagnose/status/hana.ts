import { type Line, type Trouble, trouble } from './trouble.ts'

/** Diagnoses the tables of `SAPHanaSR-showAttr`, which have the state of the replication for each host or site, and the agent's attributes. */
export function hanaTroubles(lines: readonly Line[]): readonly Trouble[] {
  let isInTable = false
  return lines.flatMap(at => {
    if (/^hana_\w{3}_roles ?: \d:N:/.test(at.text)) {
      const meaning =
        'A HANA node is neither primary nor secondary (N in its roles). Usually its system replication is not enabled, which the agent requires.'
      return trouble('open', at, meaning, 'hdbnsutil -sr_state on both sites')
    }
    const [name = '', ...cells] = at.text.split(' ')
    // The tool cuts a heading to the width of its column.
    if (/^(?:Hosts?|Si(?:t|tes?)?)$/.test(name)) isInTable = cells.includes('sync_state') || cells.includes('srHook')
    if (!isInTable || !cells.includes('SFAIL')) return []
    const score = cells.includes('-INFINITY') ? ' Its promotion score is -INFINITY.' : ''
    const meaning = `The replication to ${name} is not in sync (SFAIL), so the agent allows no takeover there. Usually HANA is stopped there, cannot reach the primary, or is a former primary that was not registered as a secondary.${score}`
    return trouble('error', at, meaning, 'systemReplicationStatus.py on the primary')
  })
}
