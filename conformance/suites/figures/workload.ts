import { chmodSync, existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Lab } from '../../lab/hosts/lab.ts'
import { type Configuration, primitive } from '../services/cib.ts'

/** `Timed` wraps Pacemaker's Dummy and records the time of each start. `Light` needs a twentieth of its CPU time. */
export type Agent = 'Timed' | 'Light'

const programs: Readonly<Record<string, string>> = {
  'ocf/lab/Timed': `#!/bin/bash
[ "$1" != start ] || echo $EPOCHREALTIME >>/run/lab/starts
exec /usr/lib/ocf/resource.d/pacemaker/Dummy "$@"
`,
  'ocf/lab/Light': `#!/bin/sh
file=/run/Dummy-$OCF_RESOURCE_INSTANCE.state
case $1 in
  start) : >"$file" ;;
  stop) rm -f "$file" ;;
  monitor) [ -e "$file" ] || exit 7 ;;
  meta-data) echo '<resource-agent name="Light"><version>1.1</version><parameters/><actions/></resource-agent>' ;;
  *) exit 3 ;;
esac
`,
  'sbin/fence_timed': `#!/bin/bash
input=$(cat)
fence_lab <<<"$input" || exit
case $input in *action=reboot* | *action=off*) echo $EPOCHREALTIME >>/run/lab/fencings ;; esac
`,
}

/** Must be called before the hosts boot. */
export function installAgents(lab: Lab): void {
  for (const [file, text] of Object.entries(programs)) {
    lab.write(file, text)
    chmodSync(path.join(lab.folder, file), 0o755)
  }
}

/** Builds a configuration with a fence device and `count` independent resources, each monitored once a minute. */
export function workload(count: number, agent: Agent): Configuration {
  const monitor = { name: 'monitor', interval: '60s', timeout: '60s' }
  return {
    devices: [primitive('power', 'stonith:fence_timed', { pcmk_host_list: 'op1 op2 op3' })],
    resources: Array.from({ length: count }, (_, i) => primitive(`d${i}`, `ocf:lab:${agent}`, {}, [monitor])),
  }
}

/** Counts the active resources by their state files on the hosts. Throws if one is active twice. */
export function activeCount({ hosts }: Lab): number {
  const files = hosts.flatMap(host => (host.powered ? readdirSync(host.file('/run')) : []))
  const active = files.filter(name => name.startsWith('Dummy-'))
  if (new Set(active).size < active.length) throw new Error('a resource is active twice')
  return active.length
}

/** Milliseconds from the exit of the last fence agent to the call of the next start. */
export function fencingToStart({ folder }: Lab): number {
  const times = (name: string): number[] => {
    const file = path.join(folder, name)
    return existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n').map(Number) : []
  }
  const fenced = Math.max(...times('fencings'))
  return (Math.min(...times('starts').filter(at => at > fenced)) - fenced) * 1000
}

/** How often the agent `Timed` has been asked to start. */
export function startsIn({ folder }: Lab): number {
  return readFileSync(path.join(folder, 'starts'), 'utf8').trim().split('\n').length
}
