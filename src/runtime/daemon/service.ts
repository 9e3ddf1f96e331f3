import type { NodeStep } from '../../core/stack.ts'
import type { Json } from '../../trace/values.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Request } from '../protocol/request.ts'

type Verb = Request['do']
type Handler<V extends Verb> = (request: Extract<Request, { readonly do: V }>, client: number) => Json | Promise<Json>
export type Handlers = { readonly [V in Verb]?: Handler<V> }

/** One function of a daemon, which connects the spec's machines to the outside. It makes no protocol decision. */
export interface Service {
  /** Returns the handler for a signal of its host, if the service consumes that signal. */
  readonly handlerFor?: Listener['handlerFor']
  /** Called for each step of its host, after the handlers of the signals. */
  readonly observe?: (step: NodeStep) => void
  /** The requests on the control socket that it answers. */
  readonly requests?: Handlers
  /** A client of the control socket has disconnected. */
  readonly gone?: (client: number) => void
  /** Its fields of `muster status`. */
  readonly status?: () => object | undefined
  /** Its lines for Prometheus. */
  readonly metrics?: () => string
  /** Reloads the configuration. Resolves with the reason if the reload was refused. */
  readonly reload?: () => Promise<string | undefined>
  /** What the operator should know after a reload that was not refused. */
  readonly reloadNotes?: () => readonly string[]
  /** Stops cleanly while the hosts still run, the last service first. `hurried` resolves at a second request to stop. */
  readonly shutdown?: (hurried: Promise<void>) => Promise<unknown> | undefined
  /** Releases its resources after the last step of the hosts, and also after a halt or a failed start. */
  readonly close?: () => unknown
}

/** One handler for several requests. */
export function answering<V extends Verb>(verbs: readonly V[], handler: Handler<V>): Handlers {
  return Object.fromEntries(verbs.map(verb => [verb, handler]))
}
