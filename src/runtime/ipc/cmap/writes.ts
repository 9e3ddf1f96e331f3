import type { CsError } from '../wire.ts'
import { typeOfKey } from './conf-keys.ts'
import type { KeyMap } from './session.ts'
import type { Store } from './store.ts'
import { integerOf, isKeyName, sameValue, textOf, u8, type Value } from './values.ts'

/** The effects that a write can have on a ring node. A satellite has none. */
export interface WritePorts {
  readonly configure: KeyMap['write']
  readonly cancelWaitForAll: () => CsError
  /** Whether `nodelist.dynamic` is set and the node runs the machine `Nodelist`. */
  readonly dynamic: () => boolean
}

/** Keys outlive their writers, so the limits are those of the whole store. The largest corosync.conf needs a quarter. */
export const storeLimits = { keys: 16_384, bytes: 8 * 2 ** 20 } as const

type Rule = 'read-only' | 'unsupported' | 'option' | 'node' | 'cancel' | 'stored'

const anyOf = (prefix: string, names: string) => new RegExp(`^${prefix}\\.(${names.trim().split(/\s+/).join('|')})$`)

/** The first matching rule applies. corosync either applies an `unsupported` write or silently ignores it. */
const rules: readonly (readonly [RegExp, Rule])[] = [
  [/^nodelist\.node\.(0|[1-9]\d{0,3})\.(nodeid|name|quorum_votes|ring[0-7]_addr)$/, 'node'],
  [/^(runtime\.(blackbox\.|force_gather$)|pload\.|resources\.|nozzle\.)/, 'unsupported'],
  [/^(internal_configuration|runtime|uidgid\.config|system|nodelist|satellites|config)\./, 'read-only'],
  [
    anyOf(
      'totem',
      `crypto_cipher crypto_hash crypto_model keyfile key secauth ip_version rrp_mode transport cluster_name netmtu threads
       version nodeid clear_node_high_bit`,
    ),
    'read-only',
  ],
  [
    anyOf(
      'quorum',
      `allow_downscale wait_for_all last_man_standing last_man_standing_window expected_votes_tracking auto_tie_breaker
       auto_tie_breaker_node`,
    ),
    'read-only',
  ],
  [/^quorum\.cancel_wait_for_all$/, 'cancel'],
  [anyOf('quorum', 'expected_votes votes two_node device\\.(model|votes|timeout|sync_timeout)'), 'option'],
  [
    anyOf(
      'totem',
      `config_version token token_coefficient token_retransmit token_retransmits_before_loss_const hold join consensus merge
       fail_recv_const seqno_unchanged_const window_size max_messages miss_count_const cancel_token_hold_on_retransmit`,
    ),
    'option',
  ],
  // corosync-qdevice reads and tracks these itself.
  [/^(quorum\.device|logging\.logger_subsys\.QDEVICE)\./, 'stored'],
  [/^(totem|quorum|logging)\./, 'unsupported'],
]

/** Checks and applies the writes of clients. A write to a key that corosync acts upon succeeds only if it takes effect here too. */
export function clientWrites(store: Store, ports: WritePorts | undefined): KeyMap['write'] {
  return (key, value) => {
    const rule = rules.find(([keys]) => keys.test(key))?.[1] ?? 'stored'
    const old = store.get(key)
    if (rule === 'read-only' || (rule === 'node' && !mayEditNode(store, key, ports))) return 'Access'
    if (!value && !old) return 'NotExist'
    if (!isKeyName(key)) return 'NameTooLong'
    if (rule !== 'cancel' && sameValue(old, value)) return 'Ok'
    if (value && !fits(store, old, value)) return 'NoMemory'
    if (rule === 'stored' || (rule === 'cancel' && !value)) {
      store.put(key, value)
      return 'Ok'
    }
    if (rule === 'unsupported' || !ports) return 'NotSupported'
    if (rule === 'cancel') return cancel(store, key, value as Value, ports)
    return !value || isOption(key, value) ? ports.configure(key, value) : 'InvalidParam'
  }
}

/** corosync 3 makes the nodelist read-only. Here a dynamic one can be edited, but of the local node only the votes. */
function mayEditNode(store: Store, key: string, ports: WritePorts | undefined): boolean {
  const position = store.get('nodelist.local_node_pos')
  const own = position !== undefined && key.startsWith(`nodelist.node.${textOf(position)}.`)
  return ports?.dynamic() === true && (!own || key.endsWith('.quorum_votes'))
}

function fits(store: Store, old: Value | undefined, value: Value): boolean {
  const { keys, bytes } = store.size()
  const more = value.bytes.length - (old?.bytes.length ?? 0)
  // The keys of satellites, of which there may be thousands, do not count towards the limit.
  const hasFreeKey = keys < storeLimits.keys || keys - store.under('satellites.').size < storeLimits.keys
  return (old !== undefined || hasFreeKey) && (more <= 0 || bytes + more <= storeLimits.bytes)
}

/** Whether the value has the option's type and can be written as a line of corosync.conf. */
function isOption(key: string, value: Value): boolean {
  return value.type === typeOfKey(key) && /^[\w.:%-]{1,255}$/.test(textOf(value) ?? '')
}

/** The key is a trigger: it is back at 0 when the write returns. */
function cancel(store: Store, key: string, value: Value, ports: WritePorts): CsError {
  if (value.type !== 'u8') return 'InvalidParam'
  store.put(key, value)
  store.put(key, u8(0))
  return integerOf(value) === 0n ? 'Ok' : ports.cancelWaitForAll()
}
