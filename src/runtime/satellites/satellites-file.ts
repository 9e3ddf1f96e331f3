import { readFileSync, statSync } from 'node:fs'
import { isIP } from 'node:net'
import path from 'node:path'
import type { NodeId } from '../../core/machine.ts'
import { canonicalAddress } from '../../formats/addresses.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { maxSatellites, type SatelliteConf } from '../../formats/satellite-options.ts'

export type { SatelliteConf }

/** The satellites of a cluster, from a corosync.conf or from a file of their own. */
export interface SatellitesFile {
  readonly file: string
  /** The path of the key that both sides authenticate with. */
  readonly key: string
  readonly satellites: ReadonlyMap<NodeId, SatelliteConf>
  /** The ids in the nodelist of the same corosync.conf; empty for a separate satellites file. */
  readonly ring: readonly NodeId[]
  /** The maximum number of satellites, for each ring node that has a limit. */
  readonly capacities: ReadonlyMap<NodeId, number>
}

/** One `FILE:LINE:COLUMN: message` for each error. */
export type SatellitesFileErrors = { readonly wrong: readonly string[] }

const maxFileSize = 2 ** 20
const highestId = 0xffff_ffff

/** The satellites in the section `satellites` of a corosync.conf; none if it has no such section. */
export function satellitesIn({ file, totem, nodes: ring, satellites }: CorosyncConf): SatellitesFile {
  const { keyfile = totem.keyfile, nodes = [], capacities = new Map() } = satellites ?? {}
  return {
    file,
    key: keyfile,
    satellites: new Map(nodes.map(one => [one.id, one])),
    ring: ring.map(one => one.id),
    capacities,
  }
}

/** Only a corosync.conf has sections. An unreadable file counts as a satellites file, whose reader reports the error. */
export function isCorosyncConf(file: string): boolean {
  try {
    return statSync(file).size <= 4 * maxFileSize && /^[ \t]*\w+[ \t:]*\{/m.test(readFileSync(file, 'latin1'))
  } catch {
    return false
  }
}

export function readSatellitesFile(file: string): SatellitesFile | SatellitesFileErrors {
  let text: string
  try {
    if (statSync(file).size > maxFileSize)
      return { wrong: [`${file}: a satellites file must not exceed ${maxFileSize} bytes`] }
    text = readFileSync(file, 'utf8')
  } catch (error) {
    return { wrong: [`${file}: cannot be read: ${(error as Error).message}`] }
  }
  return parseSatellites(text, file)
}

interface Word {
  readonly text: string
  readonly column: number
}

export function parseSatellites(text: string, file: string): SatellitesFile | SatellitesFileErrors {
  const wrong: string[] = []
  const satellites = new Map<NodeId, SatelliteConf>()
  const endpoints = new Map<string, number>()
  let key: string | undefined
  for (const [i, raw] of text.split('\n').entries()) {
    const line = i + 1
    const refuse = (word: Word, why: string) => void wrong.push(`${file}:${line}:${word.column}: ${why}`)
    const words = wordsOf(raw)
    const [first, ...rest] = words
    if (!first) continue
    if (first.text === 'key') {
      const [name, extra] = rest
      if (!name) refuse(first, 'expected a key file, as in: key /etc/corosync/authkey')
      else if (extra) refuse(extra, 'expected only one key file')
      else if (key !== undefined) refuse(first, 'duplicate key line')
      else key = path.resolve(path.dirname(file), name.text)
    } else if (first.text === 'satellite') {
      const made = satelliteOf(first, rest, line, refuse)
      if (!made) continue
      const endpoint = `${made.address} ${made.port}`
      const [same, taken] = [satellites.get(made.id), endpoints.get(endpoint)]
      if (same) refuse(rest[0] as Word, `satellite ${made.id} is already defined on line ${same.line}`)
      else if (taken !== undefined) refuse(rest[1] as Word, `satellite ${taken} already uses this address`)
      else {
        satellites.set(made.id, made)
        endpoints.set(endpoint, made.id)
      }
    } else refuse(first, `expected key or satellite, found ${JSON.stringify(first.text.slice(0, 40))}`)
  }
  if (wrong.length > 0) return { wrong: wrong.slice(0, 20) }
  if (key === undefined) return { wrong: [`${file}: missing a key line, as in: key /etc/corosync/authkey`] }
  if (satellites.size === 0)
    return { wrong: [`${file}: missing a satellite line, as in: satellite 101 10.0.1.1:5420 1 2`] }
  if (satellites.size > maxSatellites) return { wrong: [`${file}: more than ${maxSatellites} satellites`] }
  return { file, key, satellites, ring: [], capacities: new Map() }
}

function satelliteOf(
  first: Word,
  [id, at, ...parents]: readonly Word[],
  line: number,
  refuse: (word: Word, why: string) => void,
): SatelliteConf | undefined {
  if (!id || !at) return void refuse(first, 'expected an id and an address, as in: satellite 101 10.0.1.1:5420 1 2')
  const ids = [id, ...parents]
  const bad = ids.find(word => idOf(word) === undefined)
  if (bad) return void refuse(bad, `an id must be an integer from 1 to ${highestId}, not ${JSON.stringify(bad.text)}`)
  const twice = parents.find((word, i) => parents.findIndex(one => idOf(one) === idOf(word)) < i)
  if (twice) return void refuse(twice, `duplicate parent ${twice.text}`)
  const endpoint = parseEndpoint(at.text)
  if (!endpoint)
    return void refuse(at, `${JSON.stringify(at.text)} is not an address and port, as in 10.0.1.1:5420 or [::1]:5420`)
  return { id: Number(id.text), ...endpoint, parents: parents.map(word => Number(word.text)), line }
}

function idOf({ text }: Word): NodeId | undefined {
  const id = /^[0-9]{1,10}$/.test(text) ? Number(text) : 0
  return id >= 1 && id <= highestId ? id : undefined
}

function parseEndpoint(text: string): { readonly address: string; readonly port: number } | undefined {
  const [, six, four, digits] = /^(?:\[([^\]]*)\]|([^:]*)):([0-9]{1,5})$/.exec(text) ?? []
  const port = Number(digits)
  if (!(port >= 1 && port <= 65_535) || isIP(six ?? four ?? '') !== (six === undefined ? 4 : 6)) return undefined
  return { address: canonicalAddress(six ?? four ?? ''), port }
}

/** Splits a line into words with their columns, ignoring a `#` comment. */
function wordsOf(line: string): Word[] {
  const code = line.replace(/#.*/, '')
  return [...code.matchAll(/\S+/g)].map(found => ({ text: found[0], column: found.index + 1 }))
}

/** Returns an error for each satellite that has the id of a ring node, or a parent that is not a ring node. */
export function checkAgainstRing(
  { file, satellites }: SatellitesFile,
  nodes: readonly NodeId[],
  conf: string,
): readonly string[] {
  const ring = new Set(nodes)
  return [...satellites.values()].flatMap(({ id, parents, line }) => {
    const unknownParent = parents.find(parent => !ring.has(parent))
    return [
      ...(ring.has(id)
        ? [`${file}:${line}: satellite ${id} is a node of ${conf}; satellites and ring nodes need distinct ids`]
        : []),
      ...(unknownParent === undefined ? [] : [`${file}:${line}: parent ${unknownParent} is not a node of ${conf}`]),
    ]
  })
}
