import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { differenceOf } from '../../../src/formats/cib/crm/difference.ts'
import { mask } from '../../../src/formats/cib/crm/masks.ts'
import { meaningOf } from '../../../src/formats/cib/crm/meaning.ts'
import { byKey, objectsOf, optionSections, withObjects } from '../../../src/formats/cib/crm/objects.ts'
import { printObjects } from '../../../src/formats/cib/crm/print.ts'
import { readObjects } from '../../../src/formats/cib/crm/read.ts'
import { schemaErrors } from '../../../src/formats/cib/schema/validate.ts'
import { printVerbatim, readVerbatim } from '../../../src/formats/cib/verbatim.ts'
import type { Element } from '../../../src/formats/cib/xml.ts'
import { applied } from '../../../src/policy/edits/apply.ts'
import { shownObjects } from '../../../src/policy/edits/running-state.ts'
import { command } from '../../lab/command.ts'
import { chosenRelease, inRelease, obstacleToRelease } from '../../lab/hosts/release.ts'
import { missingForNamespaces } from '../../lab/namespaces.ts'
import { type SuiteOptions, type SuiteResult, skipped } from '../suite.ts'

const suite = 'cib-round-trip'

/**
 * Prints each valid CIB of the corpus as text. Applying that must change nothing, and must rebuild the configuration in an empty
 * cluster. Real crmsh must read the same from it. `MUSTER_EVERY=N` gives only every Nth text to crmsh.
 */
export async function cibRoundTrip({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const obstacle = existsSync('/usr/sbin/crm')
    ? (missingForNamespaces('unshare') ?? obstacleToRelease(chosenRelease))
    : 'crmsh is not installed'
  if (obstacle !== undefined) return skipped(suite, obstacle)
  const every = Number(process.env.MUSTER_EVERY ?? (process.env.MUSTER_NIGHTLY ? 1 : 20))
  const files = readdirSync(corpus, { recursive: true, encoding: 'utf8' }).filter(name => name.endsWith('.xml'))
  const failures: { name: string; lines: readonly string[] }[] = []
  let [played, loaded] = [0, 0]
  for (const name of files.sort()) {
    const { root: whole } = readVerbatim(readFileSync(path.join(corpus, name), 'utf8'), name)
    if (!whole || schemaErrors(whole).length > 0) continue
    const root = {
      ...whole,
      children: whole.children.map(one => (one.name === 'status' ? { ...one, children: [] } : one)),
    }
    // Nodes refuse bundles.
    const loads = ++played % every === 0 && !objectsOf(root).some(one => one.element.name === 'bundle')
    if (loads) loaded++
    const lines = await differencesOf(root, loads).catch((error: Error) => [error.message])
    if (lines.length > 0) failures.push({ name, lines: lines.slice(0, 6) })
  }
  const told = [`crmsh was given ${loaded} of the texts`]
  return { suite, played, matched: played - failures.length, looks: 2 * played + loaded, failures, leftOut: [], told }
}

async function differencesOf(given: Element, withCrmsh: boolean): Promise<string[]> {
  // Some published CIBs have asterisks for a password, which an empty cluster refuses.
  const root = readVerbatim(printVerbatim(given).replaceAll(mask, 'hidden'), '').root as Element
  const [masked, clear] = [printObjects(shownObjects(given), 'masked'), printObjects(shownObjects(root), 'shown')]
  const nodes = objectsOf(root).filter(one => one.section === 'nodes')
  const empty = withObjects(
    root,
    nodes.map(one => ({ ...one, element: { ...one.element, children: [] } })),
  )
  const rebuilt = applied(empty, readObjects(clear), 'file').root
  return [
    ...differenceOf(given, applied(given, readObjects(masked), 'file').root, 'shown'),
    ...schemaErrors(rebuilt).map(one => `rebuilt: ${one.message}`),
    ...unequal('rebuilt', root, rebuilt),
    ...(withCrmsh ? unequal('crmsh', asCrmsh(root), asCrmsh(await loadedByCrmsh(withObjects(root, []), clear))) : []),
  ]
}

function unequal(who: string, original: Element, copy: Element): string[] {
  const [ours, theirs] = [byKey(shownObjects(original)), byKey(shownObjects(copy))]
  return [...new Set([...ours.keys(), ...theirs.keys()])].flatMap(key => {
    const both = [ours.get(key) ?? [], theirs.get(key) ?? []].flat()
    const [first, second] = both.map(one => meaningOf(one.element, new Set()))
    return first === second ? [] : `${who}: ${both.map(one => printObjects([one], 'shown')).join('  became  ')}`
  })
}

/** crmsh renames the roles, turns the score of an ordering into a kind, and drops that of a set of properties or defaults. */
function asCrmsh(one: Element, parent = ''): Element {
  const kept = Object.entries(one.attributes).filter(([name]) => name !== 'score' || !optionSections.includes(parent))
  const entries = kept.map(([name, value]) =>
    one.name === 'rsc_order' && name === 'score'
      ? ['kind', value === '0' ? 'Optional' : 'Mandatory']
      : [name, value.replace(/^Master$/, 'Promoted').replace(/^Slave$/, 'Unpromoted')],
  )
  return {
    ...one,
    attributes: Object.fromEntries(entries),
    children: one.children.map(child => asCrmsh(child, one.name)),
  }
}

/** Hides all agents, so that crmsh cannot run those that the corpus names. */
const withoutAgents = `mount -t tmpfs tmpfs /usr/lib/ocf; mkdir ~/sbin; cp /usr/sbin/crm* /usr/sbin/cibadmin ~/sbin
  mount --bind ~/sbin /usr/sbin; exec "$@"`

async function loadedByCrmsh(empty: Element, text: string): Promise<Element> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-crmsh-'))
  const file = (name: string): string => path.join(folder, name)
  const attributes = { 'validate-with': 'pacemaker-3.9', admin_epoch: '0', epoch: '1', num_updates: '0' }
  writeFileSync(file('cib.xml'), printVerbatim({ ...empty, attributes }))
  writeFileSync(file('text'), text)
  writeFileSync(file('crm.conf'), '[core]\ncheck_frequency = never\n')
  writeFileSync(file('script'), `configure\nload replace ${file('text')}\nsave xml ${file('read.xml')}\nrefresh\n`)
  const settings = [`CIB_file=${file('cib.xml')}`, `HOME=${folder}`, `CRM_CONFIG_FILE=${file('crm.conf')}`]
  try {
    const { output } = await command(
      inRelease(
        'env',
        '-i',
        'PATH=/usr/sbin:/usr/bin',
        ...settings,
        'unshare',
        '-mn',
        'sh',
        '-ec',
        withoutAgents,
        'sh',
        'crm',
        '--force',
        '-f',
        file('script'),
      ),
    )
    const { root } = readVerbatim(existsSync(file('read.xml')) ? readFileSync(file('read.xml'), 'utf8') : '', '')
    // Only the result counts: crmsh also logs errors for the hidden agents, and when it parses its own rendering of an object.
    if (!root) throw new Error(`crmsh: ${output}`)
    return root
  } finally {
    rmSync(folder, { recursive: true })
  }
}
