import type { TProgram } from '../../../src/lang/typed.ts'
import { earlierSpecs } from '../../../src/specs/earlier.ts'
import { machinesOf } from '../../../src/specs/load.ts'
import { readTrace } from '../../../src/trace/read.ts'

/** Returns the specs of the earlier release that recorded a run, or else the shipped ones. */
export async function recordedBy(files: readonly string[], shipped: TProgram): Promise<TProgram> {
  const known = machinesOf(shipped)
  for (const file of files) {
    const [first] = readTrace(file)
    if (first?.kind !== 'header') continue
    const { stack, machines } = first.header
    if (machines.some(({ name, hash }) => known.get(name)?.hash !== hash))
      return (await earlierSpecs(stack, machines)) ?? shipped
  }
  return shipped
}
