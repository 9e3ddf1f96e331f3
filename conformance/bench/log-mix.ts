import { readFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../src/spec-loader/load.ts'

/** The bulk of a log: a host's other programs, Pacemaker's detail lines, or one repeated message of corosync. */
export type Mix = 'syslog' | 'pacemaker' | 'corosync'

type Line = (host: string, n: number) => string

const detail = (host: string, daemon: string, where: string) => `${host} ${daemon.padEnd(19)} [1412] (${where}) \t`

/** Line templates with their weights. The last ones of each mix are routine lines that Muster does parse. */
const mixes: Readonly<Record<Mix, readonly (readonly [number, Line])[]>> = {
  syslog: [
    [60, (h, n) => `${h} systemd[1]: Started session-${n}.scope - Session ${n} of User postgres.`],
    [
      40,
      (h, n) =>
        `${h} sshd[${n % 65_536}]: Accepted publickey for backup from 192.0.2.${n % 250} port ${n % 60_000} ssh2`,
    ],
    [
      50,
      (h, n) =>
        `${h} haproxy[911]: 192.0.2.${n % 250}:${n % 60_000} front web/${h} 0/0/1/${n % 97} 200 ${n % 9_973} "GET /orders/${n} HTTP/1.1"`,
    ],
    [
      30,
      (h, n) =>
        `${h} kernel: [UFW BLOCK] IN=eth0 OUT= SRC=198.51.100.${n % 250} DST=192.0.2.1 LEN=60 TTL=52 ID=${n % 65_536} PROTO=TCP`,
    ],
    [18, (h, n) => `${h} pgsql(db)[${n % 65_536}]: INFO: Replication lag is ${n % 1_000} bytes`],
    [1, (h, n) => `${h} corosync[803]:   [KNET  ] pmtud: Global data MTU changed to: ${1_300 + (n % 100)}`],
    [1, (h, n) => `${h} pacemaker-controld[1412]:  notice: High CPU load detected: ${8 + (n % 9)}.250000`],
  ],
  pacemaker: [
    [50, (h, n) => `${detail(h, 'pacemaker-based', 'cib_perform_op')}info: +  /cib:  @num_updates=${n}`],
    [
      50,
      (h, n) =>
        `${detail(h, 'pacemaker-based', 'cib_process_request')}info: Completed cib_modify operation for section status: OK (rc=0, origin=${h}/attrd/${n}, version=0.41.${n})`,
    ],
    [
      40,
      (h, n) =>
        `${detail(h, 'pacemaker-attrd', 'attrd_cib_callback')}info: CIB update ${n} result for lpa_db_lpt: OK | rc=0`,
    ],
    [50, (h, n) => `${detail(h, 'pacemaker-schedulerd', 'log_list_item')}info: Leave   app${n % 40}\t(Started ${h})`],
    [
      8,
      h =>
        `${detail(h, 'pacemaker-controld', 'do_state_transition')}notice: State transition S_IDLE -> S_POLICY_ENGINE | input=I_PE_CALC`,
    ],
    [
      2,
      (h, n) =>
        `${detail(h, 'pacemaker-schedulerd', 'pcmk__log_transition_summary')}notice: Calculated transition ${n}, saving inputs in /var/lib/pacemaker/pengine/pe-input-${1_000 + (n % 3_000)}.bz2`,
    ],
  ],
  corosync: [
    [1, (h, n) => `${h} corosync[803]:   [TOTEM ] Retransmit List: ${n.toString(16)} ${(n + 1).toString(16)}`],
  ],
}

/** Generates about this many bytes of routine lines, dated before the recorded incidents. */
export function* routine(mix: Mix, host: string, bytes: number): Generator<string> {
  const lines = mixes[mix].flatMap(([share, line]) => Array<Line>(share).fill(line))
  let n = 0
  for (let size = 0; size < bytes;) {
    const date = new Date(Date.UTC(2026, 11, 1) + (size / bytes) * 20 * 86_400_000).toISOString()
    const time = `Dec ${date.slice(8, 10)} ${date.slice(11, 19)}`
    const piece = Array.from({ length: 101 }, () => `${time} ${lines[(++n * 37) % lines.length]?.(host, n)}\n`).join('')
    size += piece.length
    yield piece
  }
}

/** Returns a host's log of the recorded power loss of op3. */
export function recorded(host: string, program: 'corosync' | 'pacemaker'): string {
  return readFileSync(
    path.join(packageRoot(), 'conformance/examples/incidents/power-loss', `${host}-${program}.log`),
    'utf8',
  )
}
