import { readFileSync, statSync } from 'node:fs'
import pc from 'picocolors'
import { advise, assumptionsOf } from '../../advise/booth/advise.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import { readBoothConf } from '../../formats/booth/booth-conf.ts'
import { extensions } from '../../formats/booth/extensions.ts'
import { isBooth } from '../../formats/input/detect.ts'
import { printDiagnostics } from '../../lang/print-diagnostic.ts'
import { refuse } from '../shared/refuse.ts'

/** Exit codes: 0 boothd starts with all of them, 1 it does not, 4 not all are files of booth. */
export function run(files: readonly string[], { json }: { readonly json?: boolean }): number {
  const told: {
    file: string
    text: string
    starts: boolean
    own: string[]
    findings: readonly Diagnostic[]
    notes: string[]
  }[] = []
  for (const file of files) {
    if (!isBooth(file)) return refuse(`${file} is not a booth.conf, but other files are: check them separately`)
    const text = readFileSync(file, 'utf8')
    const { conf, diagnostics } = readBoothConf(text, file, { keySize })
    told.push({
      file,
      text,
      starts: conf !== undefined,
      own: [...extensions.keys()].filter(key => conf?.spans.has(key)),
      findings: conf ? advise(conf) : diagnostics,
      notes: conf ? assumptionsOf(conf) : [],
    })
  }
  if (json) {
    const all = told.map(({ file, starts, findings, notes }) => ({ file, starts, findings, notes }))
    process.stdout.write(`${JSON.stringify({ version: 1, booth: all }, null, 2)}\n`)
  } else
    for (const { file, text, starts, own, findings, notes } of told) {
      const accepted =
        own.length > 0 ? `Muster starts with it; boothd does not know ${own.join(', ')}` : 'boothd starts with it'
      const colour = pc.isColorSupported && process.stdout.isTTY === true
      process.stdout.write(`${file}  ${starts ? accepted : 'boothd does not start with it'}\n`)
      process.stdout.write(printDiagnostics(findings, new Map([[file, text]]), { colour }))
      for (const note of notes) process.stdout.write(`note: ${note}\n`)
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
