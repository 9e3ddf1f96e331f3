import { troublesIn } from '../../../src/diagnose/status/status.ts'
import type { Cluster, Instance } from './cluster.ts'

/** A statement of a diagnosis, and whether it is true. `own` has the instances of the resource in the group `name`. */
type Statement = readonly [
  pattern: RegExp,
  isTrue: (own: readonly Instance[], node: string, cluster: Cluster) => boolean,
]

const isActive = ({ nodes, attributes }: Instance): boolean => nodes.length > 0 && attributes.role !== 'Stopped'
const isPromoted = ({ attributes }: Instance): boolean => /^(?:Promoted|Master)$/.test(attributes.role ?? '')
const hasFailed = ({ attributes }: Instance): boolean => attributes.failed === 'true'
const isWell = (one: Instance): boolean => isActive(one) && !hasFailed(one)
const isOrphan = ({ attributes }: Instance): boolean => attributes.orphaned === 'true'
const on = (node: string, all: readonly Instance[]): Instance[] => all.filter(({ nodes }) => nodes.includes(node))

const statements: readonly Statement[] = [
  [/^The \S+ of (?<name>\S+) on .*, and it is (?:stopped|not listed as active)/, own => !own.some(isActive)],
  [/^The \S+ of (?<name>\S+) on .*, and it is still shown as failed/, own => own.some(hasFailed)],
  [/^The \S+ of (?<name>\S+) on (?<node>\S+) .* It runs there now/, (own, node) => on(node, own).length > 0],
  [
    /^The \S+ of (?<name>\S+) on (?<node>\S+) .* It is shown as failed on/,
    (own, node) => !on(node, own).some(hasFailed),
  ],
  [/^The \S+ of (?<name>\S+) on (?<node>\S+) .* its instance there \w+ stopped/, (own, node) => !on(node, own)[0]],
  [/^No instance of (?<name>\S+) is promoted/, own => !own.some(one => isPromoted(one) && !hasFailed(one))],
  [/^No instance of (?<name>\S+) runs/, own => !own.every(isWell)],
  [/^An instance of (?<name>\S+) is stopped/, own => own.some(one => !isActive(one) && !isOrphan(one))],
  [/^(?<name>\S+) is no clone, but is shown on/, own => own.some(one => one.nodes.length > 1)],
  [
    /^No instance of (?<name>\S+) is promoted.* and none is shown/,
    (own, _, { attributes }) => !own.some(({ names }) => attributes.has(`master-${names[0]}`)),
  ],
  [
    /^(?<node>\S+) is offline, .* what it does not manage/,
    (_, node, { instances }) => on(node, instances).some(({ attributes }) => attributes.managed === 'false'),
  ],
  [/^Up to \d+ of the configured (?!.*cloned group)/, (_own, _node, { instances }) => !instances.every(isWell)],
  [/^(?<node>\S+) is unclean/, (_, node, { nodes }) => nodes.some(one => one.name === node && one.unclean === 'true')],
]

/** The faults of a cluster, each with the statement that reports it. */
function faultsOf({ nodes, instances }: Cluster): readonly (readonly [isPresent: boolean, report: RegExp])[] {
  const isShown = (one: Instance) =>
    nodes.some(({ name = '', online }) => online === 'true' && one.nodes.includes(name))
  return [
    [nodes.some(one => one.unclean === 'true' && !one.id_as_resource), /unclean/],
    [nodes.some(one => one.health === 'red' && one.unclean !== 'true'), /^The health of \S+ is red/],
    [nodes.some(one => one.standby_onfail === 'true' && one.online === 'true'), /on-fail=standby/],
    [
      instances.some(one => hasFailed(one) && isShown(one) && one.attributes.failure_ignored !== 'true'),
      /fail|timed out|blocked/,
    ],
    [instances.some(one => isOrphan(one) && isActive(one)), /^Active, but no longer configured/],
    [instances.some(one => one.nodes.length > 1 && !isOrphan(one)), /runs twice|failed|blocked/],
  ]
}

/** Returns the false statements and the omissions in the diagnosis of one output of crm_mon. */
export function mistakesInStatus(text: string, cluster: Cluster): string[] {
  const troubles = troublesIn([{ file: 'status', text }])
  const untrue = troubles.filter(({ meaning }) =>
    statements.some(([pattern, isTrue]) => {
      const found = pattern.exec(meaning)
      const own = cluster.instances.filter(({ names }) => names.includes(found?.groups?.name ?? ''))
      return found && !isTrue(own, found.groups?.node ?? '', cluster)
    }),
  )
  const omitted = faultsOf(cluster).filter(
    ([isPresent, report]) => isPresent && !troubles.some(one => one.severity !== 'note' && report.test(one.meaning)),
  )
  const stopped = cluster.instances.find(
    one => one.names.length === 1 && !isActive(one) && !isOrphan(one) && !one.attributes.target_role,
  )
  if (stopped && troubles.length === 0) return [`missing: ${stopped.names[0]} is stopped`]
  return [...untrue.map(({ meaning }) => `false: ${meaning}`), ...omitted.map(([, report]) => `missing: ${report}`)]
}
