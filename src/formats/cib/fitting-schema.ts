import type { Diagnostic } from '../../core/diagnostic.ts'
import { findingsIn } from './read-cib.ts'
import { withFittingSchema } from './schema/versions.ts'
import type { Element } from './xml.ts'

/** Corrects a `validate-with` that lacks features of the CIB, which release 0.4.2 accepted. The rest of the text stays as it is. */
export function withCorrectedSchema(
  root: Element,
  text: string,
  file: string,
): { readonly text: string; readonly warnings: readonly Diagnostic[] } {
  const [given, fitting] = [root, withFittingSchema(root)].map(one => one.attributes['validate-with'])
  if (given === fitting) return { text, warnings: [] }
  const message = `${given} lacks features that this CIB uses, so validate-with becomes ${fitting}`
  const attribute = /<!--.*?-->|(<cib\s[^>]*?\bvalidate-with\s*=\s*["'])[^"']*/gs
  return {
    text: text.replace(attribute, (all, head?: string) => (head === undefined ? all : head + fitting)),
    warnings: [findingsIn(text, file)(root, 'warning', 'CB014', message)],
  }
}
