/* Follows "The same cluster with PostgreSQL" in src/docs/resources.md. */
import path from 'node:path'
import { shellWord } from '../../../src/core/shell.ts'
import { type Guests, imageFolder } from '../../lab/guests/lab.ts'
import { commandsOf, guestsOf, Section, withOwnValues } from './guide.ts'
import { expectFenced } from './scenario.ts'

const chapter = (heading: string): Section => new Section('resources.md', heading)

/** For what depends on several calls of the agent. */
export const patienceMs = 900_000

/** What an operator reads from `muster resource status`. */
export interface Seen {
  readonly online: readonly number[]
  readonly primary: number | undefined
  /** The promotion scores, in the order of the guests. One that is not set is NaN. */
  readonly scores: readonly number[]
}

function seenIn(status: string, lab: Guests): Seen {
  const idsIn = (text = ''): number[] => [...text.matchAll(/g(\d)/g)].map(([, id]) => Number(id))
  return {
    online: [...status.matchAll(/^ *\* (?:Online|Standby): \[.*\]/gm)].flatMap(([line]) => idsIn(line)),
    primary: idsIn(/Promoted g\d/.exec(status)?.[0])[0],
    scores: lab.ids.map(id => Number(new RegExp(`\\* g${id}:.*\\bmaster-db=(-?\\d+)`).exec(status)?.[1])),
  }
}

/** Repeats a command that prints the status, until that meets a condition. */
export function untilStatus(
  lab: Guests,
  guest: number,
  what: string,
  holds: (seen: Seen) => boolean,
  command = 'muster resource status',
): Promise<void> {
  return lab.until(
    what,
    async () => holds(seenIn((await lab.attempt(guest, `sleep 5; ${command}`)).output, lab)),
    patienceMs,
  )
}

export function untilReplicating(lab: Guests, primary: number): Promise<void> {
  const what = `g${primary} is the primary, and all scores are positive`
  return untilStatus(lab, primary, what, seen => seen.primary === primary && seen.scores.every(score => score > 0))
}

function untilOnline(lab: Guests): Promise<void> {
  return untilStatus(lab, 1, 'all nodes are online', seen => seen.online.length === lab.ids.length)
}

/** Removes what the image has of a cluster, and lets g1 reach the others by ssh. The package files stay in /root. */
export async function emptyMachines(lab: Guests, version: string): Promise<void> {
  await lab.write('/etc/apt/apt.conf.d/90lab', 'APT::Get::Assume-Yes "true";\nDpkg::Use-Pty "false";\n')
  await lab.each(
    `apt-get -qq purge muster-ha corosync pacemaker pacemaker-cli-utils; rm -rf /etc/corosync /etc/muster
    mv muster-ha.deb muster-ha_${version}_amd64.deb`,
  )
  await lab.act('put', 1, path.join(imageFolder, 'key'), '/root/.ssh/id_ed25519')
  await lab.write('/root/.ssh/config', 'StrictHostKeyChecking no\n', [1])
}

/** Installs the release `version`, starts the nodes, and tests the fence device of each. */
export async function formCluster(lab: Guests, version: string): Promise<void> {
  const section = chapter('Form the cluster, and test fencing')
  for (const block of section.blocks('sh', 2))
    await lab.each(block.replace(/muster-ha_[\d.]+_/, `muster-ha_${version}_`), guestsOf(block, lab.ids))
  // Guests share the machine's processors. The test is also faster than the kernel's writeback, which a person is not.
  await lab.each(`sed -i '/^totem {/a token: 10000' /etc/corosync/corosync.conf; sync`)
  const start = section.quotes('systemctl start muster')
  await lab.each(start)
  await untilOnline(lab)

  const [device = ''] = new Section('fencing.md', 'Add a fence device').blocks('sh', 1)
  for (const id of lab.ids) await lab.on(1, device.replaceAll('g1', `g${id}`).replace('113.1', `113.${id}`))
  for (const id of lab.ids) {
    await lab.on((id % lab.ids.length) + 1, `${section.quotes('muster fence reboot')} g${id}`)
    await lab.act('await', id)
    await lab.on(id, start)
    await untilOnline(lab)
  }
  expectFenced(lab, 'g1', 'g2', 'g3')
}

function asPostgres(lab: Guests, guest: number, script: string): Promise<string> {
  const [variables] = chapter('Set up replication').blocks('sh', 6)
  const all = `set -e; ${variables}\n${withOwnValues(script, guest)}`
  return lab.on(guest, `runuser -l postgres -c ${shellWord(all)}`)
}

/** The page leaves the clients' access to the reader. */
const forClient = `echo 'host all postgres 10.78.0.254/32 trust' >>$PGDATA/pg_hba.conf
  psql -c 'SET synchronous_commit = local' -c 'CREATE TABLE rows (n int)'`

export async function createDatabase(lab: Guests): Promise<void> {
  const [, primary = '', ...others] = chapter('Set up replication').blocks('sh', 6)
  for (const block of [`${primary}\n${forClient}`, ...others])
    await Promise.all(guestsOf(block, lab.ids).map(guest => asPostgres(lab, guest, block)))
  for (const block of chapter('Give the database to the cluster').blocks('sh', 1))
    await lab.each(block, guestsOf(block, lab.ids))
  await untilReplicating(lab, 1)
  await lab.each('sync')
}

/** The commands of the rehearsal move the primary to g3. */
export async function switchOver(lab: Guests): Promise<void> {
  const [transcript = ''] = chapter('A planned switchover').blocks('text', 1)
  await lab.on(1, commandsOf(transcript))
  await untilReplicating(lab, 3)
}

/** Returns the new primary. */
export async function failOver(lab: Guests, primary: number): Promise<number> {
  const other = (primary % lab.ids.length) + 1
  await lab.on(other, `${chapter('Give the database to the cluster').quotes('muster fence reboot')} g${primary}`)
  let successor = primary
  await untilStatus(lab, other, 'another node is promoted', seen => {
    successor = seen.primary ?? primary
    return successor !== primary
  })
  return successor
}

export async function rebuild(lab: Guests, oldPrimary: number): Promise<void> {
  const section = chapter('After a failover')
  await lab.act('await', oldPrimary)
  for (const block of section.blocks('sh', 1)) await asPostgres(lab, oldPrimary, block)
  await lab.on(oldPrimary, section.quotes('systemctl start muster'))
  // Its score from before the fencing is still in the CIB, so only the database can show that it replicates.
  await lab.prints(
    oldPrimary,
    `runuser -l postgres -c "psql -Atc 'SELECT status FROM pg_stat_wal_receiver'"`,
    /^streaming/,
    patienceMs,
  )
}
