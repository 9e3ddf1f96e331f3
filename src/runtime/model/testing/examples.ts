import path from 'node:path'
import { packageRoot } from '../../../spec-loader/load.ts'
import { loadModel, type Model, type ModelOptions } from '../model.ts'

/** The folder of small example protocols. Each is correct in one model and faulty in others. */
export const spec = path.join(packageRoot(), 'src/runtime/model/testing/spec')

export function example(name: string, options: ModelOptions = {}): Promise<Model> {
  return loadModel(name, { spec, externs: { shout: (body: string) => body.toUpperCase() }, ...options })
}
