import { exit, ToolError } from './exit.ts'
import { defineTool, lastOf, type Tool } from './tool.ts'

const options = {
  id: '-i --cluster-id',
  list: '-l --list',
  name: '-n --name',
  partition: '-p --partition',
  quorum: '-q --quorum',
  nameFor: '-N --name-for-id=',
  quiet: '-Q --quiet',
}

export const crmNode: Tool = defineTool(options, (call, target) => {
  const { self, nodes, quorate } = target.cluster()
  switch (lastOf(call, 'id', 'list', 'name', 'partition', 'quorum', 'nameFor')) {
    case 'id':
      return `${self.id}\n`
    case 'name':
      return `${self.name}\n`
    case 'quorum':
      return { code: quorate ? exit.ok : exit.noQuorum, stdout: `${Number(quorate)}\n`, stderr: '' }
    case 'list':
      return nodes.map(({ id, name, member }) => `${id} ${name} ${member ? 'member' : 'lost'}\n`).join('')
    case 'partition':
      return `${nodes.map(({ name, member }) => (member ? `${name} ` : '')).join('')}\n`
    case 'nameFor': {
      const found = nodes.find(one => String(one.id) === call.flags.nameFor)
      if (!found) throw new ToolError(exit.noHost, `no node has the id ${call.flags.nameFor}`)
      return `${found.name}\n`
    }
    default:
      throw new ToolError(exit.usage, 'expected one of -i, -l, -n, -N, -p and -q')
  }
})
