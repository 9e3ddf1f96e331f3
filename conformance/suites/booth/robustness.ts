import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { makeTrialCertificates } from '../../../src/runtime/ring/tls/trial-certificates.ts'
import type { MemberStatus } from '../../../src/runtime/tickets/member.ts'
import { a, addresses, arbitrator, b, key, Members, type Program, port, times } from './members.ts'
import { mutationsCommand } from './mutations.ts'
import type { Checks, Scenario } from './scenario.ts'

const hour = 3_600_000

function playing(play: (members: Members, checks: Checks) => Promise<void>): Scenario['play'] {
  return (checks, folder) => Members.with(checks, folder, members => play(members, checks))
}

/** The first site is Muster, and owns the ticket. */
async function granted(
  members: Members,
  others: Program,
  flags: (member: string) => string[] = () => [],
): Promise<void> {
  await Promise.all(addresses.map(one => members.start(one, one === a ? 'muster' : others, ...flags(one))))
  await members.ask(a, { do: 'ticket-grant', ticket: 'shop' })
  await members.ownedBy(a)
}

function tls(members: Members, name: string): string[] {
  execFileSync('chown', ['-R', '65534', members.file(name.split('/')[0] as string)])
  return ['--registry', '--tls', members.file(name)]
}

async function trialCertificates(members: Members, checks: Checks, folder: string): Promise<void> {
  const { ok, output } = await members.muster('certificates', members.conf, members.file(folder))
  checks.expect('muster certificates succeeds', ok, output)
}

function clockSteps(others: Program, secured: boolean): Scenario['play'] {
  return playing(async (members, checks) => {
    if (secured) await trialCertificates(members, checks, 'tls')
    await granted(members, others, one => (secured ? tls(members, `tls/${one}`) : []))
    const step = async (member: string, offset: number, logged: RegExp): Promise<void> => {
      writeFileSync(members.file(member, 'offset'), String(offset))
      members.process(member).signal('SIGUSR2')
      await members.logs(member, logged)
    }
    await members.keeps(a, () => step(a, hour, /the clock was stepped by \+3600 s/))
    await members.keeps(a, () => step(a, -hour, /the clock was stepped by -7200 s/))
    if (others === 'boothd') return
    await members.keeps(a, () => Promise.all([step(b, hour, /by 3600 s/), step(arbitrator, -hour, /by -3600 s/)]))
  })
}

/** The other site comes back with one unusable certificate after another, and then with its own. */
const certificates = playing(async (members, checks) => {
  const now = Date.now()
  const valid = addresses.map(name => ({ name, addresses: [name], from: now - hour, until: now + 1000 * hour }))
  const expired = { name: 'expired', addresses: [b], from: now - 2 * hour, until: now - hour }
  makeTrialCertificates(members.file('tls'), [...valid, expired])
  await trialCertificates(members, checks, 'foreign')
  // It trusts the others, so that it is they who refuse.
  const authorities = ['foreign', 'tls'].map(one => readFileSync(members.file(one, b, 'ca.pem'), 'utf8'))
  writeFileSync(members.file('foreign', b, 'ca.pem'), authorities.join(''))
  await granted(members, 'muster', one => tls(members, `tls/${one}`))
  await members.keeps(a, async () => {
    for (const [folder, logged] of [
      [`foreign/${b}`, /refused .*: its certificate does not verify against ca.pem/],
      ['tls/expired', /refused .*: its certificate expired on /],
    ] as const) {
      await members.stop(b)
      await members.start(b, 'muster', ...tls(members, folder))
      await members.logs(a, logged)
    }
    await members.logs(b, /cert.pem expired on .* replace it and run muster reload/)
    cpSync(members.file('tls', b), members.file('tls/expired'), { recursive: true })
    execFileSync('chown', ['-R', '65534', members.file('tls')])
    await members.ask(b, { do: 'reload' })
    await checks.until('the site has reconnected', async () =>
      (await members.client('booth list', b)).output.includes(a),
    )
    await members.stop(arbitrator)
    const sent = await members.run(...mutations(300, 0, port + 1))
    checks.expect('the mutations are sent', sent.ok, sent.output)
    await members.logs(a, /TLS handshake with .* failed/)
  })
})

