import type { Json } from '../../trace/values.ts'

export interface TicketOptions {
  readonly state?: string
  readonly json?: boolean
}

/** One action of `muster ticket`. `Options` are its own flags. An error that it throws is printed, with exit code 4. */
export type Action<Options = object> = (
  operands: readonly string[],
  options: Options & TicketOptions,
  ask: Ask,
) => Promise<Outcome>

/** Sends a request to the member, or to a node of its site. Rejects if it does not answer, or answers with an error. */
export type Ask = <Answer extends Json>(request: {
  readonly do: string
  readonly [field: string]: Json
}) => Promise<Answer>

export interface Outcome {
  /** The value that `--json` prints instead of `lines`. */
  readonly answer: Json
  readonly lines: readonly string[]
  /** False if the request was refused or is still pending. */
  readonly done: boolean
}
