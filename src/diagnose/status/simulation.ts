import { some } from '../../advise/cib/finding.ts'
import { edgesOf } from '../../advise/cib/graph.ts'
import { type Line, type Trouble, trouble } from './trouble.ts'

// The output of crm_simulate: the present status, the scheduler's plan, and the status that would follow from that plan.

const simulated =
  /^(?:Performing [Rr]equested [Mm]odifications|Executing [Cc]luster [Tt]ransition|Revised [Cc]luster [Ss]tatus):/
const real =
  /^(?:(?:Current cluster status|Cluster (?:name|Summary)|Stack|Last updated|Current DC|Quorate|Expected votes|Loaded|ticket|version):|(?:Quorum|Votequorum|Qdevice) information|Printing (?:ring|link) status|Local node ID|dlm lockspaces|quorum (?:OK|No)|\d+: cs:|\S+ (?:node-id:\d+ )?role:)/

/** Drops the simulated part of each output, which ends where another output or a command begins. */
export function withoutSimulated<One extends { readonly text: string; readonly prompted: boolean }>(
  statements: readonly One[],
): One[] {
  let isSimulated = false
  return statements.filter(({ text, prompted }) => {
    isSimulated = simulated.test(text) || (isSimulated && !prompted && !real.test(text))
    return !isSimulated
  })
}

const action = /^(Start|Stop|Move|Migrate|Recover|Restart|Promote|Demote) (\S+?)(?::\d+)? \((.*)/
const fencing = /^Fence \(\w+\) (\S+)(?: '(.*)')?/

/** Returns the lines of the section "Transition Summary". */
function planIn(lines: readonly Line[]): Line[] {
  let isInPlan = false
  return lines.filter(({ text }) => {
    isInPlan = text === 'Transition Summary:' || (isInPlan && !text.endsWith(':'))
    return isInPlan
  })
}

interface Action {
  readonly at: Line
  readonly verb: string
  readonly resource: string
  readonly reason: string | undefined
  readonly isBlocked: boolean
}

function actionsIn(plan: readonly Line[]): Action[] {
  return plan.flatMap(at => {
    const [, verb, resource = '', rest = ''] = action.exec(at.text) ?? []
    const reason = /\) due to (.*?)(?: \(blocked\))?$/.exec(rest)?.[1]
    return verb ? { at, verb, resource, reason, isBlocked: /blocked\)?$/.test(rest) } : []
  })
}

/** Reports the fencings that the scheduler plans, the actions that it cannot run, and the others. */
export function planTroubles(lines: readonly Line[]): readonly Trouble[] {
  const plan = planIn(lines)
  const fencings = plan.flatMap(at => {
    const [, node, reason] = fencing.exec(at.text) ?? []
    const meaning = `The scheduler plans to fence ${node}${reason ? `: "${reason}"` : ''}.`
    return node ? trouble('open', at, meaning, "stonith_admin --history '*' --verbose") : []
  })
  const actions = actionsIn(plan).map(one => [`${one.verb} ${one.isBlocked} ${one.reason}`, one] as const)
  const others = [...edgesOf(actions).values()].flatMap(([first, ...same]) => {
    if (!first) return []
    const { at, verb, reason, isBlocked } = first
    const what = `${verb.toLowerCase()} ${some([...new Set([first, ...same].map(one => one.resource))])}`
    const why = reason ? `: "${reason}"` : ''
    return isBlocked
      ? trouble('open', at, `The scheduler cannot ${what}${why}. That action waits for another, or for quorum.`)
      : trouble('note', at, `The scheduler plans to ${what}${why}.`)
  })
  return [...fencings, ...others]
}

/** Says what the plan has for resources that are stopped, if it starts any. */
export function plannedStart(lines: readonly Line[]): string | undefined {
  const starts = actionsIn(planIn(lines)).filter(({ verb }) => verb === 'Start')
  const { resource, reason, isBlocked } = starts.find(one => one.isBlocked) ?? starts[0] ?? {}
  if (!resource) return undefined
  if (isBlocked) return `The start of ${resource} is blocked${reason ? `, due to ${reason}` : ''}.`
  return `The scheduler plans to start ${resource}. If that does not happen, an earlier action has not finished.`
}
