/** An action of a transition graph, as the controller reads it. */
export interface GraphAction {
  readonly element: 'rsc_op' | 'pseudo_event' | 'crm_event'
  /** Actions are numbered from 1. */
  readonly id: number
  readonly operation: string
  readonly key: string
  /** The key with the number of the instance, where history knows it without. */
  readonly longKey?: string
  readonly node?: { readonly name: string; readonly id: string }
  readonly resource?: {
    readonly id: string
    readonly longId?: string
    readonly agent: Readonly<Record<string, string>>
  }
}

/** An action in a drawing: `done` ones are in the graph; others were needed, and are impossible. */
export interface DotAction {
  readonly name: string
  readonly pseudo: boolean
  readonly done: boolean
}

/** `waits`: the second is really held back by the first. */
export interface DotEdge {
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
