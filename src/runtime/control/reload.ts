import type { Named } from '../../core/machine.ts'
import { rec, same } from '../../core/value.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import type { QuorumAnswer } from '../groups/quorum.ts'
import type { Host } from '../host/host.ts'
import type { Log } from '../host/log.ts'
import type { Witness } from '../host/witness.ts'
import { type Authkey, readAuthkeys } from '../ring/authkey.ts'
import type { KnetSettings } from '../ring/knet/settings.ts'
import type { Transport } from '../ring/udp.ts'
import type { MachineConfig } from './configure.ts'

/** The transport settings: the key files if traffic is encrypted, and the knet settings unless the transport is udpu. */
export interface TransportConfig {
  readonly keyfiles: readonly string[] | undefined
  readonly knet: KnetSettings | undefined
}

export interface ConfSource {
  readonly conf: CorosyncConf
  readonly text: string
}

/** A corosync.conf, with the settings that a running node takes from it. */
export interface LoadedConf<Nodes> {
  readonly source: ConfSource
  /** The result of `settingsOf`. */
  readonly settings: MachineConfig
  /** The timers and limits of `Evs`. */
  readonly totem: MachineConfig
  readonly nodes: Nodes
  readonly wire: TransportConfig
}

/** `refused` describes the error in the file and its position. */
export type Reread<Nodes> = LoadedConf<Nodes> | { readonly refused: string }

/** The initial configuration of a node. `reread` loads the file again, or `text` instead of it. */
export interface Configuration<Nodes> {
  readonly first: LoadedConf<Nodes>
  readonly reread: (current: LoadedConf<Nodes>, text?: string) => Promise<Reread<Nodes>>
}

export interface ReloadWatcher {
  /** Called before the file is read. */
  readonly began: () => void
  /** Called after the reload has taken effect, or with `undefined` if it was rejected. */
  readonly ended: (source: ConfSource | undefined) => void
}

/** Applies changes one at a time. Each method resolves with the reason if the change was rejected. */
export interface Reloader {
  readonly source: () => ConfSource
  /** Reads the configuration and the keys again. */
  readonly reload: () => Promise<string | undefined>
  /** Applies this text instead of the file's, unless it needs a restart. It reads no keys and calls no watchers. */
  readonly apply: (text: string) => Promise<string | undefined>
  readonly watch: (watcher: ReloadWatcher) => void
}

interface ReloadParts<Nodes> {
  readonly configuration: Configuration<Nodes>
  /** Returns the reason if the running node cannot adopt an otherwise valid nodelist. */
  readonly objection?: (next: Nodes) => string | undefined
  /** `keys` is absent if the keys were not read again. */
  readonly relist: (nodes: Nodes, next: LoadedConf<Nodes>, keys: readonly Authkey[] | undefined) => void
  readonly transport: Pick<Transport, 'rekey' | 'knet'>
  readonly configure: Host['configure']
  readonly command: (signal: Named) => QuorumAnswer
  readonly log: Log
  readonly witness?: Witness | undefined
}

/** A reload reads all files and binds new links before it changes anything. votequorum is always notified, and can veto it. */
export function reloader<Nodes>(parts: ReloadParts<Nodes>): Reloader {
  const { configuration, transport, command, log } = parts
  const watchers: ReloadWatcher[] = []
  let current = configuration.first
  let last: Promise<unknown> = Promise.resolve()

  function serialised(run: () => Promise<string | undefined>): Promise<string | undefined> {
    const result = last.then(run)
    last = result.catch(() => undefined)
    return result
  }

  async function prepare(text: string | undefined) {
    try {
      const next = await configuration.reread(current, text)
      if ('refused' in next) return next
      const refused = parts.objection?.(next.nodes)
      if (refused !== undefined) return { refused }
      const keys = text === undefined ? readAuthkeys(next.wire.keyfiles ?? []) : undefined
      return { next, keys, links: next.wire.knet && (await transport.knet?.prepare(next.wire.knet)) }
    } catch (error) {
      return { refused: (error as Error).message }
    }
  }

  function notifyVotequorum(settings: MachineConfig, succeeded: boolean): string | undefined {
    const answer = command(rec({ kind: 'Reload', settings: rec(settings), succeeded }))
    if ('error' in answer) return answer.error
    return answer.result === 'Ok' ? undefined : `votequorum: ${answer.reason ?? answer.result}`
  }

  async function change(text?: string): Promise<string | undefined> {
    const prepared = await prepare(text)
    if ('refused' in prepared) {
      notifyVotequorum(current.settings, false)
      return prepared.refused
    }
    const { next, keys, links } = prepared
    parts.witness?.reread(next.source.text)
    const refused = notifyVotequorum(next.settings, true)
    if (refused !== undefined) {
      await links?.abandon()
      return refused
    }
    if (!same(rec(next.totem), rec(current.totem))) parts.configure('Evs', next.totem)
    current = next
    if (keys) transport.rekey(keys, next.wire.knet)
    links?.commit()
    parts.relist(next.nodes, next, keys)
    return undefined
  }

  async function reload(): Promise<string | undefined> {
    for (const one of watchers) one.began()
    const why = await change()
    const what = current.wire.keyfiles ? 'configuration and keys were' : 'the configuration was'
    log(
      'reload',
      why === undefined ? `${what} reloaded` : `reload rejected: ${why}`,
      why === undefined ? 'info' : 'error',
    )
    for (const one of watchers) one.ended(why === undefined ? current.source : undefined)
    return why
  }

  return {
    source: () => current.source,
    reload: () => serialised(reload),
    apply: text => serialised(() => change(text)),
    watch: watcher => void watchers.push(watcher),
  }
}
