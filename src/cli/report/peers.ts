import { existsSync, readFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { looksLikeBooth, readBoothConf } from '../../formats/booth/booth-conf.ts'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { localNodeOf } from '../shared/daemon.ts'
import { installedConfigs, type ReportOptions } from './options.ts'

export interface Peer {
  readonly name: string
  /** It is tried if ssh cannot connect to the name. */
  readonly address: string
  /** It is a node or a satellite. Unlike a ticket member, it cannot share its machine with another. */
  readonly isNode?: boolean
}

/** The name of this machine, and the others to collect: those of `--node`, or else all nodes, satellites and booth members. */
export function peersOf(
  { config, node, local }: ReportOptions,
  problems: string[],
): { readonly self: string; readonly own?: Peer | undefined; readonly peers: readonly Peer[] } {
  const listed = (config ?? installedConfigs.filter(one => existsSync(one))).flatMap(listedIn)
  const known = listed.filter(one => typeof one !== 'string')
  const own = known.find(isLocal)
  const self = own && own.name !== own.address ? own.name : hostname()
  if (local || node)
    return {
      self,
      peers: [...new Set(node)].map(name => known.find(one => one.name === name) ?? { name, address: name }),
    }
  const unread = listed.length === 0 ? ['no configuration was found'] : listed.filter(one => typeof one === 'string')
  problems.push(...unread.map(why => `${why}, so name the other nodes with --node`))
  return {
    self,
    own,
    peers: known.filter((one, i) => !isLocal(one) && known.findIndex(other => other.address === one.address) === i),
  }
}

/** The nodes of another machine's corosync.conf. */
export function nodesIn(file: string): readonly Peer[] {
  return existsSync(file) ? listedIn(file).filter(one => typeof one !== 'string') : []
}

/** The machines of a configuration, or why they are unknown. */
function listedIn(file: string): readonly (Peer | string)[] {
  try {
    const text = readFileSync(file, 'utf8')
    const ring = looksLikeBooth(text) ? undefined : readCorosyncConf(text, file, 'Muster').conf
    const all: readonly { readonly name?: string; readonly address: string }[] | undefined = ring
      ? [...ring.nodes, ...(ring.satellites?.nodes ?? [])]
      : readBoothConf(text, file).conf?.members
    return (
      all?.map(({ address, name = address }) => ({ name, address, ...(ring && { isNode: true }) })) ?? [
        `${file} has errors`,
      ]
    )
  } catch {
    return [`${file} cannot be read`]
  }
}

function isLocal({ name, address }: Peer): boolean {
  return localNodeOf([[1, address]]) !== undefined || [hostname(), hostname().split('.')[0]].includes(name)
}
