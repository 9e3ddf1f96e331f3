import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { packageRoot } from '../../../src/specs/load.ts'
import { addNamespace, missingForNamespaces, removeNamespace, runIn } from '../../lab/namespaces.ts'
import { type SuiteResult, skipped } from '../suite.ts'

const suite = 'tickets-live'
const space = `tk-${process.pid}`
const [own, other, arbitrator] = ['127.0.0.11', '127.0.0.12', '127.0.0.13']
const nobody = ['setpriv', '--reuid', '65534', '--regid', '65534', '--clear-groups']

/** Stands in for a cluster: what it was told last is in a file. boothd asks first whether several things can be said at once (4: yes). */
const crmTicket = `#!/bin/sh
case " $* " in *" -q "*) exit 105 ;; *" --force "*) ;; *) exit 4 ;; esac
case " $* " in *" -g "*) echo granted ;; *) echo revoked ;; esac > "$TICKET_STATE"
`
const conf = (key: string) => `port = 19929
authfile = ${key}
site = ${own}
site = ${other}
arbitrator = ${arbitrator}
ticket = "shop"
  expire = 4000ms
  timeout = 300ms
  retries = 3
  acquire-after = 500ms
`

/** A site of Muster beside a site and an arbitrator of boothd, on a loopback of their own: grant, isolate the owner, heal. */
export async function ticketsLive(): Promise<SuiteResult> {
  const missing = missingForNamespaces('boothd', 'setpriv')
  if (missing !== undefined) return skipped(suite, missing)
  const folder = mkdtempSync(path.join(tmpdir(), 'tickets-'))
  const children: ChildProcess[] = []
  const inside = (...command: string[]) => runIn(space, ...command)
  const failures: { name: string; lines: string[] }[] = []
  let looks = 0
  const state = (member: string) => path.join(folder, member, 'ticket')
  const granted = (member: string) => existsSync(state(member)) && readFileSync(state(member), 'utf8') === 'granted\n'

  /** Within a few leases one of them has it, and never both on the way. */
  async function comesTo(name: string, mine: boolean, theirs: boolean): Promise<void> {
    looks++
    for (let i = 0; i < 300; i++) {
      const now = [granted(own), granted(other)]
      if (now[0] && now[1]) break
      if (now[0] === mine && now[1] === theirs) return
      await sleep(100)
    }
    failures.push({ name, lines: [`granted at ${own}: ${granted(own)}, at ${other}: ${granted(other)}`] })
  }

  function start(member: string, command: readonly string[]): void {
    const env = { ...process.env, PATH: `${folder}:${process.env.PATH}`, TICKET_STATE: state(member) }
    children.push(spawn('ip', ['netns', 'exec', space, ...nobody, ...command], { env, stdio: 'ignore' }))
  }

  try {
    addNamespace(space)
    const [file, key] = [path.join(folder, 'booth.conf'), path.join(folder, 'key')]
    writeFileSync(file, conf(key))
    // boothd reads 64 bytes, and does not trim a binary key.
    writeFileSync(key, Buffer.from(`${'\xf0'.repeat(63)}\nignored`, 'latin1'), { mode: 0o600 })
    execFileSync('chown', ['65534', key])
    writeFileSync(path.join(folder, 'crm_ticket'), crmTicket)
    for (const one of [folder, path.join(folder, 'crm_ticket')]) chmodSync(one, 0o755)
    for (const one of [own, other, arbitrator]) {
      mkdirSync(path.join(folder, one))
      chmodSync(path.join(folder, one), 0o777)
    }
    for (const one of [other, arbitrator])
      start(one, ['boothd', 'daemon', '-S', '-D', '-s', one, '-c', file, '-l', path.join(folder, one, 'lock')])
    const muster = [process.execPath, path.join(packageRoot(), 'dist', 'src', 'cli', 'main.js')]
    const at = path.join(folder, own, 'state')
    start(own, [...muster, 'node', '--config', file, '--id', '1', '--state', at])
    for (let i = 0; i < 300 && !existsSync(path.join(at, 'control')); i++) await sleep(100)
    inside(...muster, 'ticket', 'grant', 'shop', '--state', at)
    await comesTo('granted here', true, false)
    inside(...muster, 'ticket', 'revoke', 'shop', '--state', at)
    await sleep(6000)
    await comesTo('revoked: boothd does not take it over', false, false)
    inside(...muster, 'ticket', 'grant', 'shop', '--state', at)
    await comesTo('granted again', true, false)
    for (const way of [
      ['-s', own, '!', '-d', own],
      ['-d', own, '!', '-s', own],
    ])
      inside('iptables', '-I', 'INPUT', '-p', 'udp', ...way, '-j', 'DROP')
    await comesTo('the owner is cut off: the other site takes over', false, true)
    inside('iptables', '-F')
    await sleep(3000)
    await comesTo('the network heals: it stays there', false, true)
    looks++
    const told = inside(...muster, 'ticket', 'list', '--state', at)
    if (!told.includes(other)) failures.push({ name: 'the old owner follows the new one', lines: [told.trim()] })
  } catch (error) {
    failures.push({ name: 'the scene', lines: [(error as Error).message] })
  } finally {
    for (const child of children) child.kill()
    await sleep(500)
    for (const child of children) child.kill('SIGKILL')
    removeNamespace(space)
    rmSync(folder, { recursive: true, force: true })
  }
  return { suite, matched: failures.length === 0 ? 1 : 0, played: 1, looks, failures, leftOut: [] }
}
