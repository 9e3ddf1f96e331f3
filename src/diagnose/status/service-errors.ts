import { knownAgent } from '../../policy/known-agents.ts'
import { type Run, runsIn } from './transcript.ts'
import type { StatusText, Trouble } from './trouble.ts'
import type { View } from './view.ts'

const error =
  /\[(?:emerg|alert|crit)\]|\b(?:error|fatal|fail(?:ed|ure)|cannot|can't|could not|unable to|invalid|unknown|unexpected|denied|missing|bad|wrong|not found|no such|does not exist|already in use)\b/i
/** systemd only repeats that a service has failed, and warnings do not stop one. */
const noCause =
  /systemd\[\d+\]: |^\W*(?:Loaded|Active|Process|Main PID|Job for|See) ?\S* |\bwarn(?:ing)?\b|\bno errors?\b|reliably determine|^\w+$/i
/** The cluster's tools have readers of their own, and a file that is shown may have any word. */
const otherCommand =
  /^(?:pcs|crm\w*|cibadmin|muster|ls|ps|vim?|nano)\b|^(?:cat|grep|less|head|tail|systemctl (?:cat|show)) (?!.*\blog\b)/
const most = { failures: 64, lines: 200, quoted: 300 }

/** Adds the first error that the service of a failed resource has printed in a transcript, as a possible cause. */
export function withServiceErrors(
  problems: readonly Trouble[],
  views: readonly View[],
  texts: readonly StatusText[],
): readonly Trouble[] {
  const failures = new Set(problems.filter(one => one.resource && one.topic !== 'threshold').slice(0, most.failures))
  if (failures.size === 0) return problems
  const errors = texts.flatMap(runsIn).flatMap(errorIn)
  const agents = new Map(
    views.flatMap(view => view.instances).flatMap(one => (one.agent ? [[one.resource, one.agent]] : [])),
  )
  return problems.map(problem => {
    const { resource = '' } = problem
    const names = failures.has(problem) ? programsOf(agents.get(resource) ?? resource) : []
    const found = errors.find(({ words }) => words.some(word => names.some(name => word.startsWith(name))))
    if (!found) return problem
    const { run, line, message } = found
    const place = run.file === problem.file ? `line ${line}` : `${run.file}:${line}`
    return {
      ...problem,
      meaning: `${problem.meaning} Possible cause: a command${run.host ? ` on ${run.host}` : ''} printed "${message}" (${place}).`,
    }
  })
}

function programsOf(agent: string): string[] {
  const type = agent.replace(/.*:/, '').replace(/@.*|\.service$|-(?:server|[\d.]+)$/, '')
  return [type.toLowerCase(), ...(knownAgent(type).programs ?? [])].filter(({ length }) => length > 2)
}

/** `words` are those of the command and of the message's prefix, one of which may name the service. */
function errorIn(run: Run): { run: Run; line: number; message: string; words: readonly string[] } | [] {
  if (otherCommand.test(run.command)) return []
  const lines = run.text.split('\n', most.lines).map(one =>
    one
      .slice(0, most.quoted)
      .replace(/[\s\p{Cc}]+/gu, ' ')
      .trim(),
  )
  // A status may follow without its command.
  const end = lines.findIndex(one => /^(?:Cluster (?:name|Summary)|Stack|Current DC):/.test(one))
  const at = lines.findIndex(one => error.test(one) && !noCause.test(one))
  const first = lines[at]
  if (first === undefined || (end >= 0 && end < at)) return []
  const message = (first.endsWith(':') ? `${first} ${lines[at + 1] ?? ''}` : first).trim().replace(/\.$/, '')
  const writer = /([\w-]+)(?:\[\d+\])?: /.exec(first)?.[1] ?? ''
  return { run, line: run.line + at + 1, message, words: `${run.command} ${writer}`.toLowerCase().split(/[^\w-]+/) }
}
