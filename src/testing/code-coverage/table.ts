import path from 'node:path'

const measures = ['lines', 'branches'] as const
type Figures = Record<(typeof measures)[number], { readonly covered: number; readonly total: number }>

/** Sums c8's `json-summary`, which has an entry for each absolute path and one for the total, by folder. */
export function folderTable({ total: _, ...files }: Readonly<Record<string, Figures>>, root: string): string {
  const folders = new Map<string, Figures[]>()
  for (const [file, figures] of Object.entries(files)) {
    const folder = folderOf(path.relative(root, file))
    folders.set(folder, [...(folders.get(folder) ?? []), figures])
  }
  const rows = [...folders.keys()].sort().map(folder => row(folder, cells(folders.get(folder) ?? [])))
  return [
    row(
      'folder',
      measures.flatMap(one => [one, 'covered']),
    ),
    ...rows,
    row('all', cells(Object.values(files))),
  ].join('')
}

/** Each folder includes its subfolders, except that the parts of the runtime count separately. */
function folderOf(file: string): string {
  const names = path.dirname(file).split(path.sep)
  if (names[0] === 'gen') return 'gen'
  return names.slice(0, names[1] === 'runtime' ? 3 : 2).join('/')
}

function cells(files: readonly Figures[]): string[] {
  return measures.flatMap(measure => {
    const sum = (of: 'covered' | 'total'): number => files.reduce((all, one) => all + one[measure][of], 0)
    const total = sum('total')
    return [`${total}`, total === 0 ? '-' : `${((100 * sum('covered')) / total).toFixed(1)} %`]
  })
}

function row(name: string, columns: readonly string[]): string {
  return `${name.padEnd(28)}${columns.map(one => one.padStart(10)).join('')}\n`
}
