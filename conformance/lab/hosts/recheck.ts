import { existsSync } from 'node:fs'
import { type ExpectedVerdict, recheckFiles, recheckStores, storesFlushed } from '../recheck.ts'
import type { Host } from './host.ts'
import type { Lab } from './lab.ts'

/** Checks the stores of one cluster, and any files of `--trace /var/log/trace.jsonl`. Returns the failures. */
export async function recheckCluster(hosts: readonly Host[], expected?: ExpectedVerdict): Promise<string[]> {
  const ofMuster = hosts.filter(host => host.log('muster.log') !== '')
  if (ofMuster.length === 0) return []
  const options = { expected, mixed: ofMuster.some(host => host.log('corosync.log').includes('Corosync Cluster')) }
  const files = traceFiles(hosts, 'trace.jsonl')
  return [
    ...(await recheckStores(ofMuster.map(stateFolders), { ...options, only: 'node' })),
    ...(files.length > 0 ? await recheckFiles(files, options) : []),
  ]
}

/** Ends a lab of one cluster, and returns the failures of its recheck. */
export async function closeAndRecheck(lab: Lab): Promise<string[]> {
  await storesFlushed()
  await lab.close()
  const failures = await recheckCluster(lab.hosts)
  return failures.length > 0 ? [`in ${lab.folder}:`, ...failures] : []
}

/** The verdicts that are not `accepted` in a scenario with several sites. */
export interface ExpectedAtSites {
  readonly firstSite?: ExpectedVerdict
  readonly tickets?: ExpectedVerdict
}

/** Checks the cluster of each site, and the ticket members on all hosts. Returns the failures. */
export async function recheckSites(
  sites: readonly (readonly Host[])[],
  all: readonly Host[],
  { firstSite, tickets }: ExpectedAtSites = {},
): Promise<string[]> {
  const clusters = await Promise.all(sites.map((site, i) => recheckCluster(site, i === 0 ? firstSite : undefined)))
  return [...clusters.flat(), ...(await recheckStores(all.map(stateFolders), { only: 'ticket', expected: tickets }))]
}

/** The files of `--trace /var/log/NAME` that exist, with the rotated ones. */
export function traceFiles(hosts: readonly Host[], name: string): string[] {
  return hosts.flatMap(host => [host.disk(`log/${name}.1`), host.disk(`log/${name}`)]).filter(existsSync)
}

function stateFolders(host: Host): string {
  return host.disk('lib')
}
