import { spawnSync } from 'node:child_process'
import { checkCib } from '../../../src/advise/cib/check.ts'
import { readCib } from '../../../src/formats/cib/read-cib.ts'
import type { Outcome } from './outcome.ts'

/** Pacemaker 3 rejects these, and 2.1.5 does not, or only once it schedules that stop. */
const stricter =
  /on-fail=\w+ (?:is not allowed for|of) the stop|id-ref|not a date|with no value|cluster-recheck-interval/

/** Checks that `check` has an error about the configuration if crm_verify has one, and calls it invalid only then. */
export async function compareValidity(name: string, given: string): Promise<Outcome> {
  // The installed Pacemaker does not know the newest names.
  const input = given
    .replaceAll('"fencing-enabled"', '"stonith-enabled"')
    .replace(/(?<=validate-with="pacemaker-)(?:4\.\d|3\.10)/, '3.9')
  const { stdout, stderr } = spawnSync('crm_verify', ['--verbose', '--xml-pipe'], { input, encoding: 'utf8' })
  const isRejected = /Errors found|with errors/.test(stdout + stderr)
  const { root, diagnostics, xml } = readCib(input, name)
  if (!root) return { name, looks: 1, lines: isRejected ? [] : ['cannot be read'] }
  const { findings } = await checkCib(name, root, diagnostics, {
    xml,
    faults: 0,
    now: 1_800_000_000,
    over: async () => 'states',
  })
  const errors = findings.filter(
    ({ severity, property }) => severity === 'error' && /^(?:valid|known|fenced)$/.test(property),
  )
  const unfounded = errors.filter(({ property, meaning }) => property !== 'fenced' && !stricter.test(meaning))
  const missed = errors.length === 0 ? [`only crm_verify rejects it: ${stderr.slice(0, 300)}`] : []
  return { name: `${name}, validity`, looks: 1, lines: isRejected ? missed : unfounded.map(one => one.meaning) }
}
