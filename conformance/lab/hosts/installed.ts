import { copyFileSync, existsSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Host } from './host.ts'
import { muster } from './muster.ts'
import { firstCib, type Stack } from './stack.ts'

/** Muster as an administrator installs it: in PATH, started by its unit, and without flags for its files or its node id. */
export function installedMuster(name: string, checkout: string): Stack {
  return {
    ...muster(name, checkout),
    install: async host => {
      installPackage(host, checkout)
      await host.shell(`cp ${firstCib} /etc/muster/cib.xml`)
    },
    start: host => host.shell('systemctl start muster'),
    replace: (host, cib) => host.run('muster', 'cib', 'replace', '--force', cib),
    standby: (host, node, on) => host.run('muster', 'node', on ? 'standby' : 'online', node),
  }
}

/** The command, its unit, and a stand-in for systemctl. */
export function installPackage(host: Host, checkout: string): void {
  const main = path.resolve(checkout, 'dist/src/cli/main.js')
  const script = `#!/bin/sh\nexec '${process.execPath}' '${main}' "$@"\n`
  writeFileSync(host.disk('usr/local/sbin/muster'), script, { mode: 0o755 })
  copyFileSync(path.join(checkout, 'src/install/muster.service'), host.disk('etc/systemd/system/muster.service'))
  copyFileSync(path.join(packageRoot(), 'conformance/lab/hosts/systemctl'), host.disk('usr/local/sbin/systemctl'))
  if (!existsSync(host.disk('etc/default/muster'))) setOptions(host)
}

/** Further flags of `muster node`, from its next start. It always records a trace file beside its store. */
export function setOptions(host: Host, options = ''): void {
  writeFileSync(host.disk('etc/default/muster'), `MUSTER_OPTIONS="--trace /var/log/trace.jsonl ${options}"\n`)
}
