import { workerData } from 'node:worker_threads'
import { close } from '../explore/model/close.ts'
import { type Request, scouting } from '../explore/packed/scout.ts'
import { Space } from '../explore/world/space.ts'
import type { TModel, TProgram } from '../lang/typed.ts'
import { linkMachines, loadSources, modelsOf } from '../spec-loader/load.ts'
import type { ScoutData } from './scout.ts'

/* The entry point of the scout's thread. It loads the same specs as the search, and answers its requests. */
const { sources, model, port } = workerData as ScoutData
const program = (await loadSources(sources)).program as TProgram
const space = new Space(close(modelsOf(program).get(model) as TModel, program, await linkMachines(program)), () => {})
space.begin()
const answerTo = scouting(space)
port.on('message', (request: Request) => {
  const answer = answerTo(request)
  port.postMessage(answer, [answer.actions.buffer as ArrayBuffer])
})
