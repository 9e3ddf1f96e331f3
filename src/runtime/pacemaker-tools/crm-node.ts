import { tag } from '../../formats/cib/print-xml.ts'
import { exit, ToolError } from './exit.ts'
import { type ClusterNode, defineTool, lastOf, type Tool } from './tool.ts'
import { type Formatted, outputAs } from './xml-result.ts'

const options = {
  ...outputAs,
  id: '-i --cluster-id',
  list: '-l --list',
  name: '-n --name',
  partition: '-p --partition',
  quorum: '-q --quorum',
  nameFor: '-N --name-for-id=',
  remove: '-R --remove=',
  force: '-f --force',
  quiet: '-Q --quiet',
}

export const crmNode: Tool = defineTool(options, (call, target) => {
  const { self, nodes, quorate } = target.cluster()
  switch (lastOf(call, 'id', 'list', 'name', 'partition', 'quorum', 'nameFor', 'remove')) {
    case 'remove':
      return remove(call.flags.remove ?? '', 'force' in call.flags, nodes)
    case 'id':
      return nodeInfo(self, self.id)
    case 'name':
      return nodeInfo(self, self.name)
    case 'quorum':
      return {
        code: quorate ? exit.ok : exit.noQuorum,
        text: `${Number(quorate)}\n`,
        xml: [tag('cluster-info', { quorum: String(quorate) })],
      }
    case 'list':
      return nodeList(nodes, nodes.map(one => `${one.id} ${one.name} ${stateOf(one)}\n`).join(''))
    case 'partition': {
      const members = nodes.filter(one => one.member)
      return nodeList(members, `${members.map(one => `${one.name} `).join('')}\n`)
    }
    case 'nameFor': {
      const found = nodes.find(one => String(one.id) === call.flags.nameFor)
      if (!found) throw new ToolError(exit.noHost, `no node has the id ${call.flags.nameFor}`)
      return nodeInfo(found, found.name)
    }
    default:
      throw new ToolError(exit.usage, 'expected one of -i, -l, -n, -N, -p, -q and -R')
  }
})

/** A reload of corosync.conf drops a node from the CIB. This call follows that step in scripts, and confirms it. */
function remove(given: string, force: boolean, nodes: readonly ClusterNode[]): string {
  if (!force) throw new ToolError(exit.usage, 'removing a node is dangerous, so it needs --force')
  refuseRemoval(nodes.find(one => one.name.toLowerCase() === given.toLowerCase() || String(one.id) === given))
  return ''
}

export function refuseRemoval(node: ClusterNode | undefined): void {
  if (!node) return
  const way = 'stop it, delete it from corosync.conf on all nodes, and run muster reload'
  throw new ToolError(exit.unsafe, `${node.name} is still a node of the cluster: ${way}`)
}

function stateOf({ member }: ClusterNode): string {
  return member ? 'member' : 'lost'
}

function nodeInfo({ id, name }: ClusterNode, shown: string | number): Formatted {
  return { text: `${shown}\n`, xml: [tag('node-info', { nodeid: id, uname: shown === id ? undefined : name })] }
}

function nodeList(nodes: readonly ClusterNode[], text: string): Formatted {
  return {
    text,
    xml: [
      tag(
        'nodes',
        {},
        nodes.map(one => tag('node', { id: one.id, name: one.name, state: stateOf(one) })),
      ),
    ],
  }
}
