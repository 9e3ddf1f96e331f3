import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'

/** The project of ffd3991 imports Totem by its paths of that release. This edits its unpacked specs as the changelog asks of a user. */
export function updateImports(project: string): void {
  const file = path.join(project, 'spec', 'leader.mu')
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace(/^use muster\/(types|evs|totempg|sync):/gm, 'use muster/totem/$1:'),
  )
}
