/* Gives the hosts of a lab the logs of an installed cluster. */

import type { Host } from '../../lab/hosts/host.ts'
import { corosyncConf, type Lab } from '../../lab/hosts/lab.ts'
import type { Stack } from '../../lab/hosts/stack.ts'

const logging = {
  to_syslog: 'yes',
  to_logfile: 'yes',
  logfile: '/var/log/corosync/corosync.log',
  timestamp: 'on',
}

/** Has corosync log as Debian's package does. It has to be called before the daemons start. */
export function logAsInstalled(lab: Lab): void {
  lab.write('etc/corosync.conf', corosyncConf(lab.hosts, logging))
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
