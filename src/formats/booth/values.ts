/** Milliseconds, in 32 bits as boothd keeps them: 49.7 days are nothing. A time is `30` or `500ms`. */
export function readTime(text: string): { readonly ms: number; readonly meant: number } | undefined {
  const [, number, unit] = /^\s*([-+]?\d+)(ms)?$/.exec(text) ?? []
  if (number === undefined) return undefined
  const meant = Number(number) * (unit ? 1 : 1000)
  return { ms: meant | 0, meant }
}

/** A whole number as in C, all of the text. */
export function readCount(text: string): number | undefined {
  const [, sign, digits] = /^\s*([-+]?)(0x[0-9a-f]+|\d+)$/i.exec(text) ?? []
  if (digits === undefined) return undefined
  const number = /^0[0-7]+$/.test(digits) ? Number.parseInt(digits, 8) : Number(digits)
  return sign === '-' ? -number : number
}

/** The number that a text begins with, or 0. */
export function readLeadingInt(text: string): number {
  return Number.parseInt(text, 10) || 0
}

/** Whether boothd can read these weights. It never uses them. */
export function areWeights(text: string): boolean {
  return /^\s*[-+]?\w*\d\w*([\s,;:+-]+\d+)*[\s,;:+-]*$/.test(text) && /^\s*[-+]?\d/.test(text)
}

/** boothd knows no quoting within a value. */
export function wordsOf(text: string): string[] {
  return text.match(/[^ \t]+/g) ?? []
}

/** `auto|manual NAME eq|ne VALUE`: the word that is wrong, if one is. */
export function prerequisiteError(text: string): string | undefined {
  const [when, name, operation, value] = wordsOf(text)
  if (when !== 'auto' && when !== 'manual') return `${when ?? 'nothing'} is neither auto nor manual`
  if (name === undefined) return 'expected an attribute'
  if (operation !== 'eq' && operation !== 'ne') return `${operation ?? 'nothing'} is neither eq nor ne`
  return value === undefined ? 'expected a value' : undefined
}
