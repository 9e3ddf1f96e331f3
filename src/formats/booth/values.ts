/** Parses `30` or `500ms`. `ms` wraps at 32 bits as in boothd, so 49.7 days become 0. `meant` is the value before wrapping. */
export function readTime(text: string): { readonly ms: number; readonly meant: number } | undefined {
  const [, number, unit] = /^\s*([-+]?\d+)(ms)?$/.exec(text) ?? []
  if (number === undefined) return undefined
  const meant = Number(number) * (unit ? 1 : 1000)
  return { ms: meant | 0, meant }
}

/** Parses the whole text as a C integer: decimal, octal or hexadecimal. */
export function readCount(text: string): number | undefined {
  const [, sign, digits] = /^\s*([-+]?)(0x[0-9a-f]+|\d+)$/i.exec(text) ?? []
  if (digits === undefined) return undefined
  const number = /^0[0-7]+$/.test(digits) ? Number.parseInt(digits, 8) : Number(digits)
  return sign === '-' ? -number : number
}

/** Like C's atoi: returns 0 if the text does not begin with a number. */
export function readLeadingInt(text: string): number {
  return Number.parseInt(text, 10) || 0
}

/** Whether boothd can read these weights. It never uses them. */
export function areWeights(text: string): boolean {
  return /^\s*[-+]?\w*\d\w*([\s,;:+-]+\d+)*[\s,;:+-]*$/.test(text) && /^\s*[-+]?\d/.test(text)
}

/** Splits at blanks and tabs. boothd supports no quoting within a value. */
export function wordsOf(text: string): string[] {
  return text.match(/[^ \t]+/g) ?? []
}

/** Checks the form `auto|manual NAME eq|ne VALUE`, and describes the first error. */
export function prerequisiteError(text: string): string | undefined {
  const [when, name, operation, value] = wordsOf(text)
  if (when !== 'auto' && when !== 'manual') return `${when ?? 'nothing'} is neither auto nor manual`
  if (name === undefined) return 'expected an attribute'
  if (operation !== 'eq' && operation !== 'ne') return `${operation ?? 'nothing'} is neither eq nor ne`
  return value === undefined ? 'expected a value' : undefined
}
