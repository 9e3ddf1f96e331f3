/*
 * Generates the TLA+ actions for the fault `kills`, which models `kill -9`. A node saves a step, hands its signals to the application,
 * and then sends its messages. A kill within a step therefore keeps the durable state, but loses the messages and a suffix of the
 * signals. Before the process dies, the application may give it up to `signalsAfterKill` more signals, whose steps are only saved.
 *
 * In the generated text, the variable `left` holds the remaining budgets, and `rest` is its value part-way through an action. A `letter`
 * is a message in an inbox. `Busy` means that a message can be delivered; a timer that fires then is early. See also `faults.ts`.
 */

import { signalsAfterKill } from '../../lang/typed.ts'
import { earlyOf } from './early.ts'
import {
  type Action,
  action,
  actionOf,
  exposed,
  type Features,
  type ModelInstance,
  running,
  withResult,
} from './instance.ts'
import { letters, noSignals, steppedVariables } from './links.ts'

/**
 * Returns the actions that `kills` adds to those of `crashes`. Each `operator` line of a model declares a signal that the application
 * may give to a node. For each such line, `operators` has the name of the TLA+ set of its possible signals and nodes.
 */
export function killActions(
  instance: ModelInstance,
  features: Features,
  timers: boolean,
  operators: readonly string[],
): (string | Action)[] {
  const endings = Array.from({ length: signalsAfterKill + 1 }, (_, count) =>
    ending(instance, features, operators, count),
  )
  return [budgets, ...endings, killed(features), killWithin(instance, features, timers, operators), ...drop(features)]
}

const budgets = `\\* One action may draw on several budgets. \`rest\` lacks those without a limit.
Allows(rest, what) == what \\in DOMAIN rest => rest[what] > 0
Charged(rest, what) == IF what \\in DOMAIN rest THEN [rest EXCEPT ![what] = @ - 1] ELSE rest`

/** One disjunct for each `operator` line. `then` receives the budgets that remain after the command. */
function byOperator(
  instance: ModelInstance,
  operators: readonly string[],
  rest: string,
  then: (rest: string) => string,
): string[] {
  return instance.model.world.operators.flatMap(({ most }, i) => {
    const budget = `"operator${i + 1}"`
    const choice = `\\E choice \\in ${operators[i]} : n \\in choice.at /\\ ${then(`Charged(${rest}, ${budget})`)}`
    return most > 0 ? [`\\/ Allows(${rest}, ${budget}) /\\ ${choice}`] : []
  })
}

function ending(instance: ModelInstance, features: Features, operators: readonly string[], count: number): string {
  const step = 'Stepping(n, state, Waiting(TakesSignal(n, choice.signal.kind), Signal(choice.signal)))'
  const more = (rest: string) => `${withResult(step, features)} ~r.idle /\\ Ending${count - 1}(n, r.state, ${rest})`
  return [
    `\\* A killed process ends in this state, or after up to ${count} more signals from its application.`,
    `Ending${count}(n, state, rest) ==`,
    `  \\/ node' = [node EXCEPT ![n] = Kept(n, state)]${features.budgets.size > 0 ? " /\\ left' = rest" : ''}`,
    ...(count > 0 ? byOperator(instance, operators, 'rest', more) : []).map(line => `  ${line}`),
  ].join('\n')
}

function killed(features: Features): string {
  const heard = 'Listen(Said(n, SubSeq(r.said, 1, count) \\o <<[kind |-> "crash"]>>))'
  return [
    '\\* The step `r` is saved, and the application has received only some of its signals.',
    'Killed(n, r, rest) ==',
    '  /\\ r.said # <<>>',
    '  /\\ Allows(rest, "crashes")',
    "  /\\ up' = [up EXCEPT ![n] = FALSE]",
    ...(features.monitors ? [`  /\\ \\E count \\in 0 .. Len(r.said) - 1 : ${heard}`] : []),
    `  /\\ Ending${signalsAfterKill}(n, r.state, Charged(rest, "crashes"))`,
  ].join('\n')
}

