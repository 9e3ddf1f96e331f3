import type { NodeStep } from '../../core/stack.ts'
import type { Json } from '../../trace/values.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Request } from '../protocol/request.ts'

type Verb = Request['do']
type Handler<V extends Verb> = (request: Extract<Request, { readonly do: V }>, client: number) => Json | Promise<Json>
export type Handlers = { readonly [V in Verb]?: Handler<V> }

/** One job of a daemon, between the machines of the spec and the outside. It makes no protocol decision. */
export interface Service {
  /** The signals that it takes from its host. */
  readonly hears?: Listener['hears']
  /** Each step of its host, after the signals. */
  readonly observe?: (step: NodeStep) => void
  /** The requests on the control socket that it answers. */
  readonly requests?: Handlers
  /** A client of the control socket has disconnected. */
  readonly gone?: (client: number) => void
  /** Its fields of `muster status`. */
  readonly status?: () => object | undefined
  /** Its lines for Prometheus. */
  readonly metrics?: () => string
  /** Resolves with the reason if nothing has changed. */
  readonly reload?: () => Promise<string | undefined>
  /** An orderly stop, last service first, while the hosts still run. `hurried` resolves at a second request to stop. */
  readonly shutdown?: (hurried: Promise<void>) => Promise<unknown> | undefined
  /** Releases what it holds, after the last step of the hosts; also after a halt or a failed start. */
  readonly close?: () => unknown
}

/** One handler for several requests. */
export function answering<V extends Verb>(verbs: readonly V[], handler: Handler<V>): Handlers {
  return Object.fromEntries(verbs.map(verb => [verb, handler]))
}
