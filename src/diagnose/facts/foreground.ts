import type { ProgramLine } from '../../formats/program-line.ts'
import { explanationOf } from '../meanings/lookup.ts'

const daemon =
  /^(?:(?:-u \S+|\w+=\S+) )*(?:\S*\/)?(corosync-q(?:netd|device)|sbd|boothd|dlm_controld|pmxcfs)(?: |$)|(corosync-q(?:netd|device))(?![\w-])/
const devices = ['corosync-qnetd', 'corosync-qdevice']

/** A daemon in the foreground does not name itself. Takes its name from the `command` above the line, or else from a known message. */
export function attributed(line: ProgramLine, command: string): ProgramLine {
  if (!line.isGuessed) return line
  const [, run, named] = daemon.exec(command) ?? []
  const known = devices.includes(line.program)
    ? [line.program, ...devices].find(one => explanationOf(line.said, one))
    : undefined
  return { ...line, program: run ?? named ?? known ?? line.program }
}
