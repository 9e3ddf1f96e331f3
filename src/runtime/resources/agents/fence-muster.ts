import { readFileSync } from 'node:fs'
import path from 'node:path'
import { endProcess } from './end-process.ts'
import { readPidFile } from './pid-file.ts'
import { processState } from './process-identity.ts'

/**
 * The fence agent `fence_muster`, which kills the process of a trial node on this machine. Like any fence agent it reads `key=value`
 * lines from standard input. It has few imports, since it has to start quickly.
 */
const metadata = `<?xml version="1.0"?>
<resource-agent name="fence_muster" shortdesc="Ends the process of a trial node on this machine">
  <longdesc>Ends the process of a Muster node that runs on this machine, with the agents that it is running. Succeeds
only when the process is gone. For trials: it cuts no power.</longdesc>
  <vendor-url></vendor-url>
  <parameters>
    <parameter name="action" unique="0" required="1">
      <content type="string" default="reboot"/>
      <shortdesc lang="en">Fencing action</shortdesc>
    </parameter>
    <parameter name="pidfile" unique="0" required="0">
      <content type="string" default="node-%i/pid"/>
      <shortdesc lang="en">File that names the process; %n stands for the node's name, %i for its id</shortdesc>
    </parameter>
    <parameter name="nodeid" unique="0" required="0">
      <content type="integer"/>
      <shortdesc lang="en">Id of the target, which the cluster supplies</shortdesc>
    </parameter>
  </parameters>
  <actions>
    <action name="reboot"/>
    <action name="off"/>
    <action name="on"/>
    <action name="status"/>
    <action name="monitor"/>
    <action name="metadata"/>
    <action name="validate-all"/>
  </actions>
</resource-agent>
`

/** Matches the layout of `muster cluster`. Relative paths are resolved against the folder in MUSTER_NODES. */
const defaultPidFile = 'node-%i/pid'

const input = new Map(
  readFileSync(0, 'utf8')
    .split('\n')
    .filter(line => /^[^#=]+=/.test(line))
    .map(line => [line.slice(0, line.indexOf('=')).trim(), line.slice(line.indexOf('=') + 1).trim()] as const),
)

try {
  process.exitCode = await act(input.get('action') ?? 'reboot')
} catch (error) {
  process.stderr.write(`${(error as Error).message}\n`)
  process.exitCode = 1
}

/** Exit codes of fence agents: 0 done or on, 1 failed, 2 off. */
async function act(action: string): Promise<number> {
  switch (action) {
    // There is no power to restore: a killed node can be restarted at any time.
    case 'on':
      return 0
    case 'metadata':
      process.stdout.write(metadata)
      return 0
    case 'monitor':
    case 'validate-all':
      pattern()
      return 0
    case 'status': {
      const { pid, started } = readPidFile(target())
      const state = processState(pid)
      return state.kind === 'running' && state.since === started ? 0 : 2
    }
    case 'off':
    case 'reboot':
      await endProcess(readPidFile(target()))
      return 0
    default:
      throw new Error(`fence_muster has no action '${action}'`)
  }
}

function pattern(): string {
  const pidfile = input.get('pidfile') || defaultPidFile
  const nodes = process.env.MUSTER_NODES
  if (nodes === undefined && !path.isAbsolute(pidfile)) throw new Error(`${pidfile} is no path that begins with /`)
  return path.resolve(nodes ?? '/', pidfile)
}

function target(): string {
  const names = { n: 'nodename', i: 'nodeid' } as const
  return pattern().replace(/%([ni])/g, (_, letter: 'n' | 'i') => {
    const name = input.get(names[letter])
    if (!name) throw new Error(`pidfile has %${letter}, and no ${names[letter]} was told`)
    if (/\/|\.\./.test(name)) throw new Error(`'${name}' is no ${names[letter]} for a file`)
    return name
  })
}
