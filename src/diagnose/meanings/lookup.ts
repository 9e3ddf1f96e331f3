import { type PatternIndex, patternIndex } from '../../formats/pattern-index.ts'
import { commonReasons } from './agent-reasons.ts'
import { agentMeanings } from './agents.ts'
import { hostAgentMeanings } from './agents-hosts.ts'
import { serviceAgentMeanings } from './agents-services.ts'
import { boothMeanings } from './booth.ts'
import { corosyncMeanings, qdeviceMeanings, qnetdMeanings } from './corosync.ts'
import { pluginMeanings } from './corosync-plugin.ts'
import { dlmMeanings, kernelLockMeanings } from './dlm.ts'
import { drbdMeanings } from './drbd.ts'
import { drbdConnectionMeanings } from './drbd-connections.ts'
import { drbdHandlerMeanings, drbdToolMeanings } from './drbd-tools.ts'
import { fenceAgentMeanings } from './fence-agents.ts'
import { hostMeanings, loginMeanings } from './host.ts'
import type { Meaning, Meanings } from './meaning.ts'
import { fencerMeanings, pacemakerMeanings } from './pacemaker.ts'
import { pacemakerInternalMeanings } from './pacemaker-internals.ts'
import { pcsMeanings } from './pcs.ts'
import { pmxcfsMeanings, proxmoxMeanings, taskMeanings, watchdogMuxMeanings } from './proxmox.ts'
import { sbdMeanings } from './sbd.ts'
import { systemErrorIn } from './system-errors.ts'

/** The meaning of one message, with the names that it has. */
export interface Explanation {
  readonly severity: Meaning[0]
  readonly text: string
  readonly advice?: string
  /** Only an error of the system within the message is known. */
  readonly general?: true
}

/** The agents come first, since their reason says more than the line of a daemon that repeats it. */
const meaningTables: readonly Meanings[] = [
  agentMeanings,
  serviceAgentMeanings,
  hostAgentMeanings,
  fenceAgentMeanings,
  taskMeanings,
  corosyncMeanings,
  pluginMeanings,
  qdeviceMeanings,
  qnetdMeanings,
  pacemakerMeanings,
  pacemakerInternalMeanings,
  fencerMeanings,
  pcsMeanings,
  pmxcfsMeanings,
  watchdogMuxMeanings,
  proxmoxMeanings,
  boothMeanings,
  dlmMeanings,
  drbdHandlerMeanings,
  drbdMeanings,
  drbdConnectionMeanings,
  drbdToolMeanings,
  kernelLockMeanings,
  sbdMeanings,
  hostMeanings,
  loginMeanings,
]

/** Returns the known messages of a program, or of all programs. */
export function meaningsOf(program?: string): readonly Meaning[] {
  return meaningTables.flatMap(({ programs, messages }) => (!program || programs.test(program) ? messages : []))
}

const mostPrograms = 1_000
const indexes = new Map<string | undefined, PatternIndex<Meaning>>()

/** Looks a message up. Without a program, as in the output of a command, the messages of all programs are searched. */
export function explanationOf(message: string, program?: string): Explanation | undefined {
  let candidates = indexes.get(program)
  if (!candidates) {
    candidates = patternIndex(meaningsOf(program))
    if (indexes.size >= mostPrograms) indexes.clear()
    indexes.set(program, candidates)
  }
  for (const [severity, pattern, text, advice] of candidates(message)) {
    const found = pattern.exec(message)
    if (found) return { severity, text: text.replaceAll('$1', () => found[1] ?? ''), ...(advice && { advice }) }
  }
  return undefined
}

/** Explains the error of the system or of a common tool within a message that is an error, but has no meaning of its own. */
export function generalExplanationOf(error: string): Explanation | undefined {
  const found = systemErrorIn(error)
  return found && { severity: 'possible', ...found, general: true }
}

/** Explains the reason for which an agent has failed, if that has no meaning of its own. */
export function reasonExplanationOf(reason: string): Explanation | undefined {
  const [, text, advice = ''] = commonReasons.find(([pattern]) => pattern.test(reason)) ?? []
  return generalExplanationOf(reason) ?? (text === undefined ? undefined : { severity: 'possible', text, advice })
}
