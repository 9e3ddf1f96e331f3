import { execFile } from 'node:child_process'
import { statSync } from 'node:fs'
import path from 'node:path'
import { diffOf } from '../../../formats/cib/patchset.ts'
import { element, printVerbatim, readVerbatim } from '../../../formats/cib/verbatim.ts'
import { type Element, limits } from '../../../formats/cib/xml.ts'
import { controlPath, isRefusal } from '../../control/control.ts'
import type { System } from '../../daemon/system.ts'
import { findCommand } from '../find-cib.ts'

/** The configuration of a site's cluster. Calls reject when they fail. */
export interface SiteCib {
  readonly read: () => Promise<Element>
  /** Compare-and-swap: `false`, and no change, if the CIB is no longer the `before` that `read` gave. */
  readonly change: (before: Element, after: Element, summary: string) => Promise<boolean>
}

const timeoutMs = 20_000

/** Resolves the target of tickets at each call: it names a `crm_ticket` with `cibadmin` beside it, or a node's state folder. */
export function siteCib(target: string, { ask }: Pick<System, 'ask'>): SiteCib {
  const current = (): SiteCib => {
    const found = statSync(target, { throwIfNoEntry: false })
    const command = found?.isDirectory() ? undefined : target.includes('/') ? found && target : findCommand(target)
    return command === undefined
      ? nodeSiteCib(controlPath(target), ask)
      : ofPacemaker(path.resolve(command, '../cibadmin'))
  }
  return { read: () => current().read(), change: (...all) => current().change(...all) }
}

/** The configuration of the Muster cluster whose node has this control socket. */
export function nodeSiteCib(control: string, ask: System['ask']): SiteCib {
  return {
    read: async () => treeOf(((await ask(control, { do: 'cib' }, timeoutMs)) as { readonly xml: string }).xml),
    change: async (before, after, summary) => {
      const request = { do: 'cib-patch', patch: patchOf(before, after), summary }
      try {
        await ask(control, request, timeoutMs)
        return true
      } catch (error) {
        if (isRefusal(error, 'stale')) return false
        throw error
      }
    },
  }
}

function ofPacemaker(cibadmin: string): SiteCib {
  const read = async (): Promise<Element> => treeOf(await run(cibadmin, ['--query']))
  return {
    read,
    change: async (before, after) => {
      try {
        await run(cibadmin, ['--patch', '--xml-pipe'], patchOf(before, after))
        return true
      } catch (error) {
        // The exit code does not distinguish a patch for an old version from one that does not apply.
        if (JSON.stringify(versionOf(await read())) !== JSON.stringify(versionOf(before))) return false
        throw error
      }
    },
  }
}

/** Both Muster and Pacemaker refuse a patch whose source version is not their current one. */
function patchOf(before: Element, after: Element): string {
  const source = versionOf(before)
  const target = { ...source, epoch: String(Number(source.epoch) + 1), num_updates: '0' }
  const patch = diffOf(before, after)
  const version = element('version', {}, [element('source', source), element('target', target)])
  return printVerbatim({ ...patch, children: [version, ...patch.children] })
}

function versionOf({
  attributes: { admin_epoch = '0', epoch = '0', num_updates = '0' },
}: Element): Element['attributes'] {
  return { admin_epoch, epoch, num_updates }
}

function treeOf(xml: string): Element {
  const { root, diagnostics } = readVerbatim(xml, 'the CIB')
  if (root?.name !== 'cib') throw new Error(`the cluster's answer is no CIB: ${diagnostics[0]?.message ?? root?.name}`)
  return root
}

/** A patch goes to stdin, since it may contain passwords and other users can read arguments. */
function run(command: string, args: readonly string[], input = ''): Promise<string> {
  const options = { timeout: timeoutMs, killSignal: 'SIGKILL', maxBuffer: limits.characters } as const
  return new Promise((resolve, reject) => {
    const child = execFile(command, args, options, (error, stdout, stderr) => {
      if (error) reject(new Error(`${command}: ${stderr.trim().split('\n')[0] || (error.code ?? error.signal)}`))
      else resolve(stdout)
    })
    child.stdin?.on('error', () => undefined).end(input)
  })
}
