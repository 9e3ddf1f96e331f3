import type { Json } from '../../trace/values.ts'

/** Why a request has failed. Programs decide by this code, so the text of an error can change. */
export type ErrorCode =
  /** The request is malformed, or too large. */
  | 'invalid'
  /** The daemon does not know the verb, or one of its fields. */
  | 'unsupported'
  | 'starting'
  /** The client may only read. */
  | 'denied'
  /** The daemon runs no resources, so it has no CIB. */
  | 'no-resources'
  /** The request names a resource, a node or another object that the cluster lacks. */
  | 'not-found'
  /** The change was for another epoch of the CIB, and was not made. */
  | 'stale'
  /** The request may still take effect. */
  | 'unconfirmed'
  /** The cluster has not come to rest within the time that the request allows. */
  | 'timeout'
  | 'failed'

/** The answer to a request that has failed. */
export type Failure = { readonly error: string; readonly code?: ErrorCode }

/** An answer as it leaves the daemon: every error has a code, by which a client also knows that it need not read the text. */
export function withCode(answer: Json): Json {
  if (typeof answer !== 'object' || answer === null || !('error' in answer) || 'code' in answer) return answer
  return { ...answer, code: 'offset' in answer ? 'invalid' : 'failed' }
}
