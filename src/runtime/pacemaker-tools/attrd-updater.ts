import { readMs } from '../../formats/cib/data-types.ts'
import { exit, ToolError } from './exit.ts'
import { defineTool, findNode, lastOf, literal, type Tool } from './tool.ts'

const options = {
  name: '-n --name=',
  update: '-U -v --update=',
  both: '-B --update-both=',
  delayOnly: '-Y --update-delay',
  query: '-Q --query',
  delete: '-D --delete',
  delay: '-d --delay=',
  node: '-N --node=',
  all: '-A --all',
  private: '-p --private',
  // Pacemaker ignores these two as well.
  lifetime: '-l -S --lifetime --section=',
  quiet: '-q --quiet',
}

export const attrdUpdater: Tool = defineTool(options, async (call, target) => {
  const { flags } = call
  const { name } = flags
  if (!name) throw new ToolError(exit.usage, '--name is required')
  const cluster = target.cluster()
  const named = flags.node ?? cluster.self.name
  const node = findNode(target.configuration(), named)?.attributes.uname ?? named
  const known = cluster.attributes().filter(one => one.name === name)
  const own = known.find(one => one.node === node)
  const command = lastOf(call, 'update', 'both', 'delayOnly', 'query', 'delete') ?? 'query'
  if (command === 'query') {
    if (known.length === 0) throw new ToolError(exit.badConfiguration, `attribute ${name} does not exist`)
    const shown = 'all' in flags ? known : [{ node, value: own?.value }]
    return shown.map(one => `name="${name}" host="${one.node}" value="${one.value ?? ''}"\n`).join('')
  }
  const setsDelay = command === 'both' || command === 'delayOnly'
  const delay = flags.delay ? readMs(flags.delay) : undefined
  if (delay === null || (setsDelay && delay === undefined))
    throw new ToolError(exit.usage, '--delay needs a duration, such as 5s')
  await cluster.setTransient({
    node,
    name,
    value: command === 'delayOnly' ? undefined : command === 'delete' ? null : literal(flags[command] ?? ''),
    private: 'private' in flags || undefined,
    // A plain update sets the dampening only of a new attribute.
    dampen: setsDelay || !own ? delay : undefined,
  })
  return ''
})
