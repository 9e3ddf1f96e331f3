/** An example of conformance/examples/algorithms in Promela, with the same state graph. */
export interface Twin {
  readonly promela: string
  /** SPIN has one initial state. If the example has several, or starts by sending, SPIN has one extra state. */
  readonly extraStates: 0 | 1
  /** Options of `spin -a`. */
  readonly options?: readonly string[]
  /** The example's liveness property in LTL, which SPIN checks under weak fairness to each of the processes. */
  readonly liveness?: { readonly formula: string; readonly processes: number }
}

/** Builds one process that takes any enabled action, each as a `d_step`. A state without one is a valid end state. */
export function processOf(name: string, actions: readonly string[], invariant: string): string {
  const steps = actions.map(action => `  :: d_step { ${action}; assert(${invariant}) }`)
  return `active proctype ${name}() {\nend:\n  do\n${steps.join('\n')}\n  od\n}\n`
}

export function system(variables: string, actions: readonly string[], invariant: string): string {
  return `${variables}\n${processOf('System', actions, invariant)}`
}

export function upTo(n: number): number[] {
  return [...Array(n).keys()]
}

export function others(all: readonly number[], one: number): number[] {
  return all.filter(other => other !== one)
}
