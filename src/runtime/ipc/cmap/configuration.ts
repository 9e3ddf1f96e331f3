import type { NodeId } from '../../../core/machine.ts'
import type { CorosyncConf } from '../../../formats/corosync-conf.ts'
import type { ConfSource, Reloader, ReloadWatcher } from '../../control/reload.ts'
import { type CsError, errors } from '../wire.ts'
import { accessKeys } from './access.ts'
import { derivedKeys, effectiveKeys, fileKeys, sectionsOf } from './conf-keys.ts'
import { printSections, type Section, withNodes, withOption } from './conf-text.ts'
import { replaceKeys, type Store } from './store.ts'
import { integer, textOf, u8, type Value } from './values.ts'

interface ConfigurationPorts extends Pick<Reloader, 'source' | 'apply'> {
  readonly self: NodeId
  /** A node with a watchdog keeps the timers that it started with. */
  readonly fixedTimers: boolean
  readonly log: (text: string) => void
}

/** Keeps the configuration keys and the running configuration in step: a reload updates the keys, and a write reconfigures the node. */
interface ConfigurationKeys extends ReloadWatcher {
  /** The key changes only if the node accepts the configuration that results. */
  readonly write: (key: string, value: Value | undefined) => CsError | Promise<CsError>
}

/** Under these prefixes, a reload deletes every key that the file does not have, including keys that clients wrote. */
export const reloadedPrefixes = [
  'logging.',
  'totem.',
  'nodelist.',
  'satellites.',
  'quorum.',
  'uidgid.config.',
  'nozzle.',
  'runtime.config.',
]
/** These keys keep their initial values, as in corosync. */
const fixedKeys =
  /^(totem\.(version|threads|ip_version|rrp_mode|netmtu|transport|cluster_name)$|quorum\.provider$|system\.)/

export function configurationKeys(store: Store, ports: ConfigurationPorts): ConfigurationKeys {
  const { self, log } = ports
  const first = ports.source()
  let root: Section = load(first, false)
  let [reloading, writing] = [false, false]

  function load({ conf, text }: ConfSource, isReload: boolean): Section {
    const sections = sectionsOf(text)
    const file = fileKeys(sections)
    const all = [
      file,
      derivedKeys(file, conf, self),
      effectiveKeys(file, inForce(conf)),
      accessKeys(conf.file, sections, log),
    ]
    const keys = new Map(all.flatMap(some => [...some]))
    for (const key of isReload ? keys.keys() : []) {
      if (!fixedKeys.test(key)) continue
      const old = store.get(key)
      if (old) keys.set(key, old)
      else keys.delete(key)
    }
    replaceKeys(store, reloadedPrefixes, keys)
    return sections
  }

  function inForce(conf: CorosyncConf): CorosyncConf {
    const { totem } = first.conf
    return { ...conf, totem: ports.fixedTimers ? totem : { ...conf.totem, blockUnlistedIps: totem.blockUnlistedIps } }
  }

  function began(): void {
    reloading = true
    store.put('config.totemconfig_reload_in_progress', u8(1))
  }

  function ended(source: ConfSource | undefined): void {
    store.put('config.reload_in_progress', u8(1))
    if (source) root = load(source, true)
    store.put('config.reload_status', integer('i32', source ? errors.Ok : errors.InvalidParam))
    store.put('config.totemconfig_reload_in_progress', u8(0))
    store.put('config.reload_in_progress', u8(0))
    reloading = false
  }

  function edited(key: string, value: Value | undefined): Section {
    if (!key.startsWith('nodelist.')) return withOption(root, key.split('.'), value && textOf(value))
    const nodes = new Map(store.under('nodelist.node.'))
    if (value) nodes.set(key, value)
    else nodes.delete(key)
    const links = ports.source().conf.knet?.links.map(({ link }) => `ring${link}_addr`) ?? ['ring0_addr']
    // corosync.conf(5): with several links every node needs a name.
    return withNodes(root, nodes, ['nodeid', ...links, ...(links.length > 1 ? ['name'] : [])])
  }

  async function write(key: string, value: Value | undefined): Promise<CsError> {
    const next = edited(key, value)
    const refused = await ports.apply(printSections(next))
    if (refused !== undefined) {
      // The line and column refer to the generated text, which the user cannot see, so they are removed.
      const reason = refused.replaceAll(first.conf.file, '').replace(/:\d+:\d+: (error )?/g, '')
      log(`${value ? 'setting' : 'deleting'} ${key} was rejected: ${reason}`)
      return 'InvalidParam'
    }
    root = next
    store.put(key, value)
    replaceKeys(store, ['runtime.config.'], effectiveKeys(store.under('totem.'), inForce(ports.source().conf)))
    log(`${key} is ${value ? `set to ${textOf(value)}` : 'deleted'} until the next reload`)
    return 'Ok'
  }

  return {
    began,
    ended,
    write: (key, value) => {
      if (reloading || writing) return 'TryAgain'
      writing = true
      return write(key, value).finally(() => (writing = false))
    },
  }
}
