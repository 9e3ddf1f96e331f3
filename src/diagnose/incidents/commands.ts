import { shellWord } from '../../core/shell.ts'
import type { Fact } from '../facts/fact.ts'
import { pacemaker } from '../facts/wordings/pacemaker.ts'
import type { State } from '../state/state.ts'

/** The commands and files of one cluster stack to which advice refers. */
export interface Commands {
  readonly status: string
  readonly votes: string
  /** What a node does without quorum. */
  readonly inquorate: string
  readonly cleanup: (resource?: string) => string
  readonly fencingReason: string
  readonly devices: (node: string) => string
}

const ofPacemaker: Commands = {
  status: '`crm_mon -1rf`',
  votes: '`corosync-quorumtool -s`',
  inquorate: 'Without quorum a node by default runs no resources and fences no node.',
  cleanup: (resource = 'RESOURCE') => `\`crm_resource --cleanup -r ${shellWord(resource)}\``,
  fencingReason: '"will be fenced" in pacemaker.log of the DC',
  devices: node => `\`stonith_admin --list ${shellWord(node)}\``,
}

const ofMuster: Commands = {
  status: '`muster resource status`',
  votes: '`muster quorum`',
  inquorate: ofPacemaker.inquorate,
  cleanup: (resource = 'RESOURCE') => `\`muster resource cleanup ${shellWord(resource)}\``,
  fencingReason: '"decided to fence" in the logs of the other nodes',
  devices: () => 'the fence devices in `muster cib show`',
}

export const ofProxmox: Commands = {
  status: '`ha-manager status`',
  votes: '`pvecm status`',
  inquorate:
    'Without quorum /etc/pve is read-only and no guest starts, and a node with active HA resets itself after 60 s.',
  cleanup: (resource = 'SID') => `\`ha-manager set ${shellWord(resource)} --state disabled\`, and then \`started\``,
  fencingReason: 'the log of pve-ha-crm on the HA master',
  devices: () => '`ha-manager status`',
}

export function isOfProxmox({ program }: Fact): boolean {
  return /^(?:pve|pmxcfs|watchdog-mux)/.test(program)
}

/** Returns the commands of the stack on the host of a fact. A line of corosync or of an agent does not identify it. */
export function commandsFor(fact: Fact, state: State): Commands {
  const near = state.facts.slice(Math.max(0, fact.order - 200), fact.order + 200)
  for (const one of [fact, ...near.filter(({ host }) => host === fact.host)]) {
    if (pacemaker.programs.test(one.program)) return ofPacemaker
    if (one.program === 'muster') return ofMuster
    if (isOfProxmox(one)) return ofProxmox
  }
  return ofPacemaker
}

export const testDevice = 'Run the fence agent by hand with the action `status`: a device that fails cannot fence.'

export function cleanUp({ resource }: Fact, { cleanup }: Commands): string {
  return `Remove the cause, then run ${cleanup(resource)}.`
}

export function journal(node: string, event: string): string {
  return `Read the journal and \`coredumpctl\` on ${node} for why ${event}.`
}
