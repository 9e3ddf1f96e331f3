import { muster } from '../../lab/hosts/muster.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import { labSuite } from '../services/lab-suite.ts'
import type { SuiteResult } from '../suite.ts'
import { satelliteId, scenarios } from './scenarios.ts'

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

function withSatellite(name: string, checkout: string): Stack {
  const ring = muster(name, checkout)
  const satellite = [process.execPath, `${checkout}/dist/src/cli/main.js`, 'satellite', '--resources']
  const files = [
    '--config',
    '/etc/corosync/corosync.conf',
    '--state',
    '/var/lib/muster',
    '--trace',
    '/var/log/trace.jsonl',
  ]
  return {
    ...ring,
    start: host => (host.id === satelliteId ? host.daemon('muster', ...satellite, ...files) : ring.start(host)),
  }
}
