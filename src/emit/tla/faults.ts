/*
 * Generates the TLA+ actions for node faults. They use these operators, which other files generate:
 *
 * - `Kept(n, state)` is the state that survives a crash, and `Starting(n, state)` is the step that starts the node from it.
 *   A step has the new `state`, the messages `sent` and the emitted signals `said`.
 * - `Said(n, signals)` tags signals with their node, and `Listen` passes them to the monitors.
 * - `Posted` adds sent messages to the inboxes.
 * - With `views`, one action runs a whole round of deliveries on a record of node states, queued multicasts and emitted signals
 *   (`heard`). `Quiet` is that record at the start. `Installed` installs a view and delivers all resulting multicasts, and `Settled`
 *   assigns the result to the variables. `Around(n, nodes)` selects the nodes in the partition of `n`.
 */

import { type Action, action, actionOf, exposed, type Features, type ModelInstance, spendBudget } from './instance.ts'
import { noSignals, steppedVariables } from './links.ts'

const crashSignal = 'Said(n, <<[kind |-> "crash"]>>)'

/** The actions for crashes between steps, restarts, reboots and pauses, where the model allows these faults. */
export function nodeFaults(instance: ModelInstance, features: Features): Action[] {
  const { crashes, restarts, reboots } = instance.model.world.faults
  return [
    ...(crashes > 0 ? [crash(exposed(instance, 'crashes'), features)] : []),
    ...(restarts > 0 && features.downs ? [restart(features)] : []),
    ...(reboots > 0 ? [reboot(exposed(instance, 'reboots'), features)] : []),
    ...(features.pauses ? pauses(exposed(instance, 'pauses'), features) : []),
  ]
}

function crash(where: readonly string[], features: Features): Action {
  const spent = spendBudget('crashes', features)
  const round = `[Quiet EXCEPT !.node[n] = Kept(n, node[n]), !.heard = ${crashSignal}]`
  const stops = features.views
    ? ["up' = [up EXCEPT ![n] = FALSE]", installed(round, '(Alive \\ {n})')]
    : ['Down(n, node[n])']
  return action(
    features.kills ? 'A node is killed between two steps.' : 'A node crashes; messages in flight to it are lost.',
    'Crash',
    '\\E n \\in Nodes :',
    ['Up(n)', ...where, ...spent.lines, ...stops, ...endsPause(features)],
    ['up', 'paused', ...spent.primed, ...steppedVariables(features)],
    features,
  )
}

function restart(features: Features): Action {
  const spent = spendBudget('restarts', features)
  return actionOf(
    'A node restarts with its persistent state.',
    'Restart',
    eachNode,
    '',
    [
      ...['~Up(n)', ...spent.lines, "up' = [up EXCEPT ![n] = TRUE]"],
      started('node[n]', '(Alive \\cup {n})', '<<>>', features),
    ],
    ['up', ...spent.primed, ...steppedVariables(features)],
    features,
  )
}

function reboot(where: readonly string[], features: Features): Action {
  const spent = spendBudget('reboots', features)
  return action(
    'A node crashes and restarts at once; messages in flight to it survive.',
    'Reboot',
    '\\E n \\in Nodes :',
    [
      'Up(n)',
      ...where,
      ...spent.lines,
      ...endsPause(features),
      started('Kept(n, node[n])', 'Alive', crashSignal, features),
    ],
    ['paused', ...spent.primed, ...steppedVariables(features)],
    features,
  )
}

const eachNode = { params: 'n', over: '\\E n \\in Nodes :' }

function endsPause({ pauses }: Features): string[] {
  return pauses ? ["paused' = paused \\ {n}"] : []
}

function pauses(where: readonly string[], features: Features): Action[] {
  const spent = spendBudget('pauses', features)
  const quiet = noSignals(features)
  return [
    action(
      'A node is suspended: its messages wait, and its timers do not fire.',
      'Pause',
      '\\E n \\in Alive \\ paused :',
      [...where, ...spent.lines, "paused' = paused \\cup {n}", ...quiet],
      ['paused', 'failed', ...spent.primed],
      features,
    ),
    actionOf(
      'A suspended node continues.',
      'Resume',
      eachNode,
      '',
      ['n \\in paused', ...endsPause(features), ...quiet],
      ['paused', 'failed'],
      features,
    ),
  ]
}

/** Installs a new view in the partition of node `n`, which has just started or crashed. */
function installed(round: string, upNodes: string): string {
  return `Settled(Installed(${round}, Around(n, ${upNodes})))`
}

/** Starts node `n` from the state `before`. Monitors receive `signals` before the signals that the start emits. */
function started(before: string, upNodes: string, signals: string, features: Features): string {
  if (features.views) return installed(`Restarted(n, Starting(n, ${before}), ${signals})`, upNodes)
  return `LET r == Starting(n, ${before}) IN ${linkStart(features, upNodes, signals)}`
}

/** Assigns the result of the start step `r` to the variables, in a model without views. */
function linkStart(features: Features, upNodes: string, signals: string): string {
  return [
    "/\\ node' = [node EXCEPT ![n] = r.state]",
    ...(features.links ? [`/\\ inbox' = Posted(inbox, ${features.kills ? 'Nodes' : upNodes}, n, r.sent)`] : []),
    ...(features.monitors ? [`/\\ Listen(${signals} \\o Said(n, r.said))`] : []),
  ].join('\n         ')
}

/** The auxiliary operators of the crash and restart actions. */
export function faultHelpers({ model }: ModelInstance, features: Features): string[] {
  const { crashes, restarts, reboots } = model.world.faults
  const found: string[] = []
  if (crashes > 0 && !features.views)
    found.push(
      [
        '\\* A node crashes in this state.',
        'Down(n, state) ==',
        "  /\\ up' = [up EXCEPT ![n] = FALSE]",
        "  /\\ node' = [node EXCEPT ![n] = Kept(n, state)]",
        ...(features.links ? [`  /\\ inbox' = ${features.kills ? 'inbox' : '[inbox EXCEPT ![n] = NoMail]'}`] : []),
        ...(features.monitors ? ['  /\\ Listen(Said(n, <<[kind |-> "crash"]>>))'] : []),
      ].join('\n'),
    )
  if (features.views && (restarts > 0 || reboots > 0))
    found.push(
      `Restarted(n, r, said) ==
  [Quiet EXCEPT !.node[n] = r.state, !.heard = said \\o Said(n, r.said)]`,
    )
  return found
}
