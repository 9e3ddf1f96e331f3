import { readSources, type Specs, shippedFolder } from './load.ts'
import { print } from './print.ts'

export { print } from './print.ts'

/** Prints errors and warnings on stderr. Warnings about the shipped specs are omitted, since they concern only their authors. */
export function printProblems(specs: Pick<Specs, 'diagnostics' | 'sources'>): void {
  if (specs.diagnostics.length === 0) return
  const shipped = new Set(readSources(shippedFolder()).map(one => one.text))
  const own = new Set(specs.sources.filter(one => !shipped.has(one.text)).map(one => one.file))
  const shown = specs.diagnostics.filter(one => one.severity === 'error' || own.has(one.file))
  if (shown.length > 0) process.stderr.write(print(shown, new Map(specs.sources.map(one => [one.file, one.text]))))
}
