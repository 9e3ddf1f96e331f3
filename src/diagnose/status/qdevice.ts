import { commandIn } from './transcript.ts'
import type { Line, StatusText } from './trouble.ts'

const connected = /^State:\s+Connected\s*$|^\w+\s+\d+\s+A,V,\w+\s+\S+ \(local\)/

/**
 * Finds the nodes that `corosync-qdevice-tool` shows as connected, or an output of the votes with the vote of the device.
 * Each is known by the shell's prompt, or else by its id.
 */
export function connectionsIn(texts: readonly StatusText[]): { readonly at: Line; readonly node: string }[] {
  return texts.flatMap(({ file, text: whole }) => {
    let host: string | undefined
    let id: string | undefined
    return whole.split('\n').flatMap((raw, i) => {
      const text = raw.slice(0, 200).replace(/^[>\s]+/, '')
      const typed = commandIn(raw)
      // The output of a command that runs elsewhere is not that of the prompt's host.
      if (typed)
        [host, id] = [
          /^(?:corosync-q(?:device-|uorum)tool|pvecm) /.test(`${typed.command} `) ? typed.host : undefined,
          undefined,
        ]
      id = /^Node ID:\s+(\d+)\s*$/.exec(text)?.[1] ?? id
      const node = host ?? (id && `node ${id}`)
      return node && connected.test(text) ? { at: { file, line: i + 1, text }, node } : []
    })
  })
}
