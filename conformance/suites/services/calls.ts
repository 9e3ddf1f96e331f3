/** A call of an agent, with the environment of a resource agent or the input of a fence agent. */
export interface Call {
  readonly resource: string
  readonly action: string
  readonly variables: Readonly<Record<string, string>>
}

/** Sequences of calls, by where they were made. */
type Calls = ReadonlyMap<string, readonly Call[]>

interface Comparison {
  readonly calls: number
  readonly variables: number
  readonly differences: readonly string[]
}

const meta = 'OCF_RESKEY_CRM_meta_'

type Relation = (ours: string | undefined, theirs: string | undefined) => boolean
const onlyOurs: Relation = (_, theirs) => theirs === undefined
const onlyTheirs: Relation = ours => ours === undefined
const bothSet: Relation = (ours, theirs) => ours !== undefined && theirs !== undefined

/** The variables that may differ, and how. */
const permitted: readonly { readonly name: RegExp; readonly when: Relation }[] = [
  // The settings of Pacemaker's own daemons. Without a log file or facility, agents write to the node's log.
  { name: /^(PCMK_\w+|HA_(logfile|logfacility|debug|mcp))$/i, when: onlyTheirs },
  // Pacemaker passes on the environment in which it was started; Muster's is fixed.
  { name: /^(HOME|PWD)$/, when: onlyTheirs },
  { name: /^PATH$/, when: bothSet },
  // Where Muster's tools are. Agents default to /usr/sbin.
  { name: /^HA_SBIN_DIR$/, when: onlyOurs },
  // It depends on the installed release of Pacemaker.
  { name: /^OCF_RESKEY_crm_feature_set$/, when: bothSet },
  // Muster's additions to a stop.
  { name: /^OCF_RESKEY_CRM_meta_(start_planned|recoveries_left)$/, when: onlyOurs },
  // Earlier releases document both. The shell library of the agents reads an unset interval as 0.
  { name: /^OCF_RESKEY_CRM_meta_interval$/, when: (ours, theirs) => ours === '0' && theirs === undefined },
]

/** Parses /var/log/agent-calls of a host. */
export function callsIn(log: string): Call[] {
  return log
    .split('\n')
    .slice(0, -1)
    .map(line => {
      const [resource = '', action = '', ...pairs] = line.split('\t').filter(field => field !== '')
      return { resource, action, variables: Object.fromEntries(pairs.sort().map(pair => pair.split(/=(.*)/, 2))) }
    })
}

/** How often a monitor recurs is a matter of time: this keeps a recurrence only if it differs from the call before. */
export function withoutRepeats(calls: readonly Call[]): Call[] {
  const last = new Map<string, string>()
  return calls.filter(call => {
    if (call.action === 'notify') return true
    const repeated = isRecurring(call) && last.get(call.resource) === JSON.stringify(call)
    last.set(call.resource, JSON.stringify(call))
    return !repeated
  })
}

function isRecurring({ action, variables }: Call): boolean {
  return action === 'monitor' && Number(variables[`${meta}interval`] ?? 0) > 0
}

/** Compares Muster's calls with Pacemaker's. A variable that differs is reported at its first call. */
export function compareCalls(muster: Calls, pacemaker: Calls): Comparison {
  const differences = new Map<string, string>()
  let [calls, variables] = [0, 0]
  for (const where of new Set([...pacemaker.keys(), ...muster.keys()])) {
    const [ours, theirs] = [muster.get(where) ?? [], pacemaker.get(where) ?? []]
    const [made, expected] = [ours, theirs].map(all => all.map(titleOf).join(', ') || 'no call')
    if (made !== expected) {
      differences.set(where, `${where}: ${made}; Pacemaker: ${expected}`)
      continue
    }
    for (const [i, call] of ours.entries()) {
      calls++
      const [own, reference] = [byNode(call), byNode(theirs[i] as Call)]
      for (const name of Object.keys({ ...own, ...reference })) {
        variables++
        const [a, b] = [own[name], reference[name]]
        if (a === b || differences.has(name) || permitted.some(one => one.name.test(name) && one.when(a, b))) continue
        differences.set(name, `${where}, ${titleOf(call)}: ${name} is ${quoted(a)}; Pacemaker: ${quoted(b)}`)
      }
    }
  }
  return { calls, variables, differences: [...differences.values()] }
}

/**
 * Pacemaker numbers the instances of an anonymous clone differently from run to run, and orders its notify lists by those
 * numbers. So each instance is named after the node that the call's own lists give it, and the lists are sorted.
 */
function byNode({ resource, variables }: Call): Call['variables'] {
  const list = (name: string): string[] => variables[`${meta}notify_${name}`]?.split(' ') ?? []
  const nodes = new Map(
    ['start', 'active'].flatMap(kind =>
      list(`${kind}_resource`).map((instance, i) => [instance, list(`${kind}_uname`)[i]] as const),
    ),
  )
  const renamed = (word: string): string => word.replace(/:\d+$/, `@${nodes.get(word) ?? 'any'}`)
  const canonical = (name: string, value: string): string => {
    if (name === `${meta}clone`) return renamed(`${resource}:${value}`)
    return /_notify_\w+_(resource|uname)$/.test(name) ? value.split(' ').map(renamed).sort().join(' ') : value
  }
  return Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, canonical(name, value)]))
}

function titleOf(call: Call): string {
  const { action, variables } = call
  if (action === 'notify') return `notify ${variables[`${meta}notify_type`]}-${variables[`${meta}notify_operation`]}`
  return isRecurring(call) ? `monitor every ${variables[`${meta}interval`]} ms` : action
}

function quoted(value: string | undefined): string {
  return value === undefined ? 'unset' : JSON.stringify(value)
}
