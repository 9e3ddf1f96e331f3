import { readCib } from '../../formats/cib/read-cib.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { ask, controlPath, isRefusal, Refusal } from '../../runtime/control/control.ts'
import type { Request } from '../../runtime/protocol/request.ts'

/** A request whose optional fields may be left out. */
export type NodeRequest = Request extends infer R ? (R extends Request ? Pick<R, 'do'> & Partial<R> : never) : never

/** Sends a request to a node. Rejects with a `Refusal`, or with `Unreachable`. */
export type Ask = <Answer>(request: NodeRequest, timeoutMs?: number) => Promise<Answer>

/** No node answers. The `cause` is the error of the socket. */
export class Unreachable extends Error {}

/**
 * After this time without an answer, the client checks that the node is alive, and then waits again. The node limits each request itself,
 * by a time that depends on its token and consensus timeouts.
 */
export const requestTimeoutMs = 35_000

export function nodeAt(state: string): Ask {
  const user = process.env.CIB_user
  return async <Answer>(request: NodeRequest, timeoutMs = requestTimeoutMs) => {
    try {
      if (user) await checkAccess(state, user)
      return (await ask(controlPath(state), request, timeoutMs, () => isAlive(state))) as Answer
    } catch (error) {
      throw error instanceof Refusal
        ? explained(error)
        : new Unreachable(`${state}: ${(error as Error).message}`, { cause: error })
    }
  }
}

/** A command sends only requests and fields of its own release, so a daemon that lacks one is older. */
function explained(refusal: Refusal): Refusal {
  return refusal.code === 'unsupported'
    ? new Refusal(
        'the running daemon has an earlier release, which lacks this function. Restart it to finish its upgrade',
        refusal.code,
      )
    : refusal
}

function isAlive(state: string): Promise<boolean> {
  return ask(controlPath(state), { do: 'status' }).then(
    () => true,
    error => error instanceof Refusal,
  )
}

/** Rejects if the CIB's ACLs apply to the user on whose behalf this runs. A node without a CIB has none. */
async function checkAccess(state: string, user: string): Promise<void> {
  const request: NodeRequest = { do: 'cib-access', user }
  await ask(controlPath(state), request, requestTimeoutMs).catch((error: Error) => {
    if (!isRefusal(error, 'no-resources')) throw error
  })
}

/** The cluster's CIB with its status. */
export async function liveCib(node: Ask): Promise<Element> {
  return cibIn((await node<{ readonly xml: string }>({ do: 'cib', status: true })).xml)
}

export function cibIn(xml: string): Element {
  const { root, diagnostics } = readCib(xml, 'CIB')
  if (root) return root
  throw new WrongRequest(`the node's CIB cannot be read: ${diagnostics.map(one => one.message).join('; ')}`)
}

/** For `policy` and `check`: the CIB of the node that `--state` names, or of the default one. Throws `WrongRequest`. */
export function runningCib(state: string | undefined): Promise<Element> {
  return fromRunning(state, liveCib)
}

/** Runs `read` against the node that `--state` names, or the default one. Throws `WrongRequest`. */
export async function fromRunning<T>(state: string | undefined, read: (node: Ask) => Promise<T>): Promise<T> {
  const found =
    state === undefined ? (await import('../../runtime/control/state-folder.ts')).stateFolder(['node']) : { state }
  if ('wrong' in found) throw new WrongRequest(found.wrong)
  return read(nodeAt(found.state)).catch((error: Error) => {
    throw new WrongRequest(error.message)
  })
}
