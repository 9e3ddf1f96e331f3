import { plural } from '../../core/lists.ts'
import { type Tag, tag } from '../../formats/cib/print-xml.ts'
import { maxFenceDelay } from '../protocol/operator-requests.ts'
import { codes, statuses } from '../resources/agents/operation.ts'
import { exit, ToolError } from './exit.ts'
import { historyLine, historyTag } from './fencing-line.ts'
import { defineTool, findNode, lastOf, type Target, type Tool, timeoutOf } from './tool.ts'
import { type Formatted, outputAs } from './xml-result.ts'
import { select } from './xpath.ts'

const options = {
  ...outputAs,
  off: '-F --fence=',
  reboot: '-B --reboot=',
  on: '-U --unfence=',
  delay: '-y --delay=',
  confirm: '-C --confirm=',
  history: '-H --history=',
  devices: '-L --list-registered',
  able: '-l --list=',
  query: '-Q --query=',
  targets: '-s --list-targets=',
  tolerance: '--tolerance=',
  timeout: '-t --timeout=',
  // The history records the node of a request, and not its client.
  tag: '-T --tag=',
  // pcs refuses its history commands unless --help lists these two. Every node has the whole history, so -b has no effect.
  broadcast: '-b --broadcast',
  cleanup: '-c --cleanup',
}

export const stonithAdmin: Tool = defineTool(options, async (call, target) => {
  const { flags } = call
  const command = lastOf(call, 'off', 'reboot', 'on', 'confirm', 'history', 'devices', 'able', 'query', 'targets')
  if (command === undefined) throw new ToolError(exit.usage, 'expected one of -F, -B, -U, -C, -H, -L, -l, -Q and -s')
  if ('cleanup' in flags) throw new ToolError(exit.unimplemented, 'the fencing history cannot be cleaned up')
  if (command === 'devices') return counted(devicesOf(target), 'fence device')
  const named = flags[command] ?? ''
  if (command === 'query' || command === 'targets') return askDevice(named, command, target)
  const node = findNode(target.configuration(), named)?.attributes.uname ?? named
  if (command === 'able') return counted(await target.cluster().byHand.devicesFor(node), 'fence device')
  if (command === 'history') return history(target, node, 'verbose' in flags)
  if (command === 'confirm') await target.cluster().ask({ do: 'resources-confirm-fenced', node })
  else if (!fencedWithin(target, node, command, timeoutOf(flags.tolerance))) {
    const [delay, timeout] = [delayOf(flags.delay), timeoutOf(flags.timeout)]
    const answer = target.cluster().ask({ do: 'fence', node, action: command, ...(delay !== 0 && { delay }) })
    await target
      .cluster()
      .within(timeout && timeout + Math.max(0, delay) * 1000, answer)
      .catch((error: ToolError) => {
        if (error.code !== exit.error || target.cluster().byHand.hasFenceAgent()) throw error
        throw new ToolError(exit.noSuchObject, `no fence device has its agent on this node: ${error.message}`)
      })
  }
  return ''
})

function delayOf(text = '0'): number {
  if (/^(?:-1|\d+)$/.test(text) && Number(text) <= maxFenceDelay) return Number(text)
  throw new ToolError(exit.usage, `--delay needs a number of seconds up to ${maxFenceDelay}, or -1`)
}

function fencedWithin({ fencings, now }: Target, node: string, action: string, ms: number | undefined): boolean {
  const successes = fencings().filter(one => one.target === node && one.action === action && one.status === 'success')
  return ms !== undefined && successes.some(({ at }) => Date.parse(at ?? '') + ms >= now * 1000)
}

function devicesOf(target: Target): readonly string[] {
  return select(target.configuration(), "//primitive[@class='stonith']").map(one => one.attributes.id ?? '')
}

/** Runs the `monitor` or the `list` action of a device on this node. */
async function askDevice(resource: string, command: 'query' | 'targets', target: Target): Promise<string | Formatted> {
  if (!devicesOf(target).includes(resource))
    throw new ToolError(exit.noSuchObject, `there is no fence device ${resource}`)
  const task = command === 'query' ? 'monitor' : 'list'
  // Without an interval a monitor is a probe, which does not call the device.
  const { status, code, reason, stdout } = await target.cluster().byHand.run({ resource, task, interval: 1 })
  if (status !== statuses.done || code !== codes.ok)
    throw new ToolError(exit.error, `${task} of ${resource} failed${reason ? `: ${reason}` : ''}`)
  if (command === 'query') return ''
  return counted(
    stdout.split(/[\s,;]+/).filter(word => !/^(?:on|off|)$/i.test(word)),
    'fence target',
  )
}

/** Without --verbose, lists only the pending actions and the last success. */
function history(target: Target, node: string, verbose: boolean): Formatted {
  const events = target
    .fencings()
    .toReversed()
    .filter(one => node === '*' || one.target === node)
  const last = events.find(one => one.status === 'success')
  const shown = verbose ? events : events.filter(one => one.status === 'pending' || one === last)
  return counted(
    shown.map(one => historyLine(one, verbose)),
    'event',
    shown.map(historyTag),
  )
}

const listNames = {
  'fence device': 'registered fence devices',
  'fence target': 'fence targets',
  event: 'fencing history',
}

function counted(
  lines: readonly string[],
  noun: keyof typeof listNames,
  items: readonly Tag[] = lines.map(text => ({
    ...tag('item', noun === 'fence device' ? { name: 'device' } : {}),
    text,
  })),
): Formatted {
  const text = [...lines, `${lines.length} ${plural(lines.length, noun)} found\n`].join('\n')
  return { text, xml: [tag('list', { name: listNames[noun], count: lines.length }, items)] }
}
