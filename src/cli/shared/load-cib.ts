import type { Cluster } from '../../../gen/cluster.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import { readCib } from '../../formats/cib/read-cib.ts'
import { isXml } from '../../formats/cib/recognise.ts'
import { masked } from '../../formats/cib/secrets.ts'
import { type Element, limits } from '../../formats/cib/xml.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { bytesOf } from '../../formats/input/files.ts'
import { type Fidelity, xmlTextIn } from '../../formats/input/xml-text.ts'
import { unpacked } from '../../formats/packed.ts'
import type { Validation } from '../../runtime/resources/admission.ts'
import type { Member } from '../../runtime/resources/cluster.ts'
import { print } from '../../specs/print.ts'

interface Loaded {
  readonly text: string
  readonly diagnostics: readonly Diagnostic[]
  /** For a person on stderr: the diagnostics, or why the file cannot be read. */
  readonly findings: string
}

/** Without `root` it is no CIB, and `findings` says why, with the place. */
export interface OpenedCib extends Loaded {
  readonly root: Element | undefined
}

/** Without `cluster` it cannot be run, and `findings` says why, with the place. */
export interface LoadedCib extends Loaded {
  readonly cluster: Cluster | undefined
}

/** The CIB in a file, or on standard input for `-`: XML or the text of pcs or crm, packed or not. Never throws. */
export async function openCib(file: string): Promise<OpenedCib> {
  // Loading the readers of text takes longer than a small decision.
  const read = async (text: string) =>
    (isXml(text) ? readCib : (await import('../../formats/cib/read-posted.ts')).readPosted)(text, file)
  return { root: undefined, ...(await loaded(file, 'lossy', read)) }
}

/** The same for nodes that are to run it. They take only XML, in which nothing is assumed. */
export async function loadCib(
  file: string,
  members: readonly Member[],
  validation: Validation = {},
  fidelity: Fidelity = 'lossy',
): Promise<LoadedCib> {
  const toolsOf = (await import('../../runtime/resources/agents/tools.ts')).installedTools()
  const { admit } = await import('../../runtime/resources/admission.ts')
  return {
    cluster: undefined,
    ...(await loaded(file, fidelity, async text => admit(text, file, members, { toolsOf, ...validation }))),
  }
}

async function loaded<T extends Pick<Loaded, 'diagnostics'>>(
  file: string,
  fidelity: Fidelity,
  read: (text: string) => Promise<T>,
): Promise<Loaded | (Loaded & T)> {
  let text: string
  try {
    text = xmlTextIn(unpacked(bytesOf(file, limits.characters), limits.characters), fidelity)
  } catch (error) {
    const findings = `muster: the CIB ${file} cannot be read: ${(error as Error).message}\n`
    return { text: '', diagnostics: [], findings }
  }
  const found = await read(text)
  const findings = found.diagnostics.length === 0 ? '' : print(found.diagnostics, new Map([[file, masked(text)]]))
  return { ...found, text, findings }
}

/** By the names that a CIB has for them. */
export function membersOf({ nodes }: CorosyncConf): readonly Member[] {
  return nodes.map(({ id, name, address }) => ({ id, name: name ?? address }))
}
