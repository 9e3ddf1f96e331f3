import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

let words: ReadonlySet<string> | undefined

/** Whether Muster's log or status may have this word. The texts of the daemons' code are the dictionary, so it cannot become outdated. */
export function isOwnWord(text: string): boolean {
  if (!/^[A-Za-z]{1,20}$/.test(text)) return false
  words ??= new Set(
    ['../../runtime', '../../report'].flatMap(one => wordsBelow(fileURLToPath(new URL(one, import.meta.url)))),
  )
  return words.has(text)
}

function wordsBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(name => /^[\w/-]+\.[jt]s$/.test(name) && !name.includes('testing/'))
    .flatMap(name => readFileSync(path.join(folder, name), 'utf8').match(/'[^'\n]*'|`[^`]*`/g) ?? [])
    .flatMap(literal => literal.match(/[A-Za-z]+/g) ?? [])
}
