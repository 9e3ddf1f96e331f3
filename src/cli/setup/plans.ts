import { isUtf8 } from 'node:buffer'
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { edited, unifiedDiff } from '../../advise/corosync/edit.ts'
import { loadCorosyncConf, readConfText, renderDiagnostics } from '../../advise/corosync/file.ts'
import { withCibNode } from '../../advise/setup/cib-nodes.ts'
import { firstFiles } from '../../advise/setup/first-files.ts'
import { parseNode } from '../../advise/setup/new-node.ts'
import { withNode, withoutNode } from '../../advise/setup/nodelist-edits.ts'
import { withoutSatellite, withSatellite } from '../../advise/setup/satellite-edits.ts'
import { limits } from '../../formats/cib/xml.ts'
import type { CorosyncConf, NodeConf } from '../../formats/corosync-conf.ts'
import { bytesOf } from '../../formats/input/files.ts'
import { xmlTextIn } from '../../formats/input/xml-text.ts'
import type { Reader } from '../../formats/totem-crypto.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { systemFolders } from '../../runtime/control/state-folder.ts'
import { admit } from '../../runtime/resources/admission.ts'
import { usableKnet } from '../../runtime/ring/knet/settings.ts'
import { localNodeOf } from '../shared/daemon.ts'
import { membersOf } from '../shared/load-cib.ts'
import { type Draft, exists, filesBelow, installedFiles, satelliteKeyFile } from './files.ts'
import {
  type Step,
  stepsToAdd,
  stepsToAddSatellite,
  stepsToChangeKey,
  stepsToRemove,
  stepsToRemoveSatellite,
  stepsToStart,
} from './next-steps.ts'

/** The files to write, and what to tell the operator. */
export interface Plan {
  readonly conf: CorosyncConf
  /** The configuration that is edited; absent for a new cluster. */
  readonly before?: CorosyncConf
  readonly drafts: readonly Draft[]
  /** The new files, or the edit of corosync.conf as a diff. */
  readonly preview: string
  readonly notes: readonly string[]
  readonly steps: readonly Step[]
}

/** The size that corosync-keygen gives a key. */
const keyBytes = 256

const keyDraft = (file: string): Draft => ({ file, content: randomBytes(keyBytes), mode: 0o600 })

/** Throws `WrongRequest`. */
export function newCluster(root: string, name: string, words: readonly string[]): Plan {
  const files = filesBelow(root)
  const texts = firstFiles(name, words.map(parseNode))
  const conf = validConf(texts.conf, files.conf, 'corosync')
  validConf(texts.conf, files.conf, 'Muster')
  const [error] = cibErrors(texts.cib, files.cib, conf)
  if (error !== undefined) throw new WrongRequest(`the first CIB would be invalid: ${error}`)
  const all = Object.values(installedFiles)
  const stored = path.join(root, systemFolders.node, 'current-cib.xml')
  return {
    conf,
    drafts: [
      { file: files.conf, content: Buffer.from(texts.conf), mode: 0o644 },
      keyDraft(files.key),
      // Passwords of fence devices may be added to it.
      { file: files.cib, content: Buffer.from(texts.cib), mode: 0o600 },
    ],
    preview: `==> ${files.conf} <==\n${texts.conf}\n==> ${files.cib} <==\n${texts.cib}`,
    notes: exists(stored)
      ? [
          `a node has stored a CIB in ${path.dirname(stored)}, which the new cluster adopts if it has the same machines; move that folder away on each to start from the first CIB`,
        ]
      : [],
    steps: stepsToStart(conf, { root, local: localOf(root, conf.nodes), files: all, edited: all }),
  }
}

