import { readFileSync, statSync } from 'node:fs'
import pc from 'picocolors'
import { advise } from '../../advise/booth/advise.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import { largestFile, looksLikeBooth, readBoothConf } from '../../formats/booth/booth-conf.ts'
import { printDiagnostics } from '../../lang/print-diagnostic.ts'

/** A file that is a booth.conf by its content, whatever it is called. */
export function isBooth(file: string): boolean {
  return textOf(file) !== undefined
}

function textOf(file: string): string | undefined {
  try {
    const text = statSync(file).size <= largestFile ? readFileSync(file, 'utf8') : ''
    return looksLikeBooth(text) ? text : undefined
  } catch {
    return undefined
  }
}

/** Exit codes: 0 boothd starts with all of them, 1 it does not, 4 not all are files of booth. */
export function run(files: readonly string[], { json }: { readonly json?: boolean }): number {
  const told: { file: string; text: string; starts: boolean; findings: readonly Diagnostic[] }[] = []
  for (const file of files) {
    const text = textOf(file)
    if (text === undefined) {
      process.stderr.write(`muster: ${file} is no booth.conf, and others are: check them one by one\n`)
      return 4
    }
    const { conf, diagnostics } = readBoothConf(text, file, { keySize })
    told.push({ file, text, starts: conf !== undefined, findings: conf ? advise(conf) : diagnostics })
  }
  if (json) {
    const all = told.map(({ file, starts, findings }) => ({ file, starts, findings }))
    process.stdout.write(`${JSON.stringify({ version: 1, booth: all }, null, 2)}\n`)
  } else
    for (const { file, text, starts, findings } of told) {
      const colour = pc.isColorSupported && process.stdout.isTTY === true
      process.stdout.write(`${file}  ${starts ? 'boothd starts with it' : 'boothd does not start with it'}\n`)
      process.stdout.write(printDiagnostics(findings, new Map([[file, text]]), { colour }))
    }
  return told.every(one => one.starts) ? 0 : 1
}

/** The file may be meant for another machine: a key that is not here says nothing. */
function keySize(path: string): number | undefined {
  try {
    return statSync(path).size
  } catch {
    return undefined
  }
}
