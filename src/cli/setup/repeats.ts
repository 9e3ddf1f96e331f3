// Recognises a command of `muster setup` whose result is in the files already, so that a configuration manager can repeat it.

import { loadCorosyncConf } from '../../advise/corosync/file.ts'
import type { NewNode } from '../../advise/setup/new-node.ts'
import { nameOf, nodesIn } from '../../advise/setup/nodelist-edits.ts'
import { exists, filesBelow } from './files.ts'

interface Listed {
  readonly clusterName: string | undefined
  readonly nodes: readonly NewNode[]
  readonly satellites: readonly NewNode[]
}

async function listedBelow(root: string): Promise<Listed | undefined> {
  const { conf: file } = filesBelow(root)
  if (!exists(file)) return undefined
  const { conf, text } = await loadCorosyncConf(file, 'Muster')
  if (!conf) return undefined
  const satellites = (conf.satellites?.nodes ?? []).map(one => ({ name: nameOf(one), addresses: [one.address] }))
  return { clusterName: conf.totem.clusterName, nodes: nodesIn(conf, text), satellites }
}

const wordOf = ({ name, addresses }: NewNode): string => `${name}=${addresses.join()}`.toLowerCase()

export async function hasCluster(root: string, name: string, nodes: readonly NewNode[]): Promise<boolean> {
  const listed = await listedBelow(root)
  const words = (some: readonly NewNode[]): string => some.map(wordOf).sort().join(' ')
  return (
    listed?.clusterName === name &&
    words(listed.nodes) === words(nodes) &&
    Object.values(filesBelow(root)).every(exists)
  )
}

export async function hasNode(root: string, node: NewNode, isSatellite: boolean): Promise<boolean> {
  const listed = await listedBelow(root)
  return listed?.[isSatellite ? 'satellites' : 'nodes'].map(wordOf).includes(wordOf(node)) ?? false
}

export async function lacksNode(root: string, name: string): Promise<boolean> {
  const listed = await listedBelow(root)
  const isOther = (one: NewNode): boolean => one.name.toLowerCase() !== name.toLowerCase()
  return listed !== undefined && [...listed.nodes, ...listed.satellites].every(isOther)
}
