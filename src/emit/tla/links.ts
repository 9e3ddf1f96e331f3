import { limitsEarlyTimers, type TWorld } from '../../lang/typed.ts'
import { type Action, action, actionOf, type Features, running, spendBudget, withResult } from './instance.ts'

/** The operators and actions of point-to-point links. `inbox[n]` holds the messages in flight to node `n`. */
export function linkOperators(world: TWorld, features: Features, losesWithin: boolean): (string | Action)[] {
  const { links } = features
  if (!links) return []
  const busyOperator = limitsEarlyTimers(world) ? [busy(features)] : []
  const unlimitedDuplication = world.duplicating === Number.POSITIVE_INFINITY
  const actions = [...deliveries(features, unlimitedDuplication), ...losses(features, world.lossy, losesWithin)]
  return [
    inboxOperators[links === 'fifo' ? 'stream' : links],
    sendOperators,
    ...(features.defers ? [deferred(features)] : []),
    ...busyOperator,
    stepped(features),
    ...actions,
  ]
}

const inboxOperators = {
  soup: `\\* A set of messages to each node: duplicates collapse.
NoMail == {}
Add(box, letter) == box \\cup {letter}
TakeOut(box, letter) == box \\ {letter}
Choices(box) == box`,
  datagram: `\\* A bag of messages to each node: how many there are of each.
NoMail == <<>>
Add(box, letter) ==
  IF letter \\in DOMAIN box THEN [box EXCEPT ![letter] = @ + 1] ELSE (letter :> 1) @@ box
TakeOut(box, letter) ==
  IF box[letter] > 1 THEN [box EXCEPT ![letter] = @ - 1]
  ELSE [other \\in DOMAIN box \\ {letter} |-> box[other]]
Choices(box) == DOMAIN box`,
  stream: `\\* A queue of messages from each node to each node.
NoMail == [sender \\in Nodes |-> <<>>]
Add(box, letter) == [box EXCEPT ![letter.from] = Append(@, letter.message)]
TakeOut(box, letter) == [box EXCEPT ![letter.from] = Tail(@)]
Choices(box) ==
  {[from |-> sender, message |-> Head(box[sender])] : sender \\in {s \\in Nodes : box[s] # <<>>}}`,
} as const

const sendOperators = `\\* Sent messages are in flight, unless the receiver is unreachable or down.
RECURSIVE Posted(_, _, _, _)
Posted(boxes, isUp, n, sent) ==
  IF sent = <<>> THEN boxes
  ELSE LET one == Head(sent)
           arrives(to) == to \\in one.to /\\ to \\in isUp /\\ Reaches(n, to)
           letter == [from |-> n, message |-> one.message]
       IN Posted([to \\in Nodes |-> IF arrives(to) THEN Add(boxes[to], letter) ELSE boxes[to]],
                 isUp, n, Tail(sent))

Receiving(n, letter) ==
  LET takers == TakesMessage(n, letter.message.kind)
      input == [is |-> "message", body |-> letter.message, from |-> letter.from]
  IN IF takers = <<>> THEN Assert(FALSE, <<"no machine of the stack handles this input", letter>>)
     ELSE Stepping(n, node[n], Waiting(takers, input))`

function deferred({ chooses }: Features): string {
  return `\\* The message stays in flight, because the \`await\` of its handler is false.
IsDeferred(n, letter) ==
  LET takers == TakesMessage(n, letter.message.kind)
      input == [is |-> "message", body |-> letter.message, from |-> letter.from]
  IN /\\ Up(n) /\\ takers # <<>>
     /\\ "deferred" \\in DOMAIN PartOf(n, Head(takers), node[n][Head(takers)], input${chooses ? ', <<>>' : ''})`
}

function deliverable({ defers }: Features): string {
  return `Reaches(letter.from, n)${defers ? ' /\\ ~IsDeferred(n, letter)' : ''}`
}

function busy(features: Features): string {
  return `\\* Something could be delivered right now.
Busy == \\E n \\in Nodes${features.pauses ? ' \\ paused' : ''} : \\E letter \\in Choices(inbox[n]) : ${deliverable(features)}`
}

/** Each message that a node can receive next. */
export const letters = { params: 'n, letter', over: '\\E n \\in Nodes : \\E letter \\in Choices(inbox[n]) :' }

/** Defines `Stepped`, which applies the result of a node's step to the variables. */
function stepped(features: Features): string {
  return [
    '\\* A node has taken a step; `boxes` holds the messages in flight, less the one it received.',
    'Stepped(n, r, boxes) ==',
    "  /\\ node' = [node EXCEPT ![n] = r.state]",
    `  /\\ inbox' = Posted(boxes, ${features.kills ? 'Nodes' : 'Alive'}, n, r.sent)`,
    ...(features.monitors ? ['  /\\ Listen(Said(n, r.said))'] : []),
  ].join('\n')
}

/** The variables that a node's step primes. */
export function steppedVariables(features: Features): string[] {
  return ['node', ...(features.links ? ['inbox'] : []), ...(features.monitors ? ['monitor', 'failed'] : [])]
}

function deliveries(features: Features, unlimitedDuplication: boolean): Action[] {
  const isRunning = features.kills || features.pauses ? `n \\in ${running(features)} /\\ ` : ''
  const bounds = `${isRunning}${deliverable(features)} /\\ ${withResult('Receiving(n, letter)', features)}`
  const primed = steppedVariables(features)
  const keep = spendBudget('duplicating', features)
  const rest = unlimitedDuplication ? 'inbox' : '[inbox EXCEPT ![n] = TakeOut(@, letter)]'
  return [
    actionOf(
      unlimitedDuplication ? 'A message is delivered and stays in flight.' : 'A message arrives.',
      'Deliver',
      letters,
      bounds,
      [...(unlimitedDuplication ? ['~r.idle'] : []), `Stepped(n, r, ${rest})`],
      primed,
      features,
    ),
    ...(keep.lines.length > 0
      ? [
          actionOf(
            'A message is delivered and duplicated.',
            'DeliverAndKeep',
            letters,
            bounds,
            ['~r.idle', ...keep.lines, 'Stepped(n, r, inbox)'],
            [...primed, ...keep.primed],
            features,
          ),
        ]
      : []),
  ]
}

function losses(features: Features, lossy: number, losesWithin: boolean): Action[] {
  if (lossy === 0) return []
  const { lines, primed } = spendBudget('lossy', features)
  const [over, rest] = losesWithin
    ? [
        '\\E n, s_ \\in Nodes : \\E i_ \\in DOMAIN inbox[n][s_] :',
        '![n][s_] = SubSeq(@, 1, i_ - 1) \\o SubSeq(@, i_ + 1, Len(@))',
      ]
    : [letters.over, '![n] = TakeOut(@, letter)']
  return [
    action(
      'A message is lost.',
      'Lose',
      over,
      [...lines, `inbox' = [inbox EXCEPT ${rest}]`, ...noSignals(features)],
      ['inbox', ...primed, ...(features.monitors ? ['failed'] : [])],
      features,
    ),
  ]
}

/** The conjunct for an action in which monitors receive no signal, so that no assertion fails. */
export function noSignals(features: Features): string[] {
  return features.monitors ? ["failed' = {}"] : []
}
