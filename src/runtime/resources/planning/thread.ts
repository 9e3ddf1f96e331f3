/* The worker thread of `planner.ts`. */

import { parentPort } from 'node:worker_threads'
import { Controller } from '../../../../gen/cluster/controller.ts'
import { planTransition } from '../../../../gen/cluster/planner.ts'
import { runScheduler } from '../../../../gen/cluster/steps.ts'
import { Breach } from '../../../core/machine.ts'
import { List } from '../../../core/value.ts'
import type { Job, Reply } from './planner.ts'
import { transfer } from './transfer.ts'
import { trialSteps } from './trials.ts'

const functions: Readonly<Record<string, (argument: never) => unknown>> = {
  'cluster/planner.planTransition': planTransition,
  'cluster/steps.runScheduler': runScheduler,
  trialSteps,
}

function answer({ name, release, pieces }: Job): Reply {
  const compute = functions[name]
  if (!compute || release !== Controller.hash) return { kind: 'unable' }
  const { read, write } = transfer()
  const argument = pieces.map(read).at(-1)?.at(0)
  try {
    return { kind: 'result', pieces: [...write(List.of(compute(argument as never)))] }
  } catch (error) {
    if (!(error instanceof Breach)) return { kind: 'error', error }
    return { kind: 'breach', where: error.where, what: error.message.slice(`${error.where}: `.length) }
  }
}

parentPort?.on('message', (job: Job) => parentPort?.postMessage(answer(job)))
