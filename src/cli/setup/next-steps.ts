import { isPair } from '../../advise/cluster/quorum.ts'
import { nameOf } from '../../advise/setup/nodelist-edits.ts'
import { shellWord } from '../../core/shell.ts'
import type { CorosyncConf, NodeConf } from '../../formats/corosync-conf.ts'

/** A step of the operator: a sentence, and the commands to type on this machine. */
export interface Step {
  readonly text: string
  readonly commands: readonly string[]
}

/** Where the files are. */
export interface Origin {
  readonly root: string
  /** The node that already has them in place: this machine, if it is one and `root` is `/`. */
  readonly local: number | undefined
  /** The paths, from `root`, of all files that a node needs, and of those that have changed. */
  readonly files: readonly string[]
  readonly edited: readonly string[]
}

const start = 'systemctl enable --now muster'

export function stepsToStart(conf: CorosyncConf, origin: Origin): Step[] {
  const { nodes } = conf
  const [first, last] = [nodes.find(one => one.id === origin.local) ?? nodes[0], nodes.at(-1)] as [NodeConf, NodeConf]
  const target = nameOf(last === first ? (nodes[0] as NodeConf) : last)
  return [
    ...copyStep(copies(origin, nodes, origin.files)),
    { text: 'Start the nodes', commands: nodes.map(node => on(origin, node, start)) },
    { text: 'See that all are online', commands: [on(origin, first, 'muster resource status')] },
    {
      text: 'Add a fence device, and test it',
      commands: [
        on(origin, first, 'muster agent list fence'),
        on(origin, first, 'muster fence create NAME AGENT PARAMETER=VALUE --wait'),
        ...(nodes.length > 1 ? [on(origin, first, `muster fence reboot ${shellWord(target)}`)] : []),
      ],
    },
  ]
}

const raceAdvice = 'with pcmk_delay_max=5s so that two nodes with equal resources do not fence each other at once'

/** `conf` has the new node. It must be fenceable before it runs resources, and listed everywhere before it starts. */
export function stepsToAdd(conf: CorosyncConf, added: NodeConf, origin: Origin): Step[] {
  const others = conf.nodes.filter(one => one.id !== added.id)
  const name = nameOf(added)
  return [
    { text: `Make sure that a fence device covers ${name}${isPair(conf) ? `, ${raceAdvice}` : ''}`, commands: [] },
    ...copyStep([...copies(origin, others, origin.edited), ...copies(origin, [added], origin.files)]),
    {
      text: `With all other nodes online, reload them; quorum then expects the vote of ${name}`,
      commands: others.map(node => on(origin, node, 'muster reload')),
    },
    { text: `Start ${name}`, commands: [on(origin, added, start)] },
  ]
}

/** `conf` lacks the removed node. It stops first, since a member cannot be removed. */
export function stepsToRemove(conf: CorosyncConf, removed: NodeConf, origin: Origin): Step[] {
  const name = nameOf(removed)
  return [
    {
      text: `With all other nodes online, stop ${name}, which moves its resources away`,
      commands: [on(origin, removed, 'systemctl disable --now muster')],
    },
    ...copyStep(copies(origin, conf.nodes, origin.edited)),
    { text: 'Reload the nodes', commands: conf.nodes.map(node => on(origin, node, 'muster reload')) },
    { text: `Remove ${name} from fence devices and constraints`, commands: [] },
    ...(isPair(conf) ? [{ text: `Delay the fence devices, ${raceAdvice}`, commands: [] }] : []),
  ]
}

/** A node accepts the old key until its peers use the new one. */
export function stepsToChangeKey({ nodes }: CorosyncConf, origin: Origin): Step[] {
  return [
    ...copyStep(copies(origin, nodes, origin.edited)),
    { text: 'With all nodes online, reload them', commands: nodes.map(node => on(origin, node, 'muster reload')) },
  ]
}

/** The other satellites need not know of it. With `isFirst`, the ring nodes do not serve satellites yet. */
export function stepsToAddSatellite(
  { nodes }: CorosyncConf,
  added: NodeConf,
  origin: Origin,
  isFirst: boolean,
): Step[] {
  const name = nameOf(added)
  const announce = isFirst
    ? {
        text: 'Restart the nodes one at a time, since this is their first satellite',
        command: 'systemctl restart muster',
      }
    : { text: 'Reload the nodes', command: 'muster reload' }
  return [
    ...copyStep([...copies(origin, nodes, origin.edited), ...copies(origin, [added], origin.files)]),
    { text: announce.text, commands: nodes.map(node => on(origin, node, announce.command)) },
    { text: `Start ${name}`, commands: [on(origin, added, 'systemctl enable --now muster-satellite')] },
    {
      text: `To run resources there, make sure that a fence device covers ${name}, and add it to the CIB`,
      commands: [onRing(origin, nodes, `muster satellite add ${shellWord(name)} --wait`)],
    },
  ]
}

export function stepsToRemoveSatellite({ nodes }: CorosyncConf, removed: NodeConf, origin: Origin): Step[] {
  const name = nameOf(removed)
  return [
    {
      text: `Stop ${name}, which moves its resources away`,
      commands: [on(origin, removed, 'systemctl disable --now muster-satellite')],
    },
    {
      text: 'Delete it from the CIB, if it is there',
      commands: [onRing(origin, nodes, `muster satellite remove ${shellWord(name)}`)],
    },
    ...copyStep(copies(origin, nodes, origin.edited)),
    { text: 'Reload the nodes', commands: nodes.map(node => on(origin, node, 'muster reload')) },
    { text: `Remove ${name} from fence devices and constraints`, commands: [] },
  ]
}

function onRing(origin: Origin, nodes: readonly NodeConf[], command: string): string {
  return on(origin, (nodes.find(one => one.id === origin.local) ?? nodes[0]) as NodeConf, command)
}

export function stepsText(steps: readonly Step[]): string[] {
  return steps.flatMap(({ text, commands }, i) => [
    `${i + 1}. ${text}${commands.length > 0 ? ':' : '.'}`,
    ...commands.map(one => `     ${one}`),
  ])
}

function copyStep(commands: readonly string[]): Step[] {
  return commands.length === 0 ? [] : [{ text: 'Copy the files to the nodes', commands }]
}

/** tar keeps the key's mode, and creates the folders. With `-o` the files belong to root, whoever wrote them. */
function copies(origin: Origin, nodes: readonly NodeConf[], files: readonly string[]): string[] {
  const pack = ['tar', '-C', origin.root, '-cf', '-', ...files].map(shellWord).join(' ')
  return nodes.flatMap(node => (node.id === origin.local ? [] : [`${pack} | ${on(origin, node, 'tar -C / -xof -')}`]))
}

function on({ local }: Origin, { id, address }: NodeConf, command: string): string {
  return id === local ? command : `ssh ${shellWord(`root@${address}`)} ${command}`
}
