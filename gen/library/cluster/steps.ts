// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/steps.ts'
export { agentActionOf as called } from '../../cluster/steps.ts'
export { withHostsRemapped as carriedOver } from '../../cluster/steps.ts'
export { runScheduler as decided } from '../../cluster/steps.ts'
export { stepCommandOf as deedOf } from '../../cluster/steps.ts'
export { unrunnableActions as hopeless } from '../../cluster/steps.ts'
export { defaultOperationTimeout as patience } from '../../cluster/steps.ts'
export { probedResource as probed } from '../../cluster/steps.ts'
export { readySteps as ready } from '../../cluster/steps.ts'
export { expectedExitCode as watched } from '../../cluster/steps.ts'
