/** An element as it stands in the text; line and column count from 1. Text between elements means nothing in a CIB. */
export interface Element {
  readonly name: string
  readonly attributes: Readonly<Record<string, string>>
  readonly children: Element[]
  readonly line: number
  readonly column: number
}
