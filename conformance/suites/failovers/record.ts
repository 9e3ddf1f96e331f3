import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Host } from '../../lab/hosts/host.ts'
import { corosyncConf, Lab } from '../../lab/hosts/lab.ts'
import { recheckCluster } from '../../lab/hosts/recheck.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import { assertRechecked } from '../../lab/recheck.ts'
import { Cluster } from '../services/cluster.ts'
import { downtime } from '../services/history.ts'
import { configuration, faults, withAllReports } from './faults.ts'

/** Where Debian's package sosreport is unpacked, if it is not installed. */
const sos = process.env.MUSTER_SOS ?? ''

/** Each leaves one tarball in the current folder. They run inside the host, and so collect its /var and its /etc/corosync. */
const collectors: Readonly<Record<string, string>> = {
  '/usr/sbin/crm_report': 'crm_report --single-node --from "$1" $PWD/crm_report',
  '/usr/sbin/crm': 'mkdir -p /var/log/crmsh /var/cache/crm; crm report -S -f "$1" $PWD/crm-report',
  [`${sos}/usr/bin/sos`]: `: >/run/sos.conf; PYTHONPATH="$2/usr/lib/python3/dist-packages" python3 "$2/usr/bin/sos" report --batch \\
    --config-file /run/sos.conf --tmp-dir $PWD --only-plugins pacemaker,corosync,logs`,
}

/** Collects a host's support archives in /var/log/reports: crm_report's, or those of all tools that are installed. */
async function collect(host: Host, since: Date, which: 'first' | 'all'): Promise<void> {
  const from = since.toISOString().replace('T', ' ').slice(0, 19)
  const scripts = Object.entries(collectors).flatMap(([program, script]) => (existsSync(program) ? script : []))
  // Not in /var/log from the start, where the next tool would search them for logs.
  for (const script of which === 'all' ? scripts : scripts.slice(0, 1))
    await host.shell(`mkdir -p /run/reports; cd /run/reports; ${script}`, from, sos)
  await host.shell('mkdir /var/log/reports; cp /run/reports/*.tar.*z /run/reports/*.tar.bz2 /var/log/reports || :')
}

/** Seconds without each resource, as the observer outside the cluster saw them. */
export type Observed = Readonly<Record<string, number | undefined>>

export const logging = {
  to_syslog: 'yes',
  to_logfile: 'yes',
  logfile: '/var/log/corosync/corosync.log',
  timestamp: 'on',
}

/**
 * Injects a fault into a new cluster in FOLDER/lab, and saves what an operator would have: FOLDER/HOST/ with the system log and the
 * stack's own logs, FOLDER/observed.json, and of Pacemaker the support archives of a node that survived.
 */
export async function record(fault: string, stack: Stack, folder: string): Promise<void> {
  const lab = new Lab(path.join(folder, 'lab'), 3)
  const since = new Date(Date.now() - 60_000)
  try {
    lab.write('etc/corosync.conf', corosyncConf(lab.hosts, logging))
    const c = new Cluster(lab, withSyslog(stack))
    await c.up(configuration())
    await c.active('db', c.last)
    const first = lab.samples.length - 1
    await faults[fault]?.(c)
    const end = Date.now()
    const survivor = c.hosts.find(host => c.runsStack(host)) ?? c.first
    if (!['failing-device', 'quorum-loss'].includes(fault))
      await c.reports(survivor, 'that it is idle', now => now.idle)
    else await c.stays('no node is fenced', () => lab.power.fenced.size === 0, 2)
    const observed: Observed = Object.fromEntries(
      ['nginx', 'db'].map(name => [name, downtime(lab.samples.slice(first), name, end)]),
    )
    writeFileSync(path.join(folder, 'observed.json'), JSON.stringify(observed))
    for (const host of lab.hosts) save(host, path.join(folder, host.name))
    if (stack.kind === 'pacemaker') {
      await collect(survivor, since, withAllReports.includes(fault) ? 'all' : 'first')
      cpSync(survivor.disk('log/reports'), folder, { recursive: true })
    }
  } finally {
    await lab.close()
  }
  assertRechecked(await recheckCluster(lab.hosts))
}

/** Under systemd, what Muster prints goes to the system log. */
export function withSyslog(stack: Stack): Stack {
  return {
    ...stack,
    start: async host => {
      await host.shell('mkdir -p /var/log/corosync')
      await startSyslog(host)
      // After a restart, the lines of earlier incarnations must not be sent again.
      await host.shell('echo $(($(cat /var/log/muster.log 2>/dev/null | wc -l) + 1)) >/run/next-line')
      await stack.start(host)
      if (stack.kind === 'muster')
        await host.daemon(
          'tail',
          'sh',
          '-c',
          'tail -n +$(cat /run/next-line) -F /var/log/muster.log | logger -i -t muster',
        )
    },
  }
}

export function save(host: Host, folder: string): void {
  mkdirSync(folder, { recursive: true })
  const files = [
    'log/messages',
    'log/pacemaker/pacemaker.log',
    'log/corosync/corosync.log',
    'log/muster.log',
    'lib/pacemaker/pengine',
  ]
  for (const file of files.map(one => host.disk(one)).filter(existsSync))
    cpSync(file, path.join(folder, path.basename(file)), { recursive: true })
}

/** Writes each message as syslogd does: without its priority, and with the host's name after the time. */
const syslogd = `
import socket
log = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
log.bind('/dev/log')
with open('/var/log/messages', 'ab', buffering=0) as file:
    while True:
        line = log.recv(65536).partition(b'>')[2].rstrip(b'\\0\\n')
        file.write(b'%s %s%s\\n' % (line[:15], socket.gethostname().encode(), line[15:]))
`

/** Gives a running host /var/log/messages. For /dev/log it gets a /dev of its own. */
async function startSyslog(host: Host): Promise<void> {
  await host.shell(`mkdir -p /run/dev/shm
    cd /dev; cp -a null zero full random urandom fd stdin stdout stderr /run/dev
    mount --bind /dev/shm /run/dev/shm
    mount --rbind /run/dev /dev`)
  await host.daemon('syslogd', 'python3', '-c', syslogd)
  await host.shell("timeout 60 sh -c 'until [ -S /dev/log ]; do sleep 0.1; done'; chmod 666 /dev/log")
}
