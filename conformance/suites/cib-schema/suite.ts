import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type Random, random } from '../../../src/core/random.ts'
import { schemaErrors } from '../../../src/formats/cib/schema/validate.ts'
import { everyElement } from '../../../src/formats/cib/testing/every-element.ts'
import { printVerbatim, readVerbatim } from '../../../src/formats/cib/verbatim.ts'
import { type Element, readXml } from '../../../src/formats/cib/xml.ts'
import { chosenRelease, inRelease, obstacleToRelease } from '../../lab/hosts/release.ts'
import { type SuiteOptions, type SuiteResult, skipped } from '../suite.ts'
import { differences } from './explained.ts'
import { byName, type Mutant, mutate } from './mutations.ts'

const suite = 'cib-schema'
const cibadmin = '/usr/sbin/cibadmin'
const folders = ['pacemaker-scheduler/xml', 'cibs-as-published']

interface Original extends Mutant {
  /** The names of its elements. */
  readonly names: ReadonlySet<string>
}

interface Verdicts {
  /** Each field is that validator's error message, or `undefined` if it accepts the CIB. */
  readonly muster: string | undefined
  readonly pacemaker: string | undefined
}

/** Compares Muster's schema validation with cibadmin's, on the CIBs of the corpus and on seeded mutations of them. */
export async function cibSchema({ corpus }: SuiteOptions): Promise<SuiteResult> {
  if (!existsSync(cibadmin)) {
    if (process.env.CI) throw new Error(`${suite} needs cibadmin`)
    return skipped(suite, 'cibadmin is not installed')
  }
  const obstacle = obstacleToRelease(chosenRelease)
  if (obstacle !== undefined) return skipped(suite, obstacle)
  const nightly = Boolean(process.env.MUSTER_NIGHTLY)
  const first = Number(process.env.MUSTER_SEED ?? 1)
  const rounds = Number(process.env.MUSTER_ROUNDS ?? (nightly ? 2000 : 150))
  const originals = [
    ...folders.map(one => path.join(corpus, one)).flatMap(one => (existsSync(one) ? cibsIn(one) : [])),
    ...originalOf(everyElement, 'every-element.ts'),
  ]
  const donors = byName(originals.map(one => one.root))
  // An element name is drawn first and then a CIB that has it, so that CIBs with ACLs or alerts are drawn often enough.
  const holders = [...donors.keys()].map(name => originals.filter(one => one.names.has(name)))
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-schema-'))
  const counts = new Map<string, number>()
  const failures: { name: string; lines: string[] }[] = []

  function compare({ root, what }: Mutant, kind: string): void {
    const verdicts = verdictsOn(root, folder)
    const outcome = agree(verdicts) ? `both ${verdicts.muster ? 'refuse' : 'accept'}` : explanationOf(root, folder)
    if (outcome !== undefined) counts.set(`${kind}: ${outcome}`, (counts.get(`${kind}: ${outcome}`) ?? 0) + 1)
    else
      failures.push({ name: what, lines: Object.entries(verdicts).map(([who, why]) => `${who}: ${why ?? 'accepted'}`) })
  }

  try {
    for (const one of nightly ? originals : []) compare(one, 'originals')
    for (let seed = first; seed < first + rounds; seed++) {
      const r = random(seed)
      const original = r.pick(r.pick(holders))
      const { root, what } = mutate(chosenRelease === 13 ? relabelled(original.root, r) : original.root, donors, r)
      compare({ root, what: `seed ${seed}, ${original.what}, ${what}` }, 'mutants')
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
  const played = rounds + (nightly ? originals.length : 0)
  const told = [`seeds ${first} to ${first + rounds - 1}`, ...[...counts].map(([what, n]) => `${what}: ${n}`).sort()]
  return { suite, played, matched: played - failures.length, looks: played, failures, leftOut: [], told }
}

/** The corpus has few CIBs of the latest schemas. */
function relabelled(root: Element, r: Random): Element {
  const schema = r.pick([undefined, 'pacemaker-4.0', 'pacemaker-4.0', `pacemaker-3.${r.between(0, 10)}`])
  return schema ? { ...root, attributes: { ...root.attributes, 'validate-with': schema } } : root
}

function cibsIn(folder: string): readonly Original[] {
  const files = readdirSync(folder).filter(name => name.endsWith('.xml'))
  return files.sort().flatMap(name => originalOf(readFileSync(path.join(folder, name), 'utf8'), name))
}

/** Parses a CIB and empties its status section, which has no schema. */
function originalOf(text: string, what: string): readonly Original[] {
  const { root: whole } = readXml(text, what)
  if (whole?.name !== 'cib') return []
  const root = {
    ...whole,
    children: whole.children.map(one => (one.name === 'status' ? { ...one, children: [] } : one)),
  }
  return [{ root, what, names: new Set(byName([root]).keys()) }]
}

function verdictsOn(root: Element, folder: string): Verdicts {
  const [file, text] = [path.join(folder, 'cib.xml'), printVerbatim(root)]
  writeFileSync(file, text)
  // With CIB_file, cibadmin validates the file and contacts no daemon.
  const [program = '', ...args] = inRelease(cibadmin, '--query', '--no-children')
  const { status, stderr, error } = spawnSync(program, args, {
    env: { CIB_file: file },
    encoding: 'utf8',
    timeout: 60_000,
  })
  if (error) throw error
  const read = readVerbatim(text, file)
  return {
    muster: (read.root ? schemaErrors(read.root) : read.diagnostics)[0]?.message,
    pacemaker: status === 0 ? undefined : `exit ${status}: ${stderr.split('\n')[0]}`,
  }
}

function agree({ muster, pacemaker }: Verdicts): boolean {
  return (muster === undefined) === (pacemaker === undefined)
}

/** Removes one documented difference after the other, and names the one after which the verdicts agree. */
function explanationOf(given: Element, folder: string): string | undefined {
  let root = given
  for (const { name, without } of differences) {
    const next = without(root)
    if (printVerbatim(next) !== printVerbatim(root) && agree(verdictsOn(next, folder))) return name
    root = next
  }
  return undefined
}
