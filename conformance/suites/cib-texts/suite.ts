import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { readCib } from '../../../src/formats/cib/read-cib.ts'
import { readCibOrText } from '../../../src/formats/cib/read-cib-or-text.ts'
import type { SuiteOptions, SuiteResult } from '../suite.ts'
import { factsOf } from './facts.ts'

const suite = 'cib-texts'

/** The cases that are left out because their XML does not correspond to the text, with the reasons. */
const excluded: Readonly<Record<string, string>> = {
  '08-address-with-a-role-it-has-not.pcs': 'the XML does not have failure-timeout on the primitive',
  '21-both-halves-run-it.pcs': 'the XML has other resources in the groups',
  '24-one-group-for-all-volumes.pcs': 'the text has placeholders for names',
  '33-failed-primary-comes-back-first.pcs': 'the XML lacks parameters of the fence device',
}

/**
 * Compares published pcs and crm texts with the XML of the same cluster. A crm text is complete, so it must yield the same facts as the
 * XML. A pcs text is partial: every line must be parsed, and every fact that the parser did not assume must be in the XML.
 */
export async function cibTexts({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const folder = path.join(corpus, 'cibs-as-published')
  const names = readdirSync(folder)
    .filter(name => /\.(?:crm|pcs)$/.test(name))
    .sort()
  const played = names.filter(name => !excluded[name]).map(name => ({ name, ...compare(path.join(folder, name)) }))
  const failures = played.filter(one => one.lines.length > 0).map(({ name, lines }) => ({ name, lines }))
  const leftOut = names.flatMap(name => (excluded[name] ? [{ name, reason: excluded[name] }] : []))
  const looks = played.reduce((sum, one) => sum + one.looks, 0)
  return { suite, played: played.length, matched: played.length - failures.length, looks, failures, leftOut }
}

const assumed = /assumed-fencing|type=unknown|op\(interval=(?:60|59)000 name=monitor|name=interleave/

function compare(file: string): { readonly looks: number; readonly lines: readonly string[] } {
  const text = readCibOrText(readFileSync(file, 'utf8'), file)
  const xml = readCib(readFileSync(file.replace(/\w+$/, 'xml'), 'utf8'), file)
  if (!text.root || !xml.root) return { looks: 0, lines: ['cannot be read'] }
  const [ours, theirs] = [factsOf(text.root), factsOf(xml.root)]
  const isWhole = file.endsWith('.crm')
  const compared = [...ours].filter(fact => isWhole || !assumed.test(fact))
  const lines = [
    ...text.diagnostics.filter(one => one.code === 'CB008').map(one => `line ${one.span.line}: ${one.message}`),
    ...compared.filter(fact => !theirs.has(fact)).map(fact => `only in the text: ${fact}`),
    ...[...theirs].filter(fact => isWhole && !ours.has(fact)).map(fact => `only in the XML: ${fact}`),
  ]
  return { looks: compared.length, lines }
}