/** The owner's own certificate expires while it runs, and the operator first installs another member's. */
const ownCertificate = playing(async (members, checks) => {
  const now = Date.now()
  const until = (name: string): number => now + (name === a ? 45_000 : 1000 * hour)
  const subjects = addresses.map(name => ({ name, addresses: [name], from: now - hour, until: until(name) }))
  makeTrialCertificates(members.file('tls'), subjects)
  await granted(members, 'muster', one => tls(members, `tls/${one}`))
  await members.keeps(a, async () => {
    await members.logs(a, /cert.pem expired on .*: other members refuse new connections/)
    cpSync(members.file('tls', b), members.file('tls', a), { recursive: true })
    execFileSync('chown', ['-R', '65534', members.file('tls')])
    const { ok, output } = await members.muster('reload', '--state', members.file(a, 'state'))
    checks.expect('the reload is refused with its cause', !ok && output.includes(`must name ${a}`), output)
  })
})

/** The port for booth's clients has no certificates, so without a key it changes nothing. */
const clientsUnderTls = playing(async (members, checks) => {
  members.configure(`ticket = "shop"\n${times}`, null)
  await trialCertificates(members, checks, 'tls')
  await granted(members, 'muster', one => tls(members, `tls/${one}`))
  checks.matches('booth lists', (await members.client('booth list', a)).output, new RegExp(`leader: ${a}`))
  await members.keeps(a, async () => {
    checks.matches(
      'the revoke is refused',
      (await members.client('booth revoke shop', a)).output,
      /authentication error/,
    )
    await members.logs(a, /with --tls, changes need an authfile/)
  })
})

const seed = Number(process.env.MUSTER_SEED ?? 1)

function mutations(connections: number, datagramsEach: number, at: number = port): string[] {
  return mutationsCommand({ to: a, from: b, port: at, key: key.toString('hex'), seed, connections, datagramsEach })
}

function mutated(connections: number): Scenario['play'] {
  const datagrams = 9 * connections
  return playing(async (members, checks) => {
    await granted(members, 'boothd')
    const megabytes = (field: string): number => {
      const status = readFileSync(`/proc/${members.process(a).pid()}/status`, 'utf8')
      return Math.round(Number(new RegExp(`${field}:\\s*(\\d+)`).exec(status)?.[1]) / 1024)
    }
    const before = megabytes('VmRSS')
    await members.keeps(a, async () => {
      const sent = await members.run(...mutations(connections, 9))
      checks.expect('the mutations are sent', sent.ok, sent.output)
    })
    const { counters } = (await members.ask(a, { do: 'status' })) as MemberStatus
    const drops = Object.entries(counters).filter(([name]) => !['sent', 'received'].includes(name))
    const dropped = drops.reduce((sum, [, count]) => sum + count, 0)
    const [peak, log] = [megabytes('VmHWM'), members.log(a)]
    const lines = log.split('\n').filter(line => /dropped|refused/.test(line)).length
    checks.notes.push(
      `seed ${seed}: ${connections} mutated requests, ${dropped} of ${datagrams} datagrams counted as dropped; ` +
        `memory ${before} MB, at most ${peak} MB; ${lines} log lines`,
    )
    checks.expect('the member has seen the datagrams', dropped > 0.9 * datagrams, JSON.stringify(counters))
    checks.expect('its memory is bounded', peak < before + 100, `${before} MB, then ${peak} MB`)
    checks.expect('its log is bounded', lines < 250, `${lines} lines`)
    checks.matches(
      'the log names the cause',
      log,
      new RegExp(`dropped a message in the name of ${b}: its MAC is wrong`),
    )
    checks.matches('also for requests', log, /refused a request from \S+ its MAC is wrong/)
    checks.matches('booth peers counts them', (await members.client('booth peers', a)).output, /authfail:[1-9]\d\d/)
  })
}

export const robustnessScenarios: Readonly<Record<string, Scenario>> = {
  certificates: { play: certificates },
  own_certificate: { play: ownCertificate, nightly: true },
  clients_under_tls: { play: clientsUnderTls, nightly: true },
  clock_steps: { play: clockSteps('boothd', false) },
  clock_steps_all: { play: clockSteps('muster', false), nightly: true },
  clock_steps_tls: { play: clockSteps('muster', true), nightly: true },
  mutations: { play: mutated(2000) },
  million: { play: mutated(100_000), nightly: true },
}
