// A step of the build, which Node runs from source. It caches the syntax trees of the shipped specs, and generates the code of their
// models, which git does not hold. The code of the protocols stays as it is, so that `muster gen --check` notices when it is outdated.

import { globSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { emitModule, generatedModules } from '../emit/module.ts'
import { loadPortable, packageRoot, parsedSource, shippedFolder } from '../spec-loader/load.ts'
import { printProblems } from '../spec-loader/problems.ts'
import { keepTrees } from '../spec-loader/trees.ts'

const specs = await loadPortable(shippedFolder())
const { program, sources } = specs
if (!program) {
  printProblems(specs)
  process.exit(1)
}
keepTrees(await Promise.all(sources.map(parsedSource)))

const gen = path.join(packageRoot(), 'gen')
for (const folder of globSync('*/models', { cwd: gen })) rmSync(path.join(gen, folder), { recursive: true })
for (const module of generatedModules(program).filter(one => one.name.includes('/models/'))) {
  const file = path.join(gen, `${module.name}.ts`)
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, emitModule(module, program, { types: true }))
}
