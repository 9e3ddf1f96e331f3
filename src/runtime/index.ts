/** `muster-ha/runtime`: the nodes of a model on real sockets, or in simulated time. See src/docs/write/running.md. */
export type { App, AppNode } from './model/app.ts'
export { SetupError } from './model/errors.ts'
export { loadModel, type Model, type ModelOptions } from './model/model.ts'
export { type RunningNode, type RunOptions, runNode } from './model/run-node.ts'
export type { Fault } from './model/simulation/fault.ts'
export type { Simulation } from './model/simulation/report.ts'
export { type SimulateOptions, simulate } from './model/simulation/simulate.ts'
