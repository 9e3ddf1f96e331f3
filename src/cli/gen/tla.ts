import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { tlaOf } from '../../emit/tla/of-model.ts'
import { tlcConfig } from '../../emit/tla/tla.ts'
import { linkMachines, loadModels, modelsOf } from '../../spec-loader/load.ts'
import { unknownModelMessage } from '../../spec-loader/no-model.ts'
import { printProblems } from '../../spec-loader/problems.ts'
import { asLines, type OutputOptions, printResult } from '../shared/output.ts'

/**
 * Writes MODEL.tla and MODEL.cfg, for TLC. Exit codes: 0, or 4 if the model is unknown, the specs have errors, or the
 * model uses a feature that the translation lacks.
 */
export async function run(
  name: string,
  folder: string,
  { spec, ...output }: OutputOptions & { readonly spec?: string } = {},
): Promise<number> {
  const specs = await loadModels([name], spec)
  if (!specs.program) {
    printProblems(specs)
    return 4
  }
  const models = modelsOf(specs.program)
  const model = models.get(name)
  if (!model) {
    process.stderr.write(`muster: ${unknownModelMessage(name, models)}\n`)
    return 4
  }
  const made = tlaOf(model, specs.program, await linkMachines(specs.program))
  if ('refused' in made) {
    for (const why of made.refused) process.stderr.write(`${name}: cannot be exported to TLA+: ${why}\n`)
    return 4
  }
  mkdirSync(folder, { recursive: true })
  const texts = { tla: made.text, cfg: tlcConfig(made, [...made.always.values(), ...made.live.values()]) }
  const files = Object.entries(texts).map(([ending, text]) => {
    const file = path.join(folder, `${name}.${ending}`)
    writeFileSync(file, text)
    return path.relative(process.cwd(), file)
  })
  const notes = made.leftOut.map(one => `not exported: ${one}`)
  printResult(output, { changed: true, files, notes }, asLines([...files.map(file => `${file}: written`), ...notes]))
  return 0
}
