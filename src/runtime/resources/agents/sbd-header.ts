import { readSbd, shortestMsgwait } from '../../../formats/sbd.ts'
import type { AgentPaths } from './paths.ts'
import { type RunControl, runProgram } from './program.ts'

const dumpMs = 3_000

/** Why a message on these disks would prove no reset. A disk that cannot be read gets no message either, so it does not count. */
export async function whyMsgwaitIsShort(
  parameters: ReadonlyMap<string, string>,
  paths: AgentPaths,
  control: RunControl,
): Promise<string | undefined> {
  const limited = { ...control, until: control.system.clock.now() + dumpMs }
  async function check(disk: string): Promise<string | undefined> {
    const program = { file: parameters.get('sbd_path') ?? 'sbd', args: ['-d', disk, 'dump'], env: { PATH: paths.path } }
    const outcome = await runProgram(program, limited)
    const [header] = outcome.kind === 'exited' ? readSbd(outcome.output, disk).headers : []
    if (!header) return undefined
    const least = shortestMsgwait(header.watchdog.value)
    if (header.msgwait.value >= least) return undefined
    return `${disk} has a msgwait of ${header.msgwait.value} s, but a reset may take longer: create its header again with sbd -4 ${least} or more`
  }
  const disks = parameters.get('devices')?.match(/[^,\s]+/g) ?? []
  return (await Promise.all(disks.map(check))).find(why => why !== undefined)
}
