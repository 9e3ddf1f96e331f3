import { execFile } from 'node:child_process'

const socket = process.env.NOTIFY_SOCKET
// A resource or handler that inherited it would report its own state as the daemon's.
delete process.env.NOTIFY_SOCKET

/** sd_notify(3), if a service manager listens. Node has no datagram sockets in the unix domain, hence the command. */
export function notifyReady(onFailure: (text: string) => void): void {
  if (socket === undefined) return
  const env = { ...process.env, NOTIFY_SOCKET: socket }
  execFile('systemd-notify', ['--ready'], { env, timeout: 30_000 }, error => {
    if (error) onFailure(`readiness was not reported: ${error.message.trim().replaceAll('\n', ': ')}`)
  })
}
