/** No line of a trace is nested deeper, since a value may have 100 levels. Code that walks a line by recursion relies on this limit. */
export const maxDepth = 400

/** The offset of the bracket at which a JSON text exceeds `maxDepth`, if it does. */
export function tooDeepAt(text: string): number | undefined {
  if (text.length < 2 * maxDepth) return undefined
  let depth = 0
  for (let at = 0, isInText = false; at < text.length; at++) {
    const one = text[at]
    if (one === '"') isInText = !isInText
    else if (isInText) at += Number(one === '\\')
    else if (one === ']' || one === '}') depth--
    else if ((one === '[' || one === '{') && ++depth > maxDepth) return at
  }
  return undefined
}