function killWithin(
  instance: ModelInstance,
  features: Features,
  timers: boolean,
  operators: readonly string[],
): Action {
  const { duplicating, faults } = instance.model.world
  const left = features.budgets.size > 0 ? 'left' : '<<>>'
  const runs = `n \\in ${running(features)}`
  const keepsMail = features.links ? " /\\ inbox' = inbox" : ''
  const up = `${runs}${keepsMail}`
  const kill = (step: string, rest: string) => `${withResult(step, features)} Killed(n, r, ${rest})`
  const charged = (budget: string, step: string) =>
    `Allows(${left}, ${budget}) /\\ ${kill(step, `Charged(${left}, ${budget})`)}`
  const letter = '\\E letter \\in Choices(inbox[n]) : Reaches(letter.from, n)'
  const taken = "inbox' = [inbox EXCEPT ![n] = TakeOut(@, letter)]"
  const timer = '\\E machine \\in DOMAIN node[n] : \\E timer \\in node[n][machine].armed :'
  const firing = 'Firing(n, machine, timer)'
  const early = earlyOf(instance, features)
  const disjuncts = [
    features.links &&
      duplicating !== Number.POSITIVE_INFINITY &&
      `\\/ ${runs} /\\ ${letter} /\\ ${taken} /\\ ${kill('Receiving(n, letter)', left)}`,
    features.links &&
      duplicating > 0 &&
      `\\/ ${up} /\\ ${letter} /\\ ${charged('"duplicating"', 'Receiving(n, letter)')}`,
    timers && `\\/ ${up} /\\ ${timer} ${early ? `~${early.holds} /\\ ` : ''}${kill(firing, left)}`,
    timers &&
      early?.isPossible &&
      `\\/ ${up} /\\ ${timer} ${[early.holds, ...early.hasBudget, charged(early.budget, firing)].join(' /\\ ')}`,
    ...byOperator(instance, operators, left, rest => `${up} /\\ ${kill('Asking(n, choice.signal)', rest)}`),
    faults.restarts > 0 &&
      `\\/ ~Up(n)${keepsMail} /\\ ${charged('"restarts"', features.chooses ? '{Starting(n, node[n])}' : 'Starting(n, node[n])')}`,
  ].filter(disjunct => typeof disjunct === 'string')
  return action(
    'A node is killed in the middle of a step.',
    'KillWithin',
    '\\E n \\in Nodes :',
    [...exposed(instance, 'crashes'), disjuncts.join('\n       ') || 'FALSE'],
    ['up', 'left', ...steppedVariables(features)],
    features,
  )
}

/** Under `kills`, a queue may lose a message at any position. */
function drop(features: Features): Action[] {
  if (!features.links) return []
  const isQueue = features.links === 'fifo'
  const queue = 'inbox[n][letter.from]'
  const everyLetter =
    '\\E n \\in Nodes : \\E letter \\in UNION {{[from |-> s_, message |-> inbox[n][s_][i_]] : i_ \\in DOMAIN inbox[n][s_]} : s_ \\in Nodes} :'
  const removes = isQueue
    ? `\\E i_ \\in DOMAIN ${queue} : ${queue}[i_] = letter.message /\\ inbox' = [inbox EXCEPT ![n][letter.from] = SubSeq(@, 1, i_ - 1) \\o SubSeq(@, i_ + 1, Len(@))]`
    : "letter \\in Choices(inbox[n]) /\\ inbox' = [inbox EXCEPT ![n] = TakeOut(@, letter)]"
  return [
    actionOf(
      'A message is lost because its sender or its receiver is down.',
      'Miss',
      isQueue ? { ...letters, over: everyLetter } : letters,
      '',
      ['~Up(n) \\/ ~Up(letter.from)', removes, ...noSignals(features)],
      ['inbox', 'failed'],
      features,
    ),
  ]
}
