import type { Diagnosis } from '../../../src/diagnose/diagnosis.ts'
import { textOf } from '../../../src/diagnose/incidents/answer.ts'
import { diagnosisOf } from '../posted/log-sources.ts'
import type { Truth } from './record.ts'
import type { Log } from './saved.ts'

// The lab's agents take no time, so the recordings alone cannot show whether an answer waits for the end of a recovery.

const result =
  /Result of (start|promote|stop|demote) operation for (\S+) on op\d: ok|: (start|promote|stop|demote) of (\S+) done/
const disruption =
  /Actions: (?:Recover|Stop|Move|Restart|Demote|Fence)|decided to (?:recover|stop|move|restart|demote|fence)/
const clock = /\d\d:\d\d:\d\d/g
/** One delay is shorter than the minute within which events are connected, and one is longer. */
const delays = [25, 200]

/** The system logs of a run in which one action has not ended, and the lines that its end would add to the log of its host. */
interface HeldBack {
  readonly action: string
  readonly logs: readonly Log[]
  readonly held: readonly string[]
}

/**
 * Makes the last start or promotion of each host slow. While it lasts, the answer must not call the incident over. Afterwards it must not
 * date the end earlier, and with all logs it must find the end as it did without the delay. Returns the mistakes of each variant.
 */
export async function mistakesWithSlowStarts(truth: Truth, logs: readonly Log[]): Promise<string[][]> {
  // The return of a fenced node moves resources again, which is another incident.
  if (truth.fault === 'none' || truth.fenced.length > truth.off.length) return []
  const wasOver = overIn(await diagnosisOf(logs)).startsWith('Yes')
  const lastTime =
    logs
      .flatMap(({ text }) => text.split('\n').map(timeOf))
      .sort()
      .at(-1) ?? ''
  const variants: string[][] = []
  for (const [host, { file }] of logs.entries()) {
    const slow = heldBack(truth, logs, host)
    if (!slow) continue
    for (const isAlone of [false, true])
      for (const delay of [undefined, ...delays]) {
        const end = delay && later(lastTime, delay)
        const added = end ? slow.held.map(line => `${line.replace(clock, end)}\n`).join('') : ''
        const all = slow.logs.map(log => (log.file === file ? { file, text: log.text + added } : log))
        const over = overIn(await diagnosisOf(all.filter(log => !isAlone || log.file === file)))
        const isRight = over.startsWith('Yes') ? !!end && over.includes(end) : !end || isAlone || !wasOver
        const when = end ? `ends at ${end}` : 'has not ended'
        variants.push(isRight ? [] : [`the ${slow.action} ${when}, but ${isAlone ? file : 'all logs'}: ${over}`])
      }
  }
  return variants
}

/** Returns nothing unless the last result of the host brings back an instance that the fault had disrupted. */
function heldBack({ active }: Truth, logs: readonly Log[], host: number): HeldBack | undefined {
  const lines = logs.map(({ text }) => text.trimEnd().split('\n'))
  const [own = [], node] = [lines[host], logs[host]?.file.replace(/\/.*/, '')]
  const index = own.findLastIndex(line => result.test(line))
  const [action = '', resource = ''] =
    result
      .exec(own[index] ?? '')
      ?.slice(1)
      .filter(Boolean) ?? []
  const time = timeOf(own[index] ?? '')
  const [onset] = lines
    .flat()
    .filter(line => disruption.test(line))
    .map(timeOf)
    .sort()
  // The configuration may have been loaded in the second of the fault.
  const isAfterHalt = own.slice(0, index).some(line => /stop|demote/.test(line))
  const isRecovery = onset !== undefined && (time > onset || (time === onset && isAfterHalt))
  if (!/^(?:start|promote)$/.test(action) || !isRecovery || !active[`${resource.replace(/x\d+x$/, '')} on ${node}`])
    return undefined
  const held = own.slice(index).filter(line => line.includes(resource) && /Result of|local execution|done/.test(line))
  // The DC begins these only when it has the result.
  const sequel = new RegExp(
    `Initiating (?:monitor|notify${action === 'start' ? '|promote' : ''}) operation ${resource}[:_]\\S+ (?:locally )?on ${node}`,
  )
  const isKept = (line: string, i: number, all: readonly string[]) =>
    !(all === own && i >= index && held.includes(line)) && !(timeOf(line) >= time && sequel.test(line))
  const kept = logs.map(({ file }, i) => ({ file, text: `${lines[i]?.filter(isKept).join('\n')}\n` }))
  return { action: `${action} of ${resource} on ${node}`, logs: kept, held }
}

function overIn({ answers: [first] }: Diagnosis): string {
  return textOf(first?.over ?? [])
}

function timeOf(line: string): string {
  return line.match(clock)?.[0] ?? ''
}

function later(time: string, seconds: number): string {
  return new Date(Date.parse(`2000-01-01T${time}Z`) + 1_000 * seconds).toISOString().slice(11, 19)
}
