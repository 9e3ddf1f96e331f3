import { readFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../src/spec-loader/project.ts'

/** The suite `project` follows each of these pages up to this heading, in a project of its own. */
const ends: Readonly<Record<string, string>> = {
  'src/docs/tutorial.md': '## Check your own protocol',
  'src/docs/projects.md': '## Run your own protocol',
}

/** Splits a page of the manual into the part that the suite `project` follows, which most pages lack, and the rest. */
export function partsOf(page: string): { readonly followed: string; readonly rest: string } {
  const text = readFileSync(path.join(packageRoot(), page), 'utf8')
  const heading = ends[page]
  const at = heading === undefined ? 0 : text.indexOf(`\n${heading}\n`)
  if (at < 0) throw new Error(`${page} lacks the heading "${heading}"`)
  return { followed: text.slice(0, at), rest: text.slice(at) }
}
