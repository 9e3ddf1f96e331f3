import { printXml, type Tag, tag } from '../../formats/cib/print-xml.ts'
import { confText } from '../../formats/print-conf.ts'
import { shown } from '../../formats/value-kinds.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { checkFits, type NewNode, nodeSettings } from './new-node.ts'

/** The texts of a cluster's corosync.conf and first CIB. */
export interface Texts {
  readonly conf: string
  readonly cib: string | undefined
}

/** Drafts the files of a new cluster, whose nodes get ids from 1 in their order. Throws `WrongRequest`. */
export function firstFiles(cluster: string, nodes: readonly NewNode[]): Texts & { readonly cib: string } {
  // DLM takes 32 characters of the name for a lockspace, and GFS2 writes it into each file system.
  if (!/^[a-z0-9][\w-]{0,31}$/i.test(cluster))
    throw new WrongRequest(`the cluster's name must be 1 to 32 letters, digits, "-" or "_", not ${shown(cluster)}`)
  for (const [i, node] of nodes.entries()) checkFits(node, nodes.slice(0, i))
  return { conf: firstConf(cluster, nodes), cib: firstCib(cluster, nodes) }
}

/** Larger clusters keep a plain majority, since a tie-breaker or `last_man_standing` can make two partitions quorate. */
function firstConf(cluster: string, nodes: readonly NewNode[]): string {
  return confText({
    totem: {
      cluster_name: cluster,
      config_version: 1,
      transport: 'knet',
      crypto_cipher: 'aes256',
      crypto_hash: 'sha256',
    },
    quorum: { two_node: nodes.length === 2 ? 1 : undefined },
    nodelist: { dynamic: 1 },
    nodes: nodes.map((node, i) => nodeSettings(node, i + 1)),
  })
}

/**
 * `priority-fencing-delay` lets the node with more resources win the fence race of a pair. A partition with a majority never waits for
 * it, so every cluster gets it, and is prepared for becoming a pair.
 */
function firstCib(cluster: string, nodes: readonly NewNode[]): string {
  const options = { 'cluster-name': cluster, 'stonith-enabled': 'true', 'priority-fencing-delay': '15s' }
  const defaults = { 'resource-stickiness': '100', priority: '1' }
  const configuration = [
    tag('crm_config', {}, [pairs('cluster_property_set', 'cib-bootstrap-options', options)]),
    tag(
      'nodes',
      {},
      nodes.map(({ name }, i) => tag('node', { id: i + 1, uname: name })),
    ),
    tag('resources'),
    tag('constraints'),
    tag('rsc_defaults', {}, [pairs('meta_attributes', 'rsc-options', defaults)]),
  ]
  const version = { 'validate-with': 'pacemaker-3.7', admin_epoch: 0, epoch: 1, num_updates: 0 }
  // Given an empty status section, crm_verify would complain that all nodes are unclean.
  return printXml(tag('cib', version, [tag('configuration', {}, configuration)]))
}

function pairs(set: string, id: string, values: Readonly<Record<string, string>>): Tag {
  const all = Object.entries(values).map(([name, value]) => tag('nvpair', { id: `${id}-${name}`, name, value }))
  return tag(set, { id }, all)
}
