import { reportOf, simulate } from '../../policy/crm-simulate/simulate.ts'
import { exit, ToolError } from './exit.ts'
import { defineTool, type Tool } from './tool.ts'

const options = { live: '-L --live-check', run: '-R --run', simulate: '-S --simulate', scores: '-s --show-scores' }

/** Azure's agents let a maintenance begin once the transition summary is empty. */
export const crmSimulate: Tool = defineTool(options, ({ flags }, target) => {
  if (!('live' in flags && ('run' in flags || 'simulate' in flags || 'scores' in flags)))
    throw new ToolError(exit.usage, 'expected -L with one of -R, -S and -s; muster policy has the other options')
  const request = { simulate: 'simulate' in flags, showScores: 'scores' in flags }
  return reportOf(simulate(target.withStatus(), target.now, request), request)
})
