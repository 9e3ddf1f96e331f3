import { labSuite } from '../services/lab-suite.ts'
import type { SuiteResult } from '../suite.ts'
import { scenarios } from './scenarios.ts'
import { withSatellite } from './stack.ts'

/** Debian's IPaddr2 and nginx on a satellite of three ring nodes, seen by the lab's observer. */
export function satelliteResources(): Promise<SuiteResult> {
  return labSuite({
    suite: 'satellite-resources',
    scenarios,
    compared: [],
    labs: 1,
    defaultScenarios: 'parent-then-satellite',
    nightlyStacks: 'muster',
    musterOf: withSatellite,
  })
}
