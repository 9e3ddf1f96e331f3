import type { MessageKind } from '../../../formats/corosync-messages.ts'
import type { Stated } from '../fact.ts'

type Values = readonly (string | undefined)[]

const foreign = (reason: string): Stated => ({ kind: 'foreign-packets', reason })

/** The facts that corosync's messages state. Those about a ring are assembled in `rings.ts`. */
export const corosync: Partial<Record<MessageKind, (values: Values) => Stated>> = {
  start: () => ({ kind: 'started' }),
  exit: ([status]) =>
    status && status !== '0'
      ? { kind: 'daemon-died', name: 'corosync', reason: 'exited', count: status }
      : { kind: 'stopped' },
  signalled: () => ({ kind: 'node-shutdown', value: 'signal' }),
  shutDown: ([id]) => ({ kind: 'node-shutdown', node: `node ${id}`, client: 'an administrator' }),
  killed: ([id, why]) => ({ kind: 'daemon-died', name: 'corosync', reason: `was killed by node ${id} ("${why}")` }),
  reload: () => ({ kind: 'reloaded' }),
  reloadFailed: ([reason = '']) => ({ kind: 'reload-failed', reason }),
  configVersion: ([count = '', value = '']) => ({ kind: 'config-outdated', count, value }),
  notScheduled: ([ms]) => ({ kind: 'stalled', span: `${ms}ms` }),
  notReady: () => ({ kind: 'unsynchronised', reason: 'not ready' }),
  paused: ([ms]) => ({ kind: 'stalled', span: `${ms}ms` }),
  linkUp: ([id, name = '']) => ({ kind: 'link-up', node: `node ${id}`, name }),
  mtuReset: ([name = '', id]) => ({ kind: 'link-up', node: `node ${id}`, name }),
  linkDown: ([id, name = '']) => ({ kind: 'link-down', node: `node ${id}`, name }),
  noLinks: ([id]) => ({ kind: 'unlinked', node: `node ${id}` }),
  ringFaulty: ([name = '']) => ({ kind: 'link-down', name }),
  ringRecovered: ([name = '']) => ({ kind: 'link-up', name }),
  mtuMismatch: () => ({ kind: 'mtu-trouble', reason: 'found that packets of the full MTU are not acknowledged' }),
  mtuUnknown: () => ({ kind: 'mtu-trouble', reason: 'could not determine the MTU of a path' }),
  rejected: ([from = '']) =>
    foreign(`from ${from.replace(/[:/]\d+$/, '')}, which is not the address of a node on that link`),
  undecryptable: () =>
    foreign('that it cannot decrypt, as when the sender has another authkey or other crypto settings'),
  wrongDigest: () =>
    foreign('that it cannot authenticate, as when the sender has another authkey, or is of another cluster'),
  otherTransport: ([from, sender]) => foreign(`from ${from} in another format, probably of ${sender}`),
  interfaceDown: () => ({ kind: 'card-down' }),
  interfaceUp: ([address = '']) => ({ kind: /^127\./.test(address) ? 'loopback' : 'card-up' }),
  loopback: () => ({ kind: 'loopback' }),
  cannotForm: () => ({ kind: 'cannot-form' }),
  tokenLate: ([ms]) => ({ kind: 'token-late', span: `${ms}ms` }),
  tokenLost: () => ({ kind: 'contact-lost' }),
  retransmit: ([list = '']) => ({
    kind: 'retransmitted',
    name: list.replace(/ .*/, ''),
    count: `${list.split(' ').length}`,
  }),
  receiveFailed: () => ({ kind: 'receive-failed' }),
  primary: () => ({ kind: 'quorum-gained' }),
  nonPrimary: () => ({ kind: 'quorum-lost' }),
  waitsForAll: () => ({ kind: 'waits-for-all' }),
  waitsForDevice: ([, ms]) => ({ kind: 'device-awaited', span: `${ms}ms` }),
  deviceLost: () => ({ kind: 'qnetd-unreachable', reason: 'corosync-qdevice stopped polling' }),
}

/** Messages that sound like errors, and that corosync logs in normal operation. */
export const routine: RegExp =
  /^(?:Could not (?:increase RLIMIT|set SCHED_RR|set priority|lock memory)|No Watchdog|Corosync built-in|Denied connection, |The token was lost|entering |udp: Received ICMP error)/
