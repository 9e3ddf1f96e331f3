import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'

const root = path.resolve(import.meta.dirname, '..')

/** Words that a reader cannot look up in the manuals of corosync, Pacemaker or TLA+, and the terms to use instead. */
const replacements: readonly (readonly [RegExp, string])[] = [
  [/\banew\b/i, 'again'],
  [/\bsurpris/i, 'expected violation'],
  [/\bshortest way\b/i, 'shortest counterexample'],
  [/\b(life|lives)\b(?![ -]cycle)/i, 'incarnation, process start'],
  [/\bwithout a word\b/i, 'uncleanly, silently'],
  [/\bforgive/i, 'clear the fail count'],
  [/\bdrills?\b/i, 'simulation run'],
  [/\bbreach/i, 'runtime error'],
  [/\bjudge[ds]?\b/i, 'check'],
  [/\blaws?\b/i, 'property'],
  [/\bstrangers?\b/i, 'unauthenticated peer'],
  [/\bseal(s|ed)?\b/i, 'encrypt and authenticate'],
  [/\b(nobody|somebody)\b/i, 'the node or process that is meant'],
  [/\b(goes|went|gone) on\b/i, 'continues, keeps quorum'],
  [/\bunder way\b/i, 'in flight, in progress'],
  [/\bgiven up\b/i, 'interrupted'],
]

/** Values in JSON and keys of counters, which programs compare. */
const published = ['not judged', 'not sealed', 'stranger: _']

/** The string literals of a source that have several words, with `_` for each interpolation. */
function messagesIn(source: string): string[] {
  const tokens =
    /\/\*[\s\S]*?\*\/|\/\/.*|[ (]\/(?![ */])(?:\\.|[^/\\\n])+\/|(['"])((?:\\.|(?!\1)[^\\\n])*)\1|`((?:\\.|\$\{(?:[^{}]|\{[^{}]*\})*\}|[^`\\])*)`/g
  const interpolation = /\$\{(?:[^{}]|\{[^{}]*\})*\}/g
  return [...source.matchAll(tokens)]
    .flatMap(
      ([, , quoted, template = '']) =>
        quoted ?? [template.replace(interpolation, '_'), ...(template.match(interpolation) ?? []).flatMap(messagesIn)],
    )
    .filter(text => text.includes(' '))
}

test('messages use the terms of the manuals', () => {
  const messages = ['src', 'conformance/checker']
    .flatMap(top =>
      readdirSync(path.join(root, top), { recursive: true, encoding: 'utf8' }).map(name => path.join(top, name)),
    )
    // The kernels of the explorer are programs in strings.
    .filter(file => /\.[jt]s$/.test(file) && !/\.test\.|\btesting\b|node_modules|explore.packed/.test(file))
    .flatMap(file => messagesIn(readFileSync(path.join(root, file), 'utf8')).map(text => ({ file, text })))
    .filter(({ text }) => !published.includes(text))
  const wrong = messages.flatMap(({ file, text }) =>
    replacements.filter(([word]) => word.test(text)).map(([, term]) => `${file}: "${text}": write ${term}`),
  )
  expect(messages.length).toBeGreaterThan(1000)
  expect(wrong).toEqual([])
})

test('so does the prose of the pages', () => {
  const pages = readdirSync(path.join(root, 'src/docs'), { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.md'))
    .map(name => `src/docs/${name}`)
  const codeOrPath = /```[\s\S]*?```|`[^`]*`|[\w-]+\.(mu|ts)\b/g
  const wrong = ['README.md', ...pages].flatMap(page => {
    const prose = readFileSync(path.join(root, page), 'utf8').replace(codeOrPath, '')
    return replacements.filter(([word]) => word.test(prose)).map(([word, term]) => `${page}: ${word}: write ${term}`)
  })
  expect(wrong).toEqual([])
})

test('so do the comments of the specs and the source', () => {
  const files = ['spec', 'src', 'conformance']
    .flatMap(top =>
      readdirSync(path.join(root, top), { recursive: true, encoding: 'utf8' }).map(name => path.join(top, name)),
    )
    .filter(file => /\.(mu|ts)$/.test(file) && !/\.test\.|\.gen\.|node_modules/.test(file))
  const wrong = files.flatMap(file =>
    readFileSync(path.join(root, file), 'utf8')
      .split('\n')
      .flatMap((line, i) => {
        const comment = /^\s*(\/\/|\/\*|\*)/.test(line) ? line.replace(/`[^`]*`|"[^"]*"/g, '') : ''
        return replacements.filter(([word]) => word.test(comment)).map(([, term]) => `${file}:${i + 1}: write ${term}`)
      }),
  )
  expect(wrong).toEqual([])
})
