import { wrapped } from './check-text.ts'

/** A line of the spec that behaves in a counterexample as it does in no run without options. */
export interface CauseLine {
  readonly file: string
  readonly line: number
  /** A condition with its value, or a function that became true. */
  readonly text: string
}

/** A counterexample: a split brain, or a partition whose members disagree. */
export interface QuorumCounterexample {
  readonly property: string
  /** A description of the faults that it needs. */
  readonly needs: string
  /** In source order. */
  readonly lines: readonly CauseLine[]
  readonly schedule: readonly {
    readonly text: string
    readonly views: readonly string[]
    /** The status that each node would report. */
    readonly nodes: readonly string[]
  }[]
}

/** The counterexamples for one cluster size and one choice of options. */
export interface ConfigurationCounterexamples {
  readonly nodes: number
  readonly options: readonly string[]
  readonly surprises: readonly QuorumCounterexample[]
  /** The reason why the search is incomplete. */
  readonly stopped?: string
}

/** A group of counterexamples that are caused by the same lines of the spec. */
export interface Cause {
  readonly property: string
  readonly lines: readonly CauseLine[]
  /** Whether votequorum(5) documents this risk. */
  readonly warned: boolean
  /** The cluster size and options of the shortest counterexample. */
  readonly nodes: number
  readonly options: readonly string[]
  readonly shortest: QuorumCounterexample
  /** All choices of options and all cluster sizes in which the cause occurs. */
  readonly choices: readonly (readonly string[])[]
  readonly sizes: readonly number[]
}

interface MutableCause extends Cause {
  readonly choices: (readonly string[])[]
  readonly sizes: number[]
}

/**
 * Groups counterexamples by cause. Undocumented causes come first, and then shorter ones. A counterexample joins the cause of a
 * shorter one if it violates the same property and has all of that one's lines, and either includes its options or has no further
 * lines.
 */
export function causesOf(rows: readonly ConfigurationCounterexamples[]): readonly Cause[] {
  const all = rows.flatMap(({ nodes, options, surprises }) => surprises.map(one => ({ nodes, options, one })))
  all.sort(
    (a, b) =>
      a.one.schedule.length - b.one.schedule.length ||
      a.options.length - b.options.length ||
      a.nodes - b.nodes ||
      a.one.lines.length - b.one.lines.length,
  )
  const causes: MutableCause[] = []
  for (const { nodes, options, one } of all) {
    const names = new Set(one.lines.map(nameOf))
    const same = causes.find(
      ({ property, lines, options: causeOptions }) =>
        property === one.property &&
        lines.every(line => names.has(nameOf(line))) &&
        (causeOptions.every(option => options.includes(option)) || lines.length === names.size),
    )
    if (!same) {
      const warned = isWarned(one.property, options)
      const { property, lines } = one
      causes.push({ property, lines, warned, nodes, options, shortest: one, choices: [options], sizes: [nodes] })
      continue
    }
    if (!same.choices.some(other => other.join() === options.join())) same.choices.push(options)
    if (!same.sizes.includes(nodes)) same.sizes.push(nodes)
  }
  for (const { sizes } of causes) sizes.sort((a, b) => a - b)
  return causes.sort((a, b) => Number(a.warned) - Number(b.warned))
}

function nameOf({ file, line, text }: CauseLine): string {
  return `${file}:${line} ${text}`
}

/** votequorum(5) says that a fence race decides which node survives with two_node, and that allow_downscale is unsupported. */
function isWarned(property: string, options: readonly string[]): boolean {
  return (property === 'oneQuorate' && options.includes('two_node')) || options.includes('allow_downscale')
}

const propertyTitles: Readonly<Record<string, string>> = {
  oneQuorate: 'split brain',
  agreed: 'members of one partition disagree',
}

/** For each cause, prints its lines, the configurations in which it occurs, and a shortest counterexample. */
export function causesText(rows: readonly ConfigurationCounterexamples[]): string {
  const causes = causesOf(rows)
  const stopped = rows.filter(one => one.stopped !== undefined)
  const left = stopped.flatMap(({ nodes, options, stopped: why }) =>
    wrapped(`incomplete search: ${nodes} nodes with ${listed(options)}: ${why}`, 2),
  )
  if (causes.length === 0) return ['No counterexample.', ...left].map(line => `${line}\n`).join('')
  const groups = causes.flatMap((cause, i) => ['', ...causeLines(cause, i + 1)])
  return [...groups.slice(1), ...(left.length > 0 ? ['', ...left] : [])].map(line => `${line}\n`).join('')
}

function causeLines(
  { property, lines, warned, nodes, options, shortest, choices, sizes }: Cause,
  number: number,
): string[] {
  const { schedule, needs } = shortest
  const what = `${number}. ${propertyTitles[property] ?? property} (${property}): ${nodes} nodes with ${listed(options)}`
  const others = choices.length - 1
  return [
    ...wrapped(`${what}, ${schedule.length} steps, ${needs}${warned ? '; votequorum(5) warns of it' : ''}`, 3),
    ...lines.flatMap(line => wrapped(`   ${line.file}:${line.line} ${line.text}`, 7)),
    ...wrapped(
      `   with ${sizes.join(', ')} nodes${others === 0 ? '' : `, and with ${others} other ${others === 1 ? 'choice' : 'choices'} of options, such as ${listed(choices[1] ?? [])}`}`,
      5,
    ),
    ...schedule.flatMap(({ text, views }, i) => [
      ...wrapped(`${String(i + 1).padStart(5)}. ${text}`, 7),
      ...(views.length > 0 ? wrapped(`         ${views.join('; ')}`, 11) : []),
    ]),
    ...(schedule.at(-1)?.nodes ?? []).flatMap(node => wrapped(`       ${node}`, 11)),
  ]
}

function listed(options: readonly string[]): string {
  return options.join(', ') || 'no option'
}
