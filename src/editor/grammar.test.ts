import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { expect, test } from 'vitest'
import oniguruma from 'vscode-oniguruma'
import textmate from 'vscode-textmate'
import { lex, reserved } from '../lang/lexer.ts'
import { shippedFolder } from '../spec-loader/project.ts'

await oniguruma.loadWASM(readFileSync(createRequire(import.meta.url).resolve('vscode-oniguruma/release/onig.wasm')))
const file = path.join(import.meta.dirname, 'vscode/muster.tmLanguage.json')
const grammar = (await new textmate.Registry({
  onigLib: Promise.resolve(oniguruma),
  loadGrammar: async () => textmate.parseRawGrammar(readFileSync(file, 'utf8'), file),
}).loadGrammar('source.muster')) as textmate.IGrammar

/** The innermost scope of each character, and how many rules are open at the end. */
function scopesOf(text: string) {
  let stack = textmate.INITIAL
  const scopes = text.split('\n').flatMap(line => {
    const { tokens, ruleStack } = grammar.tokenizeLine(line, stack)
    stack = ruleStack
    return Array.from(
      { length: line.length + 1 },
      (_, i) => tokens.findLast(one => one.startIndex <= i)?.scopes.at(-1) ?? '',
    )
  })
  return { scopes, open: stack.depth - 1 }
}

test.each(['totem/sync', 'corosync/models/nodes', 'totem/mutants/evs', 'ticket/scenarios/ticket'])(
  'the grammar agrees with the lexer on %s',
  name => {
    const text = `${readFileSync(path.join(shippedFolder(), `${name}.mu`), 'utf8')}\n${[...reserved].join(' ')}`
    const { scopes, open } = scopesOf(text)
    const wanted: Record<string, RegExp> = {
      word: /^(keyword|constant.language)/,
      number: /numeric/,
      duration: /numeric/,
      text: /^string/,
      code: /^string/,
      Name: /type|constant/,
    }
    const { tokens, allComments } = lex(text, name)
    expect(tokens.filter(one => wanted[one.type]?.test(scopes[one.span.start] ?? '') === false)).toEqual([])
    expect(allComments.filter(one => !scopes[one.comment.span.start]?.startsWith('comment'))).toEqual([])
    expect(open).toBe(0)
  },
)

test.each([
  ['on Ping ^from peer {', 'keyword'],
  ['signal Deliver(^from: Node)', 'source'],
  ['when ^from in peers', 'source'],
  ['  ^state in Asking {', 'storage'],
  ['  ^state := 1', 'source'],
  ['world { schedule { split {1}, {2} } ^crashes <= 1 }', 'keyword'],
  ['world { } ^crashes <= 1', 'source'],
  ['scenario "a" on M with { x: 1 } { ^settle }', 'keyword'],
  ['expect holds, ^distinct 4', 'keyword'],
])('a word that is not reserved: %s', (text, scope) => {
  expect(scopesOf(text.replace('^', '')).scopes[text.indexOf('^')]?.split('.')[0]).toBe(scope)
})
