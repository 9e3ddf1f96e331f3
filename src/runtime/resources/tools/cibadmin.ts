import { printXml, tag } from '../../../formats/cib/print-xml.ts'
import { exit, ToolError } from './exit.ts'
import { defineTool, type Tool } from './tool.ts'
import { select } from './xpath.ts'

const options = { query: '-Q --query', scope: '-o --scope=', xpath: '-A --xpath=', local: '-l --local' }

/** Agents only query. Operators have `muster cib`. */
export const cibadmin: Tool = defineTool(options, ({ flags }, target) => {
  if (!('query' in flags)) throw new ToolError(exit.usage, 'expected --query')
  const xpath = flags.xpath ?? pathOf(flags.scope)
  const found = select(xpath.startsWith('/cib/configuration') ? target.configuration() : target.withStatus(), xpath)
  if (!found[0]) throw new ToolError(exit.noSuchObject, `nothing matches ${xpath}`)
  return printXml(found.length === 1 ? found[0] : tag('xpath-query', {}, found))
})

function pathOf(scope = 'all'): string {
  if (scope === 'all') return '/cib'
  return scope === 'configuration' || scope === 'status' ? `/cib/${scope}` : `/cib/configuration/${scope}`
}
