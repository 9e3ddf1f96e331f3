// Prints the names of the models that `.ci/run` checks, from the given folder or from spec/. `.ci/nightly` checks all models.

import { loadSpecs, modelsOf } from '../specs/load.ts'

const maxStates = 100_000
/** These models are slow, although their `expect` names no large number of states. */
const slow = ['LastInNewView']
/** These take only seconds, although they have more states. */
const quick = ['Recovers2', 'RecoversSafe2']

const { program } = await loadSpecs(process.argv[2])
if (!program) throw new Error('the specs have errors: run muster check for details')
for (const { name, expect } of modelsOf(program).values())
  if (
    expect.verdict !== undefined &&
    ((expect.distinct ?? 0) <= maxStates || quick.includes(name)) &&
    !slow.includes(name)
  )
    process.stdout.write(`${name}\n`)
