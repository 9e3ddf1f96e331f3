import { type SbdDaemon, shareMajority, shortestMsgwait } from '../../../../gen/cluster/sbd-fencing.ts'
import { defaultIoTimeout, readSbd, type SbdHeader } from '../../../formats/sbd.ts'
import type { AgentPaths } from './paths.ts'
import { type RunControl, runProgram } from './program.ts'
import { sbdDaemonOf } from './sbd.ts'

const dumpMs = 3_000

/** The headers of a device's disks. A disk that cannot be read has none, and gets no message either. */
export type Headers = ReadonlyMap<string, SbdHeader | undefined>

export async function readHeaders(
  parameters: ReadonlyMap<string, string>,
  paths: AgentPaths,
  control: RunControl,
): Promise<Headers> {
  const limited = { ...control, until: control.system.clock.now() + dumpMs }
  async function read(disk: string): Promise<[string, SbdHeader | undefined]> {
    const program = { file: parameters.get('sbd_path') ?? 'sbd', args: ['-d', disk, 'dump'], env: { PATH: paths.path } }
    const outcome = await runProgram(program, limited)
    return [disk, outcome.kind === 'exited' ? readSbd(outcome.output, disk).headers[0] : undefined]
  }
  return new Map(await Promise.all((parameters.get('devices')?.match(/[^,\s]+/g) ?? []).map(read)))
}

/** Why a message on these disks would not prove that each of these daemons has reset its machine. */
export function whyNoReset(headers: Headers, daemons: readonly SbdDaemon[]): string | undefined {
  const ioTimeout = Math.max(defaultIoTimeout, ...daemons.map(one => one.ioTimeout))
  for (const [disk, header] of headers) {
    const least = header && shortestMsgwait(header.watchdog.value, header.loop, ioTimeout)
    if (least && header.msgwait.value < least)
      return `${disk} has a msgwait of ${header.msgwait.value} s, but a reset may take longer: create its header again with sbd -4 ${least} or more`
  }
  const uuids = headers.values().flatMap(one => (one?.uuid ? [one.uuid] : []))
  const { disks } = sbdDaemonOf(headers.size, uuids, ioTimeout)
  if (daemons.every(one => shareMajority(disks, one.disks))) return undefined
  return `the node's sbd reads other disks than ${[...headers.keys()].join(', ')}: give the device and each SBD_DEVICE the same ones`
}
