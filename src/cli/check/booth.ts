import { readFileSync, statSync } from 'node:fs'
import pc from 'picocolors'
import { checkMargins, type Margin, marginAssumptions, marginText } from '../../advise/booth/acquire-after.ts'
import { advise, assumptionsOf } from '../../advise/booth/advise.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import { readBoothConf } from '../../formats/booth/booth-conf.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { targetKind } from '../../formats/input/detect.ts'
import { printDiagnostics } from '../../lang/print-diagnostic.ts'
import { inputOf } from '../../policy/input.ts'
import { Intractable } from '../../policy/intractable.ts'
import { openCib } from '../shared/load-cib.ts'
import { refuse } from '../shared/refuse.ts'
import { misuse } from '../shared/verdict-code.ts'

interface Checked {
  readonly file: string
  readonly text: string
  readonly starts: boolean
  readonly findings: readonly Diagnostic[]
  readonly margins: readonly Margin[]
  readonly notes: readonly string[]
}

/** Checks each booth.conf, against each CIB among the files. Exit codes: 0 no error, 1 an error, 4 misuse. */
export async function run(files: readonly string[], { json }: { readonly json?: boolean }): Promise<number> {
  const cibs = new Map<string, Element>()
  for (const file of files.filter(one => targetKind(one) !== 'booth')) {
    if (targetKind(file) !== 'cib') return refuse(`${file} is not a booth.conf or a CIB: check it separately`)
    const { root, findings } = await openCib(file)
    process.stderr.write(findings)
    if (!root) return misuse
    cibs.set(file, root)
  }
  try {
    const all = files.filter(file => !cibs.has(file)).map(file => check(file, cibs))
    const booth = all.map(({ text: _, ...fields }) => fields)
    process.stdout.write(json ? `${JSON.stringify({ version: 1, booth }, null, 2)}\n` : all.map(report).join(''))
    return all.some(one => one.findings.some(({ severity }) => severity === 'error')) ? 1 : 0
  } catch (error) {
    if (error instanceof Intractable) return refuse(`${[...cibs.keys()].join(' or ')}: ${error.message}`)
    throw error
  }
}

function check(file: string, cibs: ReadonlyMap<string, Element>): Checked {
  const text = readFileSync(file, 'utf8')
  const { conf, diagnostics } = readBoothConf(text, file, { keySize })
  if (!conf) return { file, text, starts: false, findings: diagnostics, margins: [], notes: [] }
  const sites = [...cibs].map(([name, root]) => checkMargins(conf, name, inputOf(root, Math.floor(Date.now() / 1000))))
  const margins = sites.flatMap(one => one.margins)
  return {
    file,
    text,
    starts: true,
    margins,
    findings: [...advise(conf), ...sites.flatMap(one => one.findings)],
    notes: margins.length > 0 ? [marginAssumptions] : assumptionsOf(conf),
  }
}

function report({ file, text, starts, findings, margins, notes }: Checked): string {
  const colour = pc.isColorSupported && process.stdout.isTTY === true
  return [
    `${file}  ${starts ? 'boothd starts with it' : 'boothd does not start with it'}\n`,
    printDiagnostics(findings, new Map([[file, text]]), { colour }),
    ...margins.map(marginText),
    ...notes.map(note => `note: ${note}\n`),
  ].join('')
}

/** The booth.conf may be meant for another machine, so a key file that is missing here is no error. */
function keySize(path: string): number | undefined {
  try {
    return statSync(path).size
  } catch {
    return undefined
  }
}
