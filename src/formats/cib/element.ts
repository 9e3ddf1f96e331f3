/** An XML element with its position; line and column count from 1. Text between elements has no meaning in a CIB. */
export interface Element {
  readonly name: string
  readonly attributes: Readonly<Record<string, string>>
  readonly children: Element[]
  readonly line: number
  readonly column: number
}