/** Adds the node or satellite `NAME=ADDRESS`, or removes the one called `NAME`. Throws `WrongRequest`. */
export async function changedCluster(
  root: string,
  change: 'add' | 'add satellite' | 'remove',
  word: string,
): Promise<Plan> {
  const files = filesBelow(root)
  const { conf: before, text } = await presentConf(files.conf)
  const ofSatellite =
    change === 'add'
      ? undefined
      : change === 'remove'
        ? withoutSatellite(before, text, word)
        : withSatellite(before, text, parseNode(word), `/${satelliteKeyFile}`)
  const { node, edit, notes } =
    ofSatellite ?? (change === 'add' ? withNode(before, text, parseNode(word)) : withoutNode(before, text, word))
  const isRemoval = change === 'remove'
  // A file that corosync accepts must stay so, since the ring may have nodes of both kinds.
  if (readConfText(text, files.conf, 'corosync').conf) validConf(edited(text, edit), files.conf, 'corosync')
  const conf = validConf(edited(text, edit), files.conf, 'Muster')
  const content = Buffer.from(edited(text, edit), isUtf8(readFileSync(files.conf)) ? 'utf8' : 'latin1')
  // A satellite enters the CIB only once it runs, since it would be fenced otherwise.
  const cib = change === 'add satellite' ? [] : changedCib(files.cib, node, change)
  const key = path.relative('/', before.totem.keyfile ?? `/${installedFiles.key}`)
  const satelliteKey = path.relative('/', conf.satellites?.keyfile ?? `/${key}`)
  const firstKeys = conf.satellites && !before.satellites ? [satelliteKey] : []
  const keys = firstKeys.map(file => path.join(root, file)).filter(file => !exists(file))
  const origin = {
    root,
    local: localOf(root, [...new Set([...before.nodes, ...(before.satellites?.nodes ?? []), node])]),
    files: [
      ...new Set([
        installedFiles.conf,
        ...(ofSatellite ? [] : [key, installedFiles.cib]),
        ...(conf.satellites ? [satelliteKey] : []),
      ]),
    ].filter(file => firstKeys.includes(file) || exists(path.join(root, file))),
    edited: [installedFiles.conf, ...cib.map(() => installedFiles.cib), ...firstKeys],
  }
  return {
    conf,
    before,
    drafts: [{ file: files.conf, content }, ...cib, ...keys.map(keyDraft)],
    preview: unifiedDiff(text, edit, files.conf),
    notes,
    steps: ofSatellite
      ? isRemoval
        ? stepsToRemoveSatellite(conf, node, origin)
        : stepsToAddSatellite(conf, node, origin, before.satellites === undefined)
      : (isRemoval ? stepsToRemove : stepsToAdd)(conf, node, origin),
  }
}

/** Replaces the ring's key. Throws `WrongRequest`. */
export async function newKey(root: string): Promise<Pick<Plan, 'drafts' | 'steps'>> {
  const { conf } = await presentConf(filesBelow(root).conf)
  const key = path.relative('/', conf.totem.keyfile ?? `/${installedFiles.key}`)
  const knet = usableKnet(conf)
  if (!knet)
    throw new WrongRequest(
      'a ring without knet takes a new key in three restarts; see "Encrypt the ring" in the manual',
    )
  if (!exists(path.join(root, key)) || conf.knet?.key !== undefined)
    throw new WrongRequest(`the ring does not use a key in /${key}`)
  if (conf.satellites && !conf.satellites.keyfile)
    throw new WrongRequest("the satellites share the ring's key; give them a `keyfile` of their own first")
  const origin = { root, local: localOf(root, conf.nodes), files: [key], edited: [key] }
  // Without a mode, the file keeps its own, and a link to it stays.
  return {
    drafts: [{ file: path.join(root, key), content: randomBytes(keyBytes) }],
    steps: stepsToChangeKey(conf, origin),
  }
}

async function presentConf(file: string): Promise<{ readonly conf: CorosyncConf; readonly text: string }> {
  if (!exists(file)) throw new WrongRequest(`there is no ${file}; run this on a node, or give --root`)
  const { conf, text, diagnostics } = await loadCorosyncConf(file, 'Muster')
  if (!conf) throw new WrongRequest(`${file} is invalid\n${renderDiagnostics(diagnostics, file, text)}`)
  return { conf, text }
}

function validConf(text: string, file: string, reader: Reader): CorosyncConf {
  const { conf, diagnostics } = readConfText(text, file, reader)
  if (conf) return conf
  const errors = diagnostics.filter(one => one.severity === 'error').map(one => one.message)
  throw new WrongRequest(`${file} would be invalid: ${errors.join('; ')}`)
}

function cibErrors(text: string, file: string, conf: CorosyncConf): string[] {
  return admit(text, file, membersOf(conf)).diagnostics.flatMap(one => (one.severity === 'error' ? [one.message] : []))
}

function changedCib(file: string, node: NodeConf, change: 'add' | 'remove'): Draft[] {
  if (!exists(file)) return []
  const text = cibTextOf(file)
  const changed = withCibNode(text, node, change)
  return changed === text ? [] : [{ file, content: Buffer.from(changed) }]
}

function cibTextOf(file: string): string {
  try {
    return xmlTextIn(bytesOf(file, limits.characters))
  } catch (error) {
    throw new WrongRequest(`the CIB ${file} cannot be read: ${(error as Error).message}`)
  }
}

function localOf(root: string, nodes: readonly Pick<NodeConf, 'id' | 'address'>[]): number | undefined {
  return root === '/' ? localNodeOf(nodes.map(one => [one.id, one.address])) : undefined
}
