import type { Named } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { QuorumAnswer } from '../groups/quorum.ts'
import { type Authkey, readAuthkeys } from '../ring/authkey.ts'
import type { KnetSettings } from '../ring/knet/settings.ts'
import type { Transport } from '../ring/udp.ts'
import type { MachineConfig } from './configure.ts'

/** How datagrams go: sealed with the keys of these files or plain, over knet or udpu. */
export interface Wire {
  readonly keyfiles: readonly string[] | undefined
  readonly knet: KnetSettings | undefined
}

/** `wire`: where that can change. `settings`: as `settingsOf` makes them. `nodes`: its nodelist, where that is of interest. `refused`: what is wrong with the file, and where. */
export type Reread<Nodes> =
  | { readonly settings: MachineConfig; readonly nodes?: Nodes; readonly wire?: Wire }
  | { readonly refused: string }

/** What a node was configured with, and how to read that again. */
export interface Configuration<Nodes> {
  readonly settings: MachineConfig
  readonly reread: () => Promise<Reread<Nodes>>
}

export interface ReloadParts<Nodes> {
  /** Without it there are only keys to read. */
  readonly configuration: Configuration<Nodes> | undefined
  readonly relist: (nodes: Nodes) => void
  /** At the start; none where datagrams go plain. */
  readonly keyfiles: readonly string[] | undefined
  readonly transport: Pick<Transport, 'rekey'>
  readonly command: (signal: Named) => QuorumAnswer
  readonly log: (event: string, text: string) => void
}

/**
 * Reads the configuration and the keys anew (corosync-cfgtool(8), "-R"). Everything is read before anything changes;
 * votequorum is told either way, and has the last word. Resolves with why nothing changed.
 */
export function reloader<Nodes>(parts: ReloadParts<Nodes>): () => Promise<string | undefined> {
  const { configuration, transport, command, relist, log } = parts
  let { keyfiles } = parts
  let last = configuration?.settings

  async function read(): Promise<Read<Nodes> | { readonly refused: string }> {
    try {
      const conf = await configuration?.reread()
      if (conf && 'refused' in conf) return conf
      const wire = conf?.wire ?? { keyfiles, knet: undefined }
      return { wire, keys: readAuthkeys(wire.keyfiles ?? []), settings: conf?.settings, nodes: conf?.nodes }
    } catch (error) {
      return { refused: (error as Error).message }
    }
  }

  /** Without settings there is nobody to tell. */
  function tell(settings: MachineConfig | undefined, succeeded: boolean): string | undefined {
    if (!settings) return undefined
    const answer = command(rec({ kind: 'Reload', settings: rec(settings), succeeded }))
    if ('error' in answer) return answer.error
    return answer.result === 'Ok' ? undefined : `votequorum: ${answer.reason ?? answer.result}`
  }

  function take(got: Read<Nodes> | { readonly refused: string }): string | undefined {
    if ('refused' in got) {
      tell(last, false)
      return got.refused
    }
    const refused = tell(got.settings, true)
    if (refused !== undefined) return refused
    last = got.settings
    keyfiles = got.wire.keyfiles
    transport.rekey(got.keys, got.wire.knet)
    if (got.nodes) relist(got.nodes)
    return undefined
  }

  return async () => {
    const why = take(await read())
    const what = keyfiles ? 'configuration and keys were' : 'the configuration was'
    log('reload', why === undefined ? `${what} reloaded` : `reload rejected: ${why}`)
    return why
  }
}

interface Read<Nodes> {
  readonly wire: Wire
  readonly nodes: Nodes | undefined
  readonly keys: readonly Authkey[]
  readonly settings: MachineConfig | undefined
}
