import type { NodeId } from '../../core/machine.ts'
import type { NodeConf, QuorumConf } from '../../formats/corosync-conf.ts'

/** The models of one configuration, as source text in the spec language. */
interface ConfModels {
  readonly text: string
  /** Their names. The first checks the options alone, and the second checks histories. */
  readonly models: readonly string[]
  /** The configured node ids in ascending order. Node `i` of the models has the id `ids[i - 1]`. */
  readonly ids: readonly NodeId[]
}

/** The faults and behaviours that a model includes. */
export interface Bounds {
  /** The maximum number of partitions and crashes together. Boots and heals are not counted. */
  readonly faults: number
  /** The maximum number of rings that are interrupted before their members have exchanged nodeinfo. */
  readonly abandoned?: number
  /** Which behaviour to model where corosync 3.1 differs from votequorum(5). The default is that of corosync 3.1. */
  readonly promises?: 'manual' | 'corosync31'
  /** How many of the faults may be an operator's commands: setting expected votes, or cancelling wait_for_all. */
  readonly commands?: number
  /** Whether a member may send its nodeinfo after receiving that of others, as in corosync. Otherwise all send first. */
  readonly late?: boolean
  /** Whether a node announces a clean shutdown under allow_downscale. Otherwise its peers see a crash. */
  readonly leaving?: boolean
}

/** The part of a configuration that votequorum reads. */
export interface Voters {
  readonly nodes: readonly Pick<NodeConf, 'id' | 'votes'>[]
  readonly quorum: QuorumConf
}

/** Without symmetry, larger clusters receive nodeinfo in id order only, because each new ring has n! delivery orders. */
export const maxNodesAnyOrder = 5

/**
 * Without the orbit search, late senders are explored only up to this many nodes, the arbiter included. At exactly this size, a search
 * with abandoned rings also needs some interchangeable nodes.
 */
export const maxNodesLate = 3

/**
 * Generates the models of a configuration: nodes boot in any order, and up to `faults` partitions and crashes happen at any moment.
 * Nodes are numbered by rank, since only the order of ids matters. A tie-breaker node that is not in the nodelist can never be a
 * member, and is omitted.
 */
export function confModels(conf: Voters, bounds: Bounds): ConfModels {
  const { faults, abandoned = 0, commands = 0, late = true, leaving = true, promises = 'corosync31' } = bounds
  const nodes = [...conf.nodes].sort((a, b) => a.id - b.id)
  const ids = nodes.map(node => node.id)
  const votes = nodes.map((node, i) => `${i + 1}: ${node.votes}`)
  const settings = [
    `votes: { ${votes.join(', ')} }`,
    // These models have an abstract membership, without the machine `Sync` that the deployed value waits for.
    `speaking: ${late ? 'InTurn' : 'AtOnce'}`,
    ...(promises === 'corosync31' ? ['promises: Corosync31'] : []),
    ...settingsOf(conf.quorum, ids),
  ]
  const { uses, bases, groups, views, maxCrashes, at, operators } = conf.quorum.device
    ? withDevice(conf.quorum, ids.length, settings, { faults, commands })
    : withoutDevice(ids.length, settings)
  const leaves = leaving && conf.quorum.allowDownscale && faults > 0
  const operatorLines = [
    ...operators,
    // Without these lines, a node that leaves looks like a crash to its peers.
    ...(leaves ? [`operator ShutDown at ${at} <= ${faults}`, 'gone after Leave'] : []),
    ...(commands > 0 ? operatorCommands(ids.length, at, commands) : []),
  ]
  const all = [
    { name: 'CheckedOptions', base: bases.options, world: [`crashes <= ${Math.min(faults, maxCrashes)}`] },
    {
      name: 'Checked',
      base: bases.conf,
      // The device's client identifies a new ring by its members, which is ambiguous if rings are abandoned.
      world: [
        `abandoned <= ${conf.quorum.device ? 0 : abandoned}`,
        'partitions',
        'crashes',
        ...operatorLines,
        `faults <= ${faults}`,
      ],
    },
  ]
  const models = all.map(
    ({ name, base, world }) => `model ${name} of ${base} {
  ${groups.join('\n  ')}
  world {
    ${[`views ${views}, any order${late ? ', turns Speak' : ''}`, ...world].join('\n    ')}
  }
}
`,
  )
  const used = [
    ...(leaves ? ['use totem/types: Leave', 'use votequorum/messages: ShutDown'] : []),
    ...(commands > 0 ? ['use votequorum/messages: SetExpectedVotes, CancelWaitForAll'] : []),
  ]
  return {
    text: `${[...used, ...uses].join('\n')}\n\n${models.join('\n')}`,
    models: all.map(one => one.name),
    ids,
  }
}

