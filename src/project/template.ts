import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../spec-loader/project.ts'
import { manifest } from './pack.ts'

/** This suffix keeps npm, git and the compiler from treating the template's files as Muster's own. */
const ending = '.tpl'

/** Returns the template files of a new project by their paths. The project depends on Muster through the path `tarball`. */
export function templateFiles(folder: string, tarball: string): Map<string, string> {
  const home = path.join(packageRoot(), 'src', 'project', 'template')
  const values: Record<string, string> = { ...manifest().devDependencies, name: packageName(folder), tarball }
  const filled = (file: string) =>
    readFileSync(path.join(home, file), 'utf8').replace(/\{\{(\S+)\}\}/g, (all, key: string) => values[key] ?? all)
  const files = readdirSync(home, { recursive: true, encoding: 'utf8' }).filter(file => file.endsWith(ending))
  return new Map(files.sort().map(file => [file.slice(0, -ending.length), filled(file)]))
}

function packageName(folder: string): string {
  const name = path
    .basename(path.resolve(folder))
    .toLowerCase()
    .match(/[a-z\d]+/g)
    ?.join('-')
  return name === undefined || name === manifest().name ? 'protocol' : name
}
