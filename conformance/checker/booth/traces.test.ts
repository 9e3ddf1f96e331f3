import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import type { Named } from '../../../src/core/machine.ts'
import { rec } from '../../../src/core/value.ts'
import { type BoothConf, readBoothConf } from '../../../src/formats/booth/booth-conf.ts'
import type { TicketConf } from '../../../src/formats/booth/tickets.ts'
import { createHost, type Host } from '../../../src/runtime/host/host.ts'
import { ticketNode } from '../../../src/runtime/tickets/configure.ts'
import { fromDatagram, toDatagram } from '../../../src/runtime/tickets/messages.ts'
import { loadDaemonSpecs } from '../../../src/spec-loader/daemons.ts'
import { linkMachines } from '../../../src/spec-loader/load.ts'
import { conform } from '../traces/conform.ts'
import { linkRelease } from '../traces/linked-release.ts'
import { report } from '../traces/report.ts'
import { hasSend } from './traces.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-booth-'))
afterAll(() => rmSync(folder, { recursive: true }))
const { program } = await loadDaemonSpecs()
if (!program) throw new Error('the specs have errors')
const [machineOf, release] = [await linkMachines(program), await linkRelease(program)]
const text = 'site = 10.0.0.1\nsite = 10.0.0.2\narbitrator = 10.0.0.3\nticket = shop\nacquire-after = 60\n'
const conf = readBoothConf(text, 'booth.conf').conf as BoothConf
const ids = conf.members.map(one => one.id as number)

/** The owner falls silent, and `ms` later the others' timers make the second site take over. The wire carries whole seconds.
 * Unless the run is `timed`, it counts as simulated, so that its timers may fire early. */
function takenOver(ms: number, fate: 'paused' | 'killed', timed = false): string {
  const lines: string[][] = ids.map(() => [])
  const flight: (() => void)[] = []
  let now = 0
  const hosts = ids.map((self, i) => {
    const mode = { keeps: 'Registry', reports: false, watches: false, floating: false } as const
    const made = ticketNode(machineOf, conf, conf.tickets[0] as TicketConf, self, mode)
    if ('refused' in made) throw new Error(made.refused.join())
    const send = (to: number, message: Named): void => {
      const received = fromDatagram(toDatagram(message, self, 'shop', false), new Set(ids), false) as Named
      if (now < ms || to !== ids[0]) flight.push(() => hosts[ids.indexOf(to)]?.deliver(self, received))
    }
    const idle = (): void => undefined
    const ports = { now: () => now, send, after: () => idle, choose: Math.min, save: idle, observe: idle }
    return createHost(
      made.node,
      { ...ports, record: line => lines[i]?.push(line) },
      { incarnation: 0, changes: true, onHalt: idle, ...(!timed && { model: 'MemberRecorded' }) },
    )
  }) as [Host, Host, Host]
  const settle = (): void => {
    for (now++; flight.length > 0; now++) flight.shift()?.()
  }
  for (const host of hosts) host.start()
  hosts[0].sendSignal(rec({ kind: 'GrantTicket', immediate: false }))
  settle()
  now = ms
  hosts[2].fire('Ticket', rec({ kind: 'expires' }))
  for (const kind of ['expires', 'delay', 'again']) {
    hosts[1].fire('Ticket', rec({ kind }))
    settle()
  }
  expect(hosts.map(host => host.state()[0])).toMatchObject([{ granted: true }, { granted: true }, {}])
  if (fate === 'paused') hosts[0].fire('Ticket', rec({ kind: 'expires' }))
  const files = ids.map(id => path.join(folder, `${id}.jsonl`))
  for (const [i, file] of files.entries()) writeFileSync(file, `${lines[i]?.join('\n')}\n`)
  return report(conform(files, release))
}

test.each(['paused', 'killed'] as const)('the grant of an owner that is %s counts until its lease ends', fate => {
  expect(takenOver(660_000, fate)).not.toMatch(/rejected|undetermined/)
  expect(takenOver(500_000, fate)).toMatch(/rejected.* of node 10\.0\.0\.2.*\n.*oneOwner/)
})

test('a lease that ends early is rejected at its timer', () => {
  expect(takenOver(500_000, 'killed', true)).toMatch(/the timer expires fired early.* at least 660000 ms/)
})

test('of the messages of a member, only Unlisted needs no recorded send', () => {
  const member = { stack: { name: 'TicketMember', machines: [{ name: 'Ticket' }] } }
  const kinds = ['Unlisted', 'Ack'].filter(kind => hasSend(member, { kind: 'message', from: 1, message: { kind } }))
  expect(kinds).toEqual(['Ack'])
})
