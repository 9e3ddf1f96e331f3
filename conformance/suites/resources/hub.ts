import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import type { CorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { printCorosyncConf } from '../../../src/formats/print-conf.ts'

/** The only ring node where the scenarios run on satellites. */
export const hub = 'delta'
export const hubId = 4
const satellites = ['alpha', 'beta', 'gamma']

/** Writes a corosync.conf in which all nodes but the hub are satellites. */
export async function writeHubConf(file: string, conf: CorosyncConf): Promise<void> {
  writeFileSync(`${file}.key`, randomBytes(256), { mode: 0o600 })
  const sections = conf.nodes
    .filter(one => one.name !== hub)
    .map(({ id, name, address }) => `satellite {\nnodeid: ${id}\nname: ${name}\naddr: ${address}\n}\n`)
  const ring = printCorosyncConf({ ...conf, nodes: conf.nodes.filter(one => one.name === hub) })
  writeFileSync(file, `${ring}satellites {\nkeyfile: ${file}.key\n${sections.join('')}}\n`)
}

/** Adds the satellites to a CIB of `cibOf`. Agents cannot set promotion scores there, so the CIB has them. */
export function withSatellites(cib: string): string {
  const nodes = satellites.map(
    (name, i) => `<node id="${i + 1}" uname="${name}" type="remote"><instance_attributes id="of-${name}">
      <nvpair id="score-${name}" name="master-db" value="${i === 0 ? 10 : 5}"/></instance_attributes></node>`,
  )
  const ban = `<rsc_location id="not-on-hub" rsc-pattern="!^power$" node="${hub}" score="-INFINITY" resource-discovery="never"/>`
  return cib
    .replace('<nodes/>', `<nodes>${nodes.join('')}</nodes>`)
    .replace('<constraints>', `<constraints>${ban}`)
    .replace('<cluster_property_set id="options">', '$&<nvpair id="grace" name="satellite-grace" value="8s"/>')
}