/** The fragments of model text that depend on whether there is a quorum device. */
interface ModelFragments {
  readonly uses: readonly string[]
  readonly bases: { readonly options: string; readonly conf: string }
  readonly groups: readonly string[]
  readonly views: string
  /** The maximum number of crashes in the options model. */
  readonly maxCrashes: number
  /** The nodes at which an operator may give commands. */
  readonly at: string
  readonly operators: readonly string[]
}

function withoutDevice(nodes: number, settings: readonly string[]): ModelFragments {
  return {
    uses: [
      'use totem/types: Regular, Multicast, Deliver',
      'use totem/sync: Speak',
      'use votequorum/models/conf: Conf, Options, Voting',
    ],
    bases: { options: 'Options', conf: 'Conf' },
    groups: [`nodes ${nodes} of Voting {\n    ${settings.join(',\n    ')}\n  }`],
    views: 'Regular, Multicast, Deliver',
    maxCrashes: 1,
    at: 'any node',
    operators: [],
  }
}

/** The arbiter is an extra node, numbered last. */
function withDevice(
  quorum: QuorumConf,
  nodes: number,
  settings: readonly string[],
  { faults, commands = 0 }: Bounds,
): ModelFragments {
  const own = [...settings, 'steadyDevice: true'].map(one => `      ${one}`).join(',\n')
  // An operator's command may cancel wait_for_all.
  const waiting = quorum.waitForAll && commands === 0
  const client = `arbiter: ${nodes + 1}, everywhere: ${quorum.device?.algorithm === 'test'}, all: ${waiting ? nodes : 0}`
  const conf = waiting ? 'DeviceWaitingConf' : 'DeviceConf'
  const stack = `DeviceClient { ${client} },\n    Votequorum {\n${own}\n    }`
  return {
    uses: [
      'use totem/sync: Speak',
      'use votequorum/messages: Device',
      `use votequorum/models/conf-device: ${conf}, DeviceOptions, VotingWithDevice, Arbiters, Met, Say, Hear, LoseArbiter`,
    ],
    bases: { options: 'DeviceOptions', conf },
    groups: [`nodes members: ${nodes} of VotingWithDevice {\n    ${stack}\n  }`, 'nodes arbiter: 1 of Arbiters'],
    views: 'Met, Say, Hear',
    maxCrashes: 2,
    at: 'members',
    operators: [`operator LoseArbiter at members <= ${faults}`],
  }
}

function operatorCommands(nodes: number, at: string, limit: number): readonly string[] {
  return [
    `operator SetExpectedVotes(expected in [1 .. ${nodes}]) at ${at} <= ${limit}`,
    `operator CancelWaitForAll at ${at} <= ${limit}`,
  ]
}

function settingsOf(quorum: QuorumConf, ids: readonly NodeId[]): string[] {
  const settings: string[] = []
  if (quorum.expectedVotes !== undefined) settings.push(`expectedVotes: Some(${quorum.expectedVotes})`)
  if (quorum.twoNode) settings.push('twoNode: true')
  if (quorum.waitForAll !== undefined) settings.push(`waitForAll: Some(${quorum.waitForAll})`)
  if (quorum.autoTieBreaker) settings.push(`tieBreaker: ${tieBreaker(quorum.autoTieBreakerNode, ids)}`)
  if (quorum.lastManStanding) settings.push('lastManStanding: true', `window: ${quorum.lastManStandingWindow}ms`)
  if (quorum.allowDownscale) settings.push('allowDownscale: true')
  if (quorum.expectedVotesTracking) settings.push('expectedVotesTracking: true')
  if (quorum.device) {
    const { votes, timeout, syncTimeout } = quorum.device
    const given = votes === undefined ? 'None' : `Some(${votes})`
    settings.push(`device: Some(Device(votes: ${given}, timeout: ${timeout}ms, syncTimeout: ${syncTimeout}ms))`)
  }
  return settings
}

function tieBreaker(chosen: QuorumConf['autoTieBreakerNode'], ids: readonly NodeId[]): string {
  if (chosen === 'lowest') return 'Lowest'
  if (chosen === 'highest') return 'Highest'
  const ranks = chosen.map(id => ids.indexOf(id) + 1).filter(rank => rank > 0)
  return `Listed([${ranks.join(', ')}])`
}
