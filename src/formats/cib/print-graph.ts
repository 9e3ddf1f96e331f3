/** An action of a transition graph, as the controller reads it. */
export interface GraphAction {
  readonly element: 'rsc_op' | 'pseudo_event' | 'crm_event'
  /** Actions are numbered from 1. */
  readonly id: number
  readonly operation: string
  readonly key: string
  /** The key with the clone instance number, if the history records the key without it. */
  readonly longKey?: string
  readonly node?: { readonly name: string; readonly id: string }
  readonly resource?: {
    readonly id: string
    readonly longId?: string
    readonly agent: Readonly<Record<string, string>>
  }
}

/** An action in a DOT graph. It is `done` if it is in the transition graph; otherwise it is required but cannot run. */
interface DotAction {
  readonly name: string
  readonly pseudo: boolean
  readonly done: boolean
}

/** An ordering in a DOT graph. `waits` means that `to` actually waits for `from`. */
interface DotEdge {
  readonly from: string
  readonly to: string
  readonly waits: boolean
}

export function printDot(actions: readonly DotAction[], edges: readonly DotEdge[]): string {
  const quoted = (text: string) => `"${text.replace(/["\\]/g, one => `\\${one}`)}"`
  return [
    ' digraph "g" {',
    ...edges.map(({ from, to, waits }) => `${quoted(from)} -> ${quoted(to)} [ style = ${waits ? 'bold' : 'dashed'}]`),
    ...actions.map(({ name, pseudo, done }) => {
      const font = pseudo ? 'orange' : 'black'
      const look = done ? 'style=bold color="green"' : 'style=dashed color="red"'
      return `${quoted(name)} [ ${look} fontcolor="${font}"]`
    }),
    '}\n',
  ].join('\n')
}
