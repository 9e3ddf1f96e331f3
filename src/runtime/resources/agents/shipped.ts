import path from 'node:path'

/** Muster's built-in agents are programs in this folder, run by the same Node binary as the daemon. */
const trial = 'trial'
const fence = 'fence-muster'
const packageFolder = path.join(
  import.meta.dirname,
  import.meta.filename.endsWith('.js') ? '../../../../..' : '../../../..',
)
/** A script, since Pacemaker runs it too. It is not compiled, so it stays in `src`. */
const member = path.join(packageFolder, 'src/install/ocf/TicketMember')
/** The compiled `muster` command, which a copy of that script cannot find by itself. */
export const mainProgram = path.join(packageFolder, 'dist', 'src', 'cli', 'main.js')

/** The command line that makes a fence agent of a Linux-HA plugin, whose file follows it. */
export const pluginAdapter: readonly string[] = run('fence-plugin')

/** The command line of a built-in agent, or undefined for any other agent. */
export function shippedAgent(standard: string, provider: string, type: string): readonly string[] | undefined {
  if (standard === 'ocf' && provider === 'muster' && type === 'Trial') return run(trial)
  if (standard === 'ocf' && provider === 'muster' && type === 'TicketMember') return ['/bin/sh', member]
  if (standard === 'stonith' && type === 'null') return run('fence-null')
  return standard === 'stonith' && type === 'fence_muster' ? run(fence) : undefined
}

function run(name: string): readonly string[] {
  return [process.execPath, path.join(import.meta.dirname, name + path.extname(import.meta.filename))]
}
