import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'

/** Stands in for a cluster, and logs each grant and revoke. boothd first asks whether one call can set several things (4: yes). */
export const crmTicket = `#!/bin/sh
case " $* " in
  *" -q "*) exit 105 ;;
  *" -g "*"--force "*) echo granted >> "$MEMBER/cib-$2" ;;
  *" -r "*"--force "*) echo revoked >> "$MEMBER/cib-$2" ;;
  *" -g "*) exit 4 ;;
esac
`

/** A before-acquire-handler that fails or hangs at a member whose folder has such a file, and logs how it was called. */
export const handler = `#!/bin/sh
echo "$BOOTH_TICKET $BOOTH_LOCAL $BOOTH_CONF_NAME $BOOTH_CONF_PATH $*" > "$MEMBER/called"
[ ! -e "$MEMBER/hangs" ] || exec sleep 20
[ ! -e "$MEMBER/unfit" ]
`

/** For `node --require`: at SIGUSR2 the process's wall clock is offset by the milliseconds in a file. */
export const steppedClock = `const real = Date.now
let offset = 0
Date.now = () => real() + offset
process.on('SIGUSR2', () => (offset = Number(require('node:fs').readFileSync(process.env.MEMBER + '/offset', 'utf8'))))
`

/**
 * For LD_PRELOAD. booth 1.0 lists the host's addresses, and misses the end of the list if that shares a datagram with them, as it
 * does since Linux 6.9. Its client then waits for ever. This repeats the end when nothing else is left.
 */
const netlinkEnd = `#define _GNU_SOURCE
#include <linux/netlink.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

ssize_t recvmsg(int socket, struct msghdr *message, int flags) {
  int family = 0;
  getsockopt(socket, SOL_SOCKET, SO_DOMAIN, &family, &(socklen_t){sizeof family});
  ssize_t size = syscall(SYS_recvmsg, socket, message, flags | (family == AF_NETLINK ? MSG_DONTWAIT : 0));
  if (size >= 0 || family != AF_NETLINK) return size;
  *(struct nlmsghdr *)message->msg_iov->iov_base = (struct nlmsghdr){.nlmsg_len = NLMSG_HDRLEN, .nlmsg_type = NLMSG_DONE};
  return NLMSG_HDRLEN;
}
`

let shim: Buffer | undefined

/** Compiles only once, since the compiler blocks all scenarios of this process. */
export function buildShim(file: string): void {
  if (shim) writeFileSync(file, shim)
  else execFileSync('gcc', ['-shared', '-fPIC', '-xc', '-o', file, '-'], { input: netlinkEnd })
  shim = readFileSync(file)
}
