import path from 'node:path'
import { packageRoot } from '../../src/spec-loader/load.ts'
import { builtRelease } from '../suites/installed/releases.ts'
import { timed } from '../suites/spin/timed.ts'
import { median } from './figures.ts'

/** Release 0.1.0, which loaded every module and checked every spec before it began. */
const baseline = 'dc21f0e0'
const files = ['conformance/examples/three-nodes.conf', 'conformance/examples/algorithms/chang-roberts.mu']
const runs = 7

/** Times `muster check` of small files, which is mostly its start, in turns with an earlier release. */
export async function benchSmallCheck(line: (what: string, value: string) => void): Promise<void> {
  const earlier = await builtRelease(baseline)
  for (const file of files) {
    const pairs = Array.from(
      { length: runs },
      () => [cpuSeconds(packageRoot(), file), cpuSeconds(earlier, file)] as const,
    )
    const [now, before] = [median(pairs.map(one => one[0])), median(pairs.map(one => one[1]))]
    line(path.basename(file), `${now.toFixed(2)} s, ${(now / before).toFixed(2)} of ${baseline}`)
  }
}

function cpuSeconds(root: string, file: string): number {
  return timed([process.execPath, path.join(root, 'dist/src/cli/main.js'), 'check', file], root).cpuSeconds
}
