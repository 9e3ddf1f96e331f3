import { existsSync } from 'node:fs'
import path from 'node:path'
import { ask } from '../../../src/runtime/control/control.ts'
import type { Output } from '../../../src/runtime/pacemaker-tools/tool.ts'
import type { ResourcesStatus } from '../../../src/runtime/resources/status/status.ts'
import type { Exit } from '../command.ts'
import type { Host } from './host.ts'
import { firstCib, type Stack, type Status } from './stack.ts'

const state = '/var/lib/muster'

/** Muster from a built checkout, which hosts cannot see below /run or /var. `trace` names a file in /var/log for `--trace`. */
export function muster(name: string, checkout: string, trace?: string): Stack {
  const main = path.resolve(checkout, 'dist/src/cli/main.js')
  if (!existsSync(main)) throw new Error(`${checkout} is not a built checkout of Muster: ${main} is missing`)
  const cli = [process.execPath, main]
  const command = (...words: readonly string[]): string[] => [...cli, ...words, '--state', state]
  const node = [...cli, 'node', '--config', '/etc/corosync/corosync.conf', '--state', state, '--cib', firstCib]
  const tracing = trace === undefined ? [] : ['--trace', `/var/log/${trace}`]
  return {
    kind: 'muster',
    name,
    daemons: ['muster'],
    storedCib: host => `${state}/kept_${host.id}`,
    install: host => host.shell(`mkdir ${state}`),
    start: host => host.daemon('muster', ...node, '--id', String(host.id), ...tracing),
    status: host => statusOf(host).catch(() => undefined),
    replace: (host, cib) => host.run(...command('cib', 'replace', '--force', cib)),
    standby: (host, node, on) => host.run(...command('node', on ? 'standby' : 'online', node)),
    promote: (host, clone, node) => host.run(...command('resource', 'move', clone, node, '--promoted')),
    tools: `${state}/tools`,
    withTraceFile: () => muster(name, checkout, 'trace.jsonl'),
  }
}

/** The same stack on hosts where none of Pacemaker's and corosync's programs can be run. */
export function withoutPacemaker(stack: Stack): Stack {
  const programs = 'crm* cib* attrd_updater stonith_admin pacemaker* corosync*'
  return {
    ...stack,
    start: async host => {
      await host.shell(`cd /usr/sbin; for file in ${programs}; do [ ! -f $file ] || mount --bind /dev/null $file; done`)
      await stack.start(host)
    },
  }
}

/** Whether the change was acknowledged. On a busy machine the command can take longer to start than a token timeout. */
export function replaceOverSocket(host: Host, cib: string): Promise<boolean> {
  const request = { do: 'resources-configure', cib }
  return ask(host.file(`${state}/control`), request, 60_000).then(
    () => true,
    () => false,
  )
}

/** Overrides the wait of a node that is alone for the absent ones. */
export function expectOnlyItself(host: Host): Promise<unknown> {
  const request = { do: 'set-expected', votes: 1 }
  return ask(host.file(`${state}/control`), request, 60_000)
}

/** Runs one of Pacemaker's tools in the node, without the cost of starting its client. */
export async function toolOverSocket(host: Host, [tool, ...args]: readonly string[]): Promise<Exit> {
  const request = { do: 'tool', tool, args }
  try {
    const answer = await ask(host.file(`${state}/control`), request, 120_000)
    const { code, stdout, stderr } = answer as unknown as Output
    return { ok: code === 0, code, output: `${stdout}${stderr}`.trim() }
  } catch (error) {
    return { ok: false, output: String(error) }
  }
}

/** Whether the node has no transition running or due, with or without quorum. */
export async function isSettled(host: Host): Promise<boolean> {
  const answer = await ask(host.file(`${state}/control`), { do: 'resources' }).catch(() => undefined)
  return (answer as unknown as ResourcesStatus | undefined)?.settled === true
}

/** Uses the control socket, because polling with the command would cost more processor time than the cluster does. */
async function statusOf(host: Host): Promise<Status> {
  const answer = await ask(host.file(`${state}/control`), { do: 'resources' })
  const { quorate, settled, nodes, resources } = answer as unknown as ResourcesStatus
  return {
    idle: quorate && settled,
    members: nodes.filter(node => node.is !== 'offline' && node.is !== 'unclean').map(node => node.name),
    standby: nodes.filter(node => node.is === 'standby').map(node => node.name),
    resources: resources.map(one => one.name),
    failed: resources.filter(one => one.failures.length > 0).map(one => one.name),
  }
}

/** The answer of a node to `muster reload`, or its refusal, as text. */
export function reloadOverSocket(host: Host): Promise<string> {
  return ask(host.file(`${state}/control`), { do: 'reload' }, 60_000).then(JSON.stringify, String)
}

/** Whether a line of a node's log shows that a safeguard of the controller has caught a faulty plan. */
export function showsFaultyPlan(line: string): boolean {
  return /the gate has refused|has computed another plan/.test(line)
}
