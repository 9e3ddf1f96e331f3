import { shellWord } from '../../core/shell.ts'
import { type Entry, sameHost } from '../timeline/entry.ts'
import { pacemaker } from '../timeline/wordings/pacemaker.ts'
import type { Evidence } from './answer.ts'

/** The commands and files in which an operator finds details that the logs lack. Each completes "see …". */
export interface Commands {
  readonly failures: string
  readonly votes: string
  readonly fencingReason: string
  readonly devices: (node: string) => string
}

const ofPacemaker: Commands = {
  failures: '`crm_mon -1rf`',
  votes: '`corosync-quorumtool -s` and the log of corosync',
  fencingReason: '"will be fenced" in pacemaker.log of the DC',
  devices: node => `\`stonith_admin --list ${shellWord(node)}\``,
}

const ofMuster: Commands = {
  failures: '`muster resource status`',
  votes: '`muster quorum` and `muster status`',
  fencingReason: '"decided to fence" in the logs of the other nodes',
  devices: () => 'the fence devices in `muster cib`',
}

/** The commands of the cluster manager on the entry's host. An agent's line alone does not identify the manager. */
export function commandsFor({ program, host }: Entry, { timeline }: Evidence): Commands {
  if (pacemaker.programs.test(program)) return ofPacemaker
  return timeline.some(one => one.program === 'muster' && sameHost(one.host, host)) ? ofMuster : ofPacemaker
}
