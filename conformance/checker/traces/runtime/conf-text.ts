/** The options of one section. Of two with the same name, the later counts. */
export type Section = ReadonlyMap<string, string>

const maxDepth = 16

/**
 * The sections of a corosync.conf with this path, such as `nodelist.node`. It shares no code with the reader of `src/formats`, whose
 * results are to be checked, and assumes a file that a node has accepted.
 */
export function sectionsAt(text: string, path: string): Section[] {
  const found: Section[] = []
  const open: { readonly path: string; readonly options: Map<string, string> }[] = []
  for (const line of text.split('\n').map(one => one.trim())) {
    const [brace, colon] = [line.indexOf('{'), line.indexOf(':')]
    if (line.startsWith('#')) continue
    if (brace >= 0) {
      const own = [open.at(-1)?.path ?? [], line.slice(0, brace).replace(/[\s:]/g, '')].flat().join('.')
      const section = { path: own, options: new Map<string, string>() }
      if (open.push(section) > maxDepth) return []
      if (own === path) found.push(section.options)
    } else if (colon >= 0) open.at(-1)?.options.set(line.slice(0, colon).trim(), line.slice(colon + 1).trim())
    else if (line === '}') open.pop()
  }
  return found
}

/** Returns `undefined` if the value is not a plain number. */
export function numberIn(section: Section, name: string, otherwise?: number | null): number | null | undefined {
  const text = section.get(name)
  if (text === undefined) return otherwise
  return /^(?:0|[1-9]\d{0,8})$/.test(text) ? Number(text) : undefined
}
