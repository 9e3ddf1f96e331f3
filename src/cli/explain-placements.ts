import type { Placements } from '../diagnose/status/placements.ts'
import { printXml } from '../formats/cib/print-xml.ts'
import type { Element } from '../formats/cib/xml.ts'
import { decide } from '../policy/decide.ts'
import { Intractable } from '../policy/intractable.ts'
import { placementsOf } from '../policy/scores.ts'
import { explanationsOf } from '../policy/why/explanation.ts'
import { WrongRequest } from '../policy/wrong-request.ts'
import { openCib } from './shared/load-cib.ts'

const mostNodes = 4

/** Asks the scheduler why resources are stopped. One that it would start, or that the CIB lacks, gets no reason. */
export async function placementsIn(file: string, name: string, resources: readonly string[]): Promise<Placements> {
  const placements = new Map<string, { file: string; reason: string }>()
  const { root } = await openCib(file)
  try {
    const decision = root && decide(root, timeOf(root))
    for (const resource of resources.filter(one => decision && placementsOf(decision, one).length === 1)) {
      const [{ explanation = [], rejected = {} } = {}] = decision ? explanationsOf(decision, resource) : []
      const nodes = Object.entries(rejected).flatMap(([node, reason]) =>
        explanation[0]?.includes(reason) ? [] : `Not on ${node}: ${reason}.`,
      )
      if (explanation[0]?.startsWith(`${resource} runs nowhere: `))
        placements.set(resource, {
          file: name,
          reason: `By the CIB, ${[...explanation, ...nodes.slice(0, mostNodes)].join(' ')}`,
        })
    }
  } catch (error) {
    if (!(error instanceof WrongRequest || error instanceof Intractable)) throw error
  }
  return placements
}

/** A CIB may be explained long after its locks and rules have expired, so it is read as of its latest operation. */
function timeOf(root: Element): number {
  const times = [...printXml(root).matchAll(/ last-rc-change="(\d+)"/g)].map(([, seconds]) => Number(seconds))
  return times.reduce((a, b) => Math.max(a, b), 0) || Math.floor(Date.now() / 1000)
}
