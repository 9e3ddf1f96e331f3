import { close } from '../../explore/model/close.ts'
import { proveInvariants } from '../../explore/modular/proof.ts'
import { symmetryOf } from '../../explore/orbits/symmetry.ts'
import { drive, interruptible, stopCondition } from '../../explore-runner/drive.ts'
import type { Watch } from '../../explore-runner/watch.ts'
import { linkedConf } from './linked.ts'
import type { Voters } from './model.ts'

/** The invariants of a configuration that are proved for any number of faults. */
export interface ConfProof {
  readonly proved: readonly string[]
  /** Whether every invariant was proved. If so, an incomplete search cannot change the verdict on them. */
  readonly whole: boolean
  readonly cpuSeconds: number
}

interface ProofLimits {
  readonly spec?: string
  readonly promises?: 'manual' | 'corosync31'
  readonly commands?: number
  readonly maxSeconds?: number
  readonly watch?: Watch
  /** The budget, in units of `Limits.work`. With 0, no proof is attempted. */
  readonly proofWork?: number
}

/** The default budget (a few seconds of CPU), and the budget after a success on a sample (nearly a minute). */
const [defaultWork, extendedWork] = [100_000, 600_000]

/** A larger cluster is first tried on a sample of this many nodes, or one fewer to keep the parity. */
const sampleSize = 5

/**
 * Tries to prove each invariant for any number of partitions, crashes, boots and abandoned rings, with late senders. Proves nothing if
 * there is a quorum device or if an operator gives commands.
 */
export async function proofOf(conf: Voters, limits: ProofLimits): Promise<ConfProof> {
  const { proofWork: work } = limits
  const { nodes } = conf
  if (work !== undefined || nodes.length <= sampleSize) return await proofWithin(conf, limits, work ?? defaultWork)
  const sample = await proofWithin(
    { ...conf, nodes: nodes.slice(0, sampleSize - 1 + (nodes.length % 2)) },
    limits,
    defaultWork,
  )
  if (sample.proved.length === 0) return sample
  const most = limits.maxSeconds === undefined ? extendedWork : Number.POSITIVE_INFINITY
  const proof = await proofWithin(conf, limits, most)
  return { ...proof, cpuSeconds: sample.cpuSeconds + proof.cpuSeconds }
}

async function proofWithin(
  conf: Voters,
  { spec, promises, commands = 0, maxSeconds, watch }: ProofLimits,
  work: number,
): Promise<ConfProof> {
  const none = { proved: [], whole: false, cpuSeconds: 0 }
  if (conf.quorum.device || commands > 0 || work === 0) return none
  const before = process.cpuUsage()
  const chosen = { ...(spec !== undefined && { spec }), ...(promises !== undefined && { promises }) }
  const { program, machineOf, models } = await linkedConf(conf, { ...chosen, faults: 1, abandoned: 1 })
  const model = models.at(-1)
  const closed = model && close(model, program, machineOf)
  if (!model || !closed || closed.refused.length > 0) return none
  const { symmetry } = symmetryOf(model, closed)
  if (!symmetry) return none
  const interrupt = interruptible()
  const own = stopCondition(interrupt, maxSeconds)
  const search = proveInvariants(model, closed, symmetry, { work, enough: () => watch?.over() || own() })
  const proved = await drive(search, () => watch?.tell(() => 'looking for a proof for any number of faults'))
  interrupt.release()
  const used = process.cpuUsage(before)
  const always = model.properties.filter(one => one.temporal === 'always')
  return { proved, whole: proved.length === always.length, cpuSeconds: (used.user + used.system) / 1e6 }
}
