/** `muster-ha/runtime`: the nodes of a model on real sockets, or in simulated time. See src/docs/projects.md. */
export type { App, AppNode } from '../runtime/model/app.ts'
export { SetupError } from '../runtime/model/errors.ts'
export { loadModel, type Model, type ModelOptions } from '../runtime/model/model.ts'
export { type RunningNode, type RunOptions, runNode } from '../runtime/model/run-node.ts'
export type { Fault } from '../simulate/fault.ts'
export type { Simulation } from '../simulate/model/report.ts'
export { type SimulateOptions, simulate } from '../simulate/model/simulate.ts'
