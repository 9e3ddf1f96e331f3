import { type Action, action, actionOf, type Features, spendBudget } from './instance.ts'
import { noSignals, steppedVariables } from './links.ts'

/** Defines `Together`, `Reaches` and `Healed`, which describe the connectivity of the network. */
export function reachOperators(features: Features): string {
  const { parts, cuts } = features
  const reaches = [...(parts ? ['Together(a, b)'] : []), ...(cuts ? ['<<a, b>> \\notin cuts'] : [])]
  const healed = [...(parts ? ['parts = {Nodes}'] : []), ...(cuts ? ['cuts = {}'] : [])]
  return [
    ...(parts
      ? ['\\* Network partitions.', 'Together(a, b) == \\E p \\in parts : a \\in p /\\ b \\in p']
      : ['Together(a, b) == TRUE']),
    `Reaches(a, b) == ${reaches.join(' /\\ ') || 'TRUE'}`,
    `Healed == ${healed.join(' /\\ ') || 'TRUE'}`,
  ].join('\n')
}

/** The actions that partition the network, cut links, and undo both. */
export function networkFaults(features: Features): (string | Action)[] {
  const found: (string | Action)[] = []
  const add = (doc: string, name: string, bounds: string, lines: readonly string[], primed: readonly string[]) =>
    void found.push(action(doc, name, bounds, lines, primed, features))
  if (features.parts) {
    const spent = spendBudget('partitions', features)
    const all = steppedVariables(features)
    const connect = (to: string) =>
      features.views ? [`Reconnected(${to})`] : [`parts' = ${to}`, ...noSignals(features)]
    const primed = ['parts', ...(features.views ? all : features.monitors ? ['failed'] : [])]
    found.push(splits(features))
    add(
      'The network, or one partition, splits in two.',
      'Split',
      '\\E to \\in Splits :',
      [...spent.lines, ...connect('to')],
      [...primed, ...spent.primed],
    )
    add('All partitions heal; cut links stay cut.', 'Heal', '', ['parts # {Nodes}', ...connect('{Nodes}')], primed)
  }
  if (features.cuts) {
    const spent = spendBudget('cuts', features)
    const link = '\\E a \\in Nodes : \\E b \\in Nodes \\ {a} :'
    const failed = features.monitors ? ['failed'] : []
    const quiet = noSignals(features)
    add(
      'One link is cut in one direction.',
      'Cut',
      link,
      ['<<a, b>> \\notin cuts', ...spent.lines, "cuts' = cuts \\cup {<<a, b>>}", ...quiet],
      ['cuts', ...spent.primed, ...failed],
    )
    const mend = actionOf(
      'A cut link is restored.',
      'Mend',
      { params: 'a, b', over: link },
      '',
      ['<<a, b>> \\in cuts', "cuts' = cuts \\ {<<a, b>>}", ...quiet],
      ['cuts', ...failed],
      features,
    )
    found.push(mend)
  }
  return found
}

function splits(features: Features): string {
  return [
    'Halves(S) == {{A, S \\ A} : A \\in SUBSET S \\ {{}, S}}',
    'Splits == (Halves(Nodes) \\cup UNION {{(parts \\ {p}) \\cup two : two \\in Halves(p)} : p \\in parts}) \\ {parts}',
    ...(features.views
      ? [
          '',
          '\\* Every component that has changed installs its view.',
          'Components(of) == {p \\cap Alive : p \\in of} \\ {{}}',
          'Reconnected(to) ==',
          "  /\\ parts' = to",
          '  /\\ Settled(InstalledAll(Quiet, Components(to) \\ Components(parts)))',
        ]
      : []),
  ].join('\n')
}
