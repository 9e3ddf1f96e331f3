import { lookup } from 'node:dns/promises'
import { readFileSync } from 'node:fs'
import { renderDiagnostics } from '../../advise/corosync/file.ts'
import { type BoothConf, readBoothConf } from '../../formats/booth/booth-conf.ts'

/** Reads a booth.conf, and resolves each host name in it once. Diagnostics go to stderr. */
export async function loadBooth(file: string): Promise<BoothConf | undefined> {
  const { conf, errors } = await resolveBooth(file)
  process.stderr.write(errors)
  return conf
}

export async function resolveBooth(
  file: string,
): Promise<{ readonly conf: BoothConf | undefined; readonly errors: string }> {
  const text = readFileSync(file, 'utf8')
  const { conf: first } = readBoothConf(text, file)
  const hosts = new Map<string, string>()
  for (const { address, ip } of first?.members ?? [])
    if (ip === undefined) {
      const found = await lookup(address).catch(() => undefined)
      if (found) hosts.set(address, found.address)
    }
  const { conf, diagnostics } = readBoothConf(text, file, { lookup: host => hosts.get(host) })
  return { conf, errors: renderDiagnostics(diagnostics, file, text) }
}
