import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { applyPatchset, diffOf } from '../../../src/formats/cib/patchset.ts'
import { commentedTrees, plainTrees } from '../../../src/formats/cib/testing/trees.ts'
import { bare, printVerbatim, readVerbatim } from '../../../src/formats/cib/verbatim.ts'
import { type Element, within } from '../../../src/formats/cib/xml.ts'

interface PatchsetComparison {
  readonly looks: number
  readonly failures: readonly string[]
  readonly summary: string
}

const canonical = (root: Element): unknown => [root.name, { ...root.attributes }, root.children.map(canonical)]
const configurationOf = (root: Element | undefined): Element | undefined => within(root, 'configuration')
const same = (one: Element | undefined, other: Element | undefined): boolean =>
  one !== undefined && other !== undefined && isDeepStrictEqual(canonical(one), canonical(other))

/** For random pairs of trees: Muster applies the patchset of crm_diff, and crm_diff applies Muster's. */
export async function comparePatchsets(folder: string, seed: number, numRuns: number): Promise<PatchsetComparison> {
  const file = (name: string, root: Element): string => {
    writeFileSync(path.join(folder, name), printVerbatim(root))
    return path.join(folder, name)
  }
  const crmDiff = (...args: readonly string[]): Element | undefined =>
    readVerbatim(spawnSync('/usr/sbin/crm_diff', args, { encoding: 'utf8', timeout: 60_000 }).stdout, 'crm_diff').root
  const failures: string[] = []
  let [looks, lossy] = [0, 0]
  const samples = [plainTrees, commentedTrees].map(trees => fc.sample(fc.tuple(trees, trees), { seed, numRuns }))
  const pairs = (await Promise.all(samples)).flat()
  for (const [at, [before, after]] of pairs.entries()) {
    const [old, wanted] = [file('old.xml', before), configurationOf(after) as Element]
    const theirs = crmDiff('--no-version', '--original', old, '--new', file('new.xml', after))
    const result = theirs ? applyPatchset(before, theirs) : { root: before }
    const made = 'root' in result ? configurationOf(result.root) : undefined
    looks++
    if (!same(made, wanted)) {
      // Pacemaker's patchsets sometimes omit changes. The result is then compared with that of crm_diff --patch.
      const real = theirs
        ? configurationOf(crmDiff('--original', old, '--patch', file('patch.xml', theirs)))
        : configurationOf(before)
      if (same(made, real)) lossy++
      else
        failures.push(
          `pair ${at} of seed ${seed}: crm_diff's patchset gives ${'error' in result ? result.error : same(made && bare(made), real && bare(real)) ? 'other comments' : 'another tree'}`,
        )
    }
    const ours = diffOf(before, after)
    if (at >= numRuns || ours.children.length === 0) continue
    looks++
    if (!same(configurationOf(crmDiff('--original', old, '--patch', file('patch.xml', ours))), wanted))
      failures.push(`pair ${at} of seed ${seed}: crm_diff makes another tree of Muster's patchset`)
  }
  return {
    looks,
    failures,
    summary: `${looks} patchsets with crm_diff, seed ${seed}; ${lossy} of its own miss their target in both`,
  }
}
