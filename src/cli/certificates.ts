import { readFileSync } from 'node:fs'
import path from 'node:path'
import { renderDiagnostics } from '../advise/corosync/file.ts'
import { shellWord } from '../core/shell.ts'
import { readBoothConf } from '../formats/booth/booth-conf.ts'
import { makeTrialCertificates } from '../runtime/ring/tls/trial-certificates.ts'
import { asLines, type OutputOptions, printResult } from './shared/output.ts'
import { refuse } from './shared/refuse.ts'

const day = 86_400_000

/** Creates a folder of trial certificates, as `--tls` takes it, for each member of a booth.conf. */
export async function run(file: string, folder: string, options: OutputOptions): Promise<number> {
  try {
    const text = readFileSync(file, 'utf8')
    const { conf, diagnostics } = readBoothConf(text, file)
    if (!conf) process.stderr.write(renderDiagnostics(diagnostics, file, text))
    if (!conf?.members.length) return refuse(`${file} is not a valid booth.conf`)
    // The certificates are backdated for members whose clocks are behind.
    const valid = { from: Date.now() - day, until: Date.now() + 365 * day }
    const subjects = conf.members.map(({ address, ip }) => ({ name: address, addresses: [ip ?? address], ...valid }))
    makeTrialCertificates(folder, subjects)
    const lines = conf.members.map(
      one => `${one.role} ${one.address}: --tls ${shellWord(path.join(folder, one.address))}`,
    )
    printResult(
      options,
      { changed: true, files: conf.members.map(one => path.join(folder, one.address)) },
      asLines(lines),
    )
    return 0
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    return refuse(code === 'EEXIST' ? `${folder} exists; name a new folder` : message)
  }
}
