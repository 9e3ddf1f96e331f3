import { ask, controlPath, Refusal } from '../../runtime/control/control.ts'
import { stateFolder } from '../../runtime/control/state-folder.ts'
import type { Json } from '../../trace/values.ts'
import type { Ask } from './action.ts'

type Request = Parameters<Ask>[0]
type Listed = readonly { readonly ticket: string }[]

/** This exceeds the time that a member waits for an election or a revoke, and a node for two stops. */
const timeoutMs = 130_000

/**
 * Without `--state`, a request goes to the member on this machine if that runs and has the ticket, because it needs no cluster.
 * Otherwise it goes to the cluster node.
 */
export function siteAt(state: string | undefined): { readonly ask: Ask } | { readonly wrong: string } {
  if (state !== undefined) return { ask: (request => askAt(state, request)) as Ask }
  const [first, node] = [stateFolder(['ticket', 'node']), stateFolder(['node'])]
  if ('wrong' in first) return first
  const member = stateFolder(['ticket'])
  if ('wrong' in member || 'wrong' in node || member.state === node.state) return siteAt(first.state)

  async function either(request: Request, member: string, node: string): Promise<Json> {
    if (!request.do.startsWith('ticket-')) return askAt(node, request)
    const listAt = (folder: string) => askAt(folder, { do: 'ticket-list' }) as Promise<Listed>
    const own = await listAt(member).catch((error: Error) => error)
    if (own instanceof Error)
      return askAt(node, request).catch((error: Error) => {
        throw error instanceof Refusal ? error : new Error(`${own.message}; ${error.message}`)
      })
    const has = (ticket: unknown): boolean => own.some(one => one.ticket === ticket)
    if (has(request.ticket)) return askAt(member, request)
    const others = (await listAt(node).catch((): Listed => [])).filter(one => !has(one.ticket))
    if (request.do === 'ticket-list') return [...own, ...others]
    return askAt(others.some(one => one.ticket === request.ticket) ? node : member, request)
  }
  return { ask: (request => either(request, member.state, node.state)) as Ask }
}

function askAt(state: string, request: Request): Promise<Json> {
  return ask(controlPath(state), request, timeoutMs).catch((error: Error) => {
    throw new (error instanceof Refusal ? Refusal : Error)(`${state}: ${error.message}`)
  })
}
