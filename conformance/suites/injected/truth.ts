import type { Diagnosis } from '../../../src/diagnose/diagnosis.ts'
import { textOf } from '../../../src/diagnose/incidents/answer.ts'
import type { Truth } from './record.ts'

// These checks read the printed sentences, and share no code with the diagnosis.

const failure =
  /the (\w+) of (\S+) on (\S+) (?:had failed|failed|timed out)(?:(?:(?!, and the)[^(])*\(and failed on ([^)]*) too)?/gi
/** The sentences that name how a node was lost, with the faults of which each is true. */
const fates: readonly (readonly [RegExp, readonly Truth['fault'][]])[] = [
  [/points to the network\./, ['partition']],
  [/was not scheduled/, ['frozen']],
  [/corosync had ended there/, ['killed']],
  [/asked for it/, ['replication-cut']],
  [/asked to shut down|shut down by/, []],
  [/rebooted|panicked|ran out of memory/, ['power-loss', 'partition', 'replication-cut']],
]
const losses = ['power-loss', 'partition', 'killed', 'frozen']

/** A resource has a suffix in the logs that makes its name unique among the runs. */
const plain = (resource = '') => resource.replace(/x\d+x$/, '')

/** Where no line has the name of a node, it is known by its id. */
const named = (text: string) => text.replace(/\bnode (\d)\b/gi, 'op$1')

/** Returns what the first answer lacks of the injected fault. `hasOwnLog` says whether the log of the faulty node was given. */
export function omissions(truth: Truth, { answers }: Diagnosis, stack: string, hasOwnLog: boolean): string[] {
  const { fault, resource, node, fenced } = truth
  const [first] = answers
  const text = first ? named(textOf([...first.what, ...first.why])) : ''
  const wanted: RegExp[] = []
  if (fault === 'none')
    return answers.filter(({ severity }) => severity === 'fault').map(one => `no fault, but: ${one.text}`)
  if (fault === 'standby' || fault === 'ban') {
    const decision = new RegExp(`decided to \\w+ \\S+ (?:from|on) ${node}`)
    return answers.some(one => decision.test(one.text)) ? [] : [`expected ${decision}`]
  }
  if (fenced.includes(node)) wanted.push(new RegExp(`^${node} was fenced`))
  if (fault === 'replication-cut') wanted.push(/drbd \S+ on \S+ lost its peer/)
  else if (!losses.includes(fault)) {
    wanted.push(new RegExp(`he monitor of ${resource}x\\d+x on ${node} (?:had )?failed`))
    // A start that fails when the fenced node has returned is an incident of its own.
    const isLater = (call: string) =>
      fenced.includes(node) &&
      call.includes(' start ') &&
      answers.some(one => one.text.startsWith(`The start of ${resource}x`))
    for (const call of truth.failed.filter(one => !isLater(one)))
      wanted.push(new RegExp(`he ${call.split(' ')[2]} of ${resource}x\\d+x on \\S+ (?:had )?failed`))
  } else if (!hasOwnLog) wanted.push(new RegExp(`lost contact with ${node}`))
  // A killed daemon of Muster leaves no line, just as a power loss.
  else if (fault === 'power-loss' || (fault === 'killed' && stack === 'muster'))
    wanted.push(new RegExp(`log of ${node} breaks off`))
  else wanted.push(...fates.flatMap(([pattern, faults]) => (faults[0] === fault ? pattern : [])).slice(0, 1))
  return wanted.filter(one => !one.test(text)).map(one => `expected ${one}: ${text}`)
}

/** Returns the sentences of all answers that contradict what the lab did and saw. `log` has all lines of the run. */
export function falsehoods(truth: Truth, { answers }: Diagnosis, log: string): string[] {
  const { fault, node, fenced } = truth
  const isRoutine = ['none', 'standby', 'ban'].includes(fault)
  const wrong = isRoutine
    ? answers.filter(({ severity }) => severity === 'fault').map(({ text }) => `no fault: ${text}`)
    : []
  const statements = answers.flatMap(({ what, why, over }) => [...what, ...why, ...over])
  for (const { text: printed, told } of statements) {
    const text = named(printed)
    const require = (holds: boolean) => holds || wrong.push(text)
    require(told.length > 0 && !text.includes('undefined'))
    // A quoted line of DRBD may say "(peer was fenced)", which is no statement of the diagnosis.
    for (const [, victim = ''] of text.matchAll(/(\S+)(?<!\(peer) was fenced/g)) require(fenced.includes(victim))
    for (const [, victim] of text.matchAll(/(\S+) was to be fenced|The log of (\S+) breaks off/g))
      require((victim ?? node) === node)
    for (const [, action, resource, host, others = ''] of text.matchAll(failure))
      for (const one of [host, ...(others.match(/op\d/g) ?? [])]) require(hasFailed(truth, one, resource, action))
    for (const [pattern, faults] of fates) require(!pattern.test(text) || faults.includes(fault))
    for (const [, resource, verb, host] of text.matchAll(/(\S+) (?:was|were) (start|promot)ed on (op\d)/g)) {
      const action = verb === 'start' ? verb : 'promote'
      const result = `${host} .*(?:Result of ${action} operation for ${resource} on ${host}: ok|: ${action} of ${resource} done)`
      require(/^(?:resources|corosync)$/.test(resource ?? '') || new RegExp(result).test(log))
    }
  }
  return wrong
}

function hasFailed({ fault, resource, node, failed }: Truth, host = '', name = '', action = ''): boolean {
  // A fail count alone does not tell which operation has failed.
  const prefix = action === 'operation' ? `${host} ${name} ` : `${host} ${name} ${action} `
  if (failed.some(call => call.startsWith(prefix))) return true
  // The lab lists no monitor that found a resource stopped.
  const isTarget = plain(name) === resource && action === 'monitor' && !losses.includes(fault)
  return isTarget && host === node
}
