import { isIP } from 'node:net'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import type { CibDiagnostic } from '../../formats/cib/assumption.ts'
import { type ReadCib, readCib } from '../../formats/cib/read-cib.ts'
import { isXml } from '../../formats/cib/recognise.ts'
import { masked } from '../../formats/cib/secrets.ts'
import { limits, readVerbatim } from '../../formats/cib/xml.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { bytesOf } from '../../formats/input/files.ts'
import { type Fidelity, xmlTextIn } from '../../formats/input/xml-text.ts'
import type { Validation } from '../../runtime/resources/admission.ts'
import type { Member } from '../../runtime/resources/cluster.ts'
import { print } from '../../spec-loader/print.ts'

interface Loaded {
  readonly text: string
  readonly diagnostics: readonly CibDiagnostic[]
  /** The text for stderr: the rendered diagnostics, or the reason why the file cannot be read. */
  readonly findings: string
}

/** `root` is undefined if the file is not a CIB, and `findings` gives the reason. */
export interface OpenedCib extends Loaded, ReadCib {}

/** `cluster` is undefined if nodes cannot run the CIB, and `findings` gives the reason. */
interface LoadedCib extends Loaded {
  readonly cluster: Cluster | undefined
}

/** Reads a CIB from a file, or from standard input for `-`: XML or the text of pcs or crm, possibly compressed. Never throws. */
export async function openCib(file: string): Promise<OpenedCib> {
  // The text readers are imported on demand, since loading them takes longer than scheduling a small CIB.
  const read = async (text: string) =>
    (isXml(text) ? readCib : (await import('../../formats/cib/read-cib-or-text.ts')).readCibOrText)(text, file)
  return { root: undefined, ...(await loaded(file, 'exact', read)) }
}

/** Reads and validates a CIB for nodes to run, and corrects its ids and schema. Nodes accept only XML, since the text readers make assumptions. */
export async function loadCib(
  file: string,
  members: readonly Member[],
  validation: Validation = {},
  fidelity: Fidelity = 'exact',
): Promise<LoadedCib> {
  const toolsOf = (await import('../../runtime/resources/agents/tools.ts')).installedTools()
  const { admit } = await import('../../runtime/resources/admission.ts')
  const { withMissingIds } = await import('../../formats/cib/missing-ids.ts')
  const { withCorrectedSchema } = await import('../../formats/cib/fitting-schema.ts')
  let warned = ''
  const found = await loaded(file, fidelity, async given => {
    const { root } = readVerbatim(given, file)
    const completed = root ? withMissingIds(root, given, file) : { text: given, warnings: [] }
    const { text, warnings } = root ? withCorrectedSchema(root, completed.text, file) : completed
    warned = rendered([...completed.warnings, ...warnings], file, given)
    return { ...admit(text, file, members, { toolsOf, ...validation, ...(text === given && { tree: root }) }), text }
  })
  return { cluster: undefined, ...found, findings: warned + found.findings }
}

async function loaded<T extends Pick<Loaded, 'diagnostics'>>(
  file: string,
  fidelity: Fidelity,
  read: (text: string) => Promise<T>,
): Promise<Loaded | (Loaded & T)> {
  let text: string
  try {
    text = xmlTextIn(bytesOf(file, limits.characters), fidelity)
  } catch (error) {
    const findings = `muster: the CIB ${file} cannot be read: ${(error as Error).message}\n`
    return { text: '', diagnostics: [], findings }
  }
  const found = { text, ...(await read(text)) }
  return { ...found, findings: rendered(found.diagnostics, file, found.text) }
}

function rendered(diagnostics: readonly Diagnostic[], file: string, text: string): string {
  return diagnostics.length === 0 ? '' : print(diagnostics, new Map([[file, masked(text)]]))
}

/** Lists the nodes under the names that a CIB uses for them. */
export function membersOf({ nodes }: CorosyncConf): readonly Member[] {
  return nodes.map(({ id, name, address }) => ({
    id,
    name: name ?? address,
    ...(name === undefined && isIP(address) !== 0 && { unnamed: true }),
  }))
}
