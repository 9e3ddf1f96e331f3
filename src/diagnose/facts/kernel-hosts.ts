import { commandIn, runsElsewhere } from '../status/transcript.ts'
import { unnamedHost } from './fact.ts'

// The output of `dmesg` names no host, and a poster may put those of several hosts into one file.

const uptime = /^[>\s]{0,12}\[ *(\d+\.\d{6})\]/
const mostRemembered = 10_000

export interface KernelHosts {
  /** Takes a line that is not of a log. */
  readonly other: (text: string) => void
  /** Returns the writer of a line of the kernel that names none. */
  readonly hostOf: (text: string, line: number) => string
}

/**
 * Tells the outputs in one file apart. An output is of the host in the shell's prompt before it. Without one, another output begins
 * where the time since the boot goes back after a line of other text, unless it repeats an earlier line.
 */
export function kernelHosts(): KernelHosts {
  const hosts = new Map<string, string>()
  let prompted: string | undefined
  let [host, latest, isInterrupted] = [unnamedHost, 0, false]
  return {
    other: text => {
      isInterrupted = true
      const typed = commandIn(text)
      if (typed) prompted = runsElsewhere(typed.command) ? undefined : typed.host
    },
    hostOf: (text, line) => {
      const [, seconds] = uptime.exec(text) ?? []
      if (prompted !== undefined || seconds === undefined) return prompted ?? host
      if (isInterrupted && Number(seconds) < latest) host = hosts.get(seconds) ?? `the node of line ${line}`
      if (hosts.size < mostRemembered) hosts.set(seconds, host)
      latest = Number(seconds)
      isInterrupted = false
      return host
    },
  }
}
