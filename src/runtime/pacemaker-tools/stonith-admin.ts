import { exit, ToolError } from './exit.ts'
import { historyLine } from './fencing-line.ts'
import { defineTool, findNode, lastOf, type Target, type Tool } from './tool.ts'
import { select } from './xpath.ts'

const options = {
  off: '-F --fence=',
  reboot: '-B --reboot=',
  confirm: '-C --confirm=',
  history: '-H --history=',
  devices: '-L --list-registered',
  // pcs refuses its history commands unless --help lists these two. Every node has the whole history, so -b has no effect.
  broadcast: '-b --broadcast',
  cleanup: '-c --cleanup',
}

export const stonithAdmin: Tool = defineTool(options, async (call, target) => {
  const { flags } = call
  const command = lastOf(call, 'off', 'reboot', 'confirm', 'history', 'devices')
  if (command === undefined) throw new ToolError(exit.usage, 'expected one of -F, -B, -C, -H and -L')
  if ('cleanup' in flags) throw new ToolError(exit.unimplemented, 'the fencing history cannot be cleaned up')
  if (command === 'devices') {
    const devices = select(target.configuration(), "//primitive[@class='stonith']")
    return counted(
      devices.map(one => one.attributes.id ?? ''),
      'fence device',
    )
  }
  const named = flags[command] ?? ''
  const node = findNode(target.configuration(), named)?.attributes.uname ?? named
  if (command === 'history') return history(target, node, 'verbose' in flags)
  if (command === 'confirm') await target.cluster().ask({ do: 'resources-confirm-fenced', node })
  else await target.cluster().ask({ do: 'fence', node, action: command })
  return ''
})

/** Without --verbose, lists only the pending actions and the last success. */
function history(target: Target, node: string, verbose: boolean): string {
  const events = target
    .fencings()
    .toReversed()
    .filter(one => node === '*' || one.target === node)
  const last = events.find(one => one.status === 'success')
  const shown = verbose ? events : events.filter(one => one.status === 'pending' || one === last)
  return counted(
    shown.map(one => historyLine(one, verbose)),
    'event',
  )
}

function counted(lines: readonly string[], noun: string): string {
  return [...lines, `${lines.length} ${noun}${lines.length === 1 ? '' : 's'} found\n`].join('\n')
}
