/**
 * What a message means, as the source of its program shows. A `fault` is wrong in any cluster, a `possible` fault is also logged by
 * healthy ones, and a `note` is harmless. `$1` in a text stands for the first group of the pattern.
 */
export type Meaning = readonly [severity: 'fault' | 'possible' | 'note', message: RegExp, text: string, advice?: string]

export interface Meanings {
  readonly programs: RegExp
  /** The first that matches applies. */
  readonly messages: readonly Meaning[]
}
