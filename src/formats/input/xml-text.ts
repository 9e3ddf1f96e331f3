import { lossyTextIn, textIn } from './text.ts'

/** `lossy` is for a file whose content is not used, and replaces each invalid byte with U+FFFD. */
export type Fidelity = 'exact' | 'lossy'

const declaration = /^(<\?xml\s[^>]*?encoding\s*=\s*)(["'](?:iso[-_]?8859-1|latin-?1|windows-1252|cp1252)["'])/i
const declareIt = ', or begin it with <?xml version="1.0" encoding="ISO-8859-1"?> if it is that'

/** Decodes a text that may have an XML declaration. As in browsers, ISO-8859-1 is read as its superset windows-1252. */
export function xmlTextIn(bytes: Uint8Array, fidelity: Fidelity = 'exact'): string {
  const declared = declaration.test(lossyTextIn(bytes.subarray(0, 200))) ? 'windows-1252' : undefined
  const text = fidelity === 'exact' ? textIn(bytes, declared, declareIt) : lossyTextIn(bytes, declared)
  // The text will be written as UTF-8, so the declaration is changed. The padding preserves the columns.
  return declared ? text.replace(declaration, (_, before, name) => before + '"UTF-8"'.padEnd(name.length)) : text
}
