import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { mainProgram } from '../../src/runtime/resources/agents/shipped.ts'
import { timedNode } from './cpu-time.ts'
import { median } from './figures.ts'
import { withLoneNode } from './lone-node.ts'

/** `N` is replaced by the number of the round, so that each update changes a value. */
const calls = [
  'crm_node -n',
  'attrd_updater -n a -U N',
  'crm_attribute -l reboot -n a -G',
  'crm_master -r r0 -l forever -v N',
  'crm_resource -r r0 --meta -g resource-stickiness',
  'cibadmin -Q',
  'crm_mon --output-as=xml',
]
/** Commands of `muster`, which are compared by their CPU time. */
const commands = ['resource status', 'resource move r0 op1', 'property set cluster-recheck-interval=Nmin']
const rounds = 21

/** Compares the wall time of each tool on a live node with that of Node on an empty script. */
export function benchTools(line: (what: string, value: string) => void): Promise<void> {
  return withLoneNode(mainProgram, Number(process.env.MUSTER_RESOURCES ?? 50), async ({ folder }) => {
    writeFileSync(path.join(folder, 'empty.js'), '')
    for (const call of calls) {
      const times = Array.from({ length: rounds }, (_, round) => {
        const [tool = '', ...rest] = call.replace(/N$/, String(round)).split(' ')
        return { bare: timed(process.execPath, [`${folder}/empty.js`]), own: timed(`${folder}/tools/${tool}`, rest) }
      })
      const [bare, own] = [median(times.map(one => one.bare)), median(times.map(one => one.own))]
      line(call, `${own.toFixed(0)} ms, ${(own / bare).toFixed(2)} times a bare start`)
    }
    for (const command of commands) {
      const times = Array.from({ length: rounds }, (_, round) => ({
        bare: cpuMs(['-e', '0']),
        own: cpuMs([mainProgram, ...command.replace('N', String(round + 1)).split(' '), '--state', folder]),
      }))
      const [bare, own] = [median(times.map(one => one.bare)), median(times.map(one => one.own))]
      line(`muster ${command}`, `${own.toFixed(0)} CPU ms, ${(own / bare).toFixed(2)} times node -e 0`)
    }
  })
}

function cpuMs(args: readonly string[]): number {
  const run = timedNode(args)
  // The status exits with 1, because the lone node lacks the agent of its resources.
  if (run.status !== (args.includes('status') ? 1 : 0))
    throw new Error(`${args.join(' ')} has exited with ${run.status}`)
  return run.cpuMs
}

/** Runs with an empty environment, as for an agent: NODE_EXTRA_CA_CERTS alone can double the startup time. */
function timed(program: string, args: readonly string[]): number {
  const began = performance.now()
  execFileSync(program, args, { env: {}, maxBuffer: 1 << 28 })
  return performance.now() - began
}
