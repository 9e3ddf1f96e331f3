import { earlyOf } from './early.ts'
import {
  type Action,
  action,
  actionOf,
  exposed,
  type Features,
  type ModelInstance,
  running,
  spendBudget,
  withResult,
} from './instance.ts'
import { killActions } from './kills.ts'
import { steppedVariables } from './links.ts'

/** The actions for timers, operator commands and crashes in the middle of a step. */
export function inputActions(
  instance: ModelInstance,
  features: Features,
  operators: readonly string[],
): (string | Action)[] {
  const { world } = instance.model
  const all = steppedVariables(features)
  const stepped = features.links ? 'Stepped(n, r, inbox)' : 'Stepped(n, r)'
  const found: (string | Action)[] = []
  const timers = instance.nodes.some(node => node.stack.machines.some(one => one.timers.length > 0))
  if (timers) {
    const each = {
      params: 'n, machine, timer',
      over: '\\E n \\in Nodes : \\E machine \\in DOMAIN node[n] : \\E timer \\in node[n][machine].armed :',
    }
    const bounds = `n \\in ${running(features)} /\\ ${withResult('Firing(n, machine, timer)', features)}`
    const early = earlyOf(instance, features)
    const when = early ? [`~${early.holds}`] : []
    found.push(
      actionOf(
        early ? 'A timer fires when nothing can be delivered.' : 'A timer fires.',
        'Fire',
        each,
        bounds,
        [...when, '~r.idle', stepped],
        all,
        features,
      ),
    )
    if (early?.isPossible)
      found.push(
        actionOf(
          'A timer fires early.',
          'FireEarly',
          each,
          bounds,
          [early.holds, '~r.idle', ...early.hasBudget, `Spend(${early.budget})`, stepped],
          [...all, 'left'],
          features,
        ),
      )
  }
  for (const [i, clause] of world.operators.entries()) {
    const spent = spendBudget(`operator${i + 1}`, features)
    const name = `Operator${i + 1}`
    const each = { params: 'n, choice', over: `\\E choice \\in ${operators[i]} : \\E n \\in choice.at :` }
    const bounds = `n \\in ${running(features)} /\\ ${withResult('Asking(n, choice.signal)', features)}`
    if (clause.most > 0)
      found.push(
        actionOf(
          `The operator's ${clause.signal.name}.`,
          name,
          each,
          bounds,
          [...spent.lines, '~r.idle', stepped],
          [...all, ...spent.primed],
          features,
        ),
      )
  }
  if (world.kills) found.push(...killActions(instance, features, timers, operators))
  else if (world.faults.crashes > 0 && !features.views)
    found.push(...crashWithinStep(instance, features, timers, operators))
  return found
}

/** A crash in the middle of a step: the step's persistent state survives, and its messages are lost. */
function crashWithinStep(
  instance: ModelInstance,
  features: Features,
  timers: boolean,
  operators: readonly string[],
): (string | Action)[] {
  const durable = instance.nodes.some(node => node.stack.machines.some(one => one.state.some(field => field.durable)))
  if (!durable) return []
  const { world } = instance.model
  const spent = spendBudget('crashes', features)
  const early = earlyOf(instance, features)
  const orEarly = early?.isPossible ? ` \\/ (${[...early.hasBudget, `left[${early.budget}] > 0`].join(' /\\ ')})` : ''
  const mayFire = early ? `(~${early.holds}${orEarly}) /\\ ` : ''
  const torn = (step: string) => `${withResult(step, features)} Torn(n, r)`
  const disjuncts = [
    ...(features.links
      ? [`\\/ \\E letter \\in Choices(inbox[n]) : Reaches(letter.from, n) /\\ ${torn('Receiving(n, letter)')}`]
      : []),
    ...(timers
      ? [
          `\\/ \\E machine \\in DOMAIN node[n] : \\E timer \\in node[n][machine].armed : ${mayFire}${torn('Firing(n, machine, timer)')}`,
        ]
      : []),
    ...world.operators.flatMap((one, i) => {
      if (one.most === 0) return []
      const left = features.budgets.has(`operator${i + 1}`) ? `left.operator${i + 1} > 0 /\\ ` : ''
      return [`\\/ ${left}\\E choice \\in ${operators[i]} : n \\in choice.at /\\ ${torn('Asking(n, choice.signal)')}`]
    }),
  ]
  const primed = ['up', ...steppedVariables(features)]
  return [
    `\\* Where it makes a difference: otherwise it is the same as a crash before the step.
Torn(n, r) == Kept(n, r.state) # Kept(n, node[n]) /\\ Down(n, r.state)`,
    action(
      'A node crashes in the middle of a step: its stored state survives, its unsent messages are lost.',
      'CrashWithin',
      `\\E n \\in ${running(features)} :`,
      [...exposed(instance, 'crashes'), ...spent.lines, disjuncts.join('\n       ')],
      [...primed, ...spent.primed],
      features,
    ),
  ]
}
