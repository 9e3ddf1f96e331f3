import type * as spec from '../../../../gen/totem/knet.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { make } from '../../../core/ops.ts'
import { maker, rec, setOf } from '../../../core/value.ts'
import { compress, decompress } from '../../../formats/knet/compression.ts'
import type { Sealer } from '../../../formats/knet/crypto.ts'
import { reassembly, split } from '../../../formats/knet/fragments.ts'
import {
  type Data,
  encodeFrame,
  type Frame,
  type Ping,
  type Probe,
  pingTime,
  pingTimeMs,
} from '../../../formats/knet/frame.ts'
import { dataMtu, largestFrame, wireSize } from '../../../formats/knet/sizes.ts'
import { createKeyring, type Keyring, type Secrets } from './keyring.ts'
import { type Clock, createMachines, type Machines, type Output } from './machines.ts'
import { familyOf, type KnetSettings, type Log } from './settings.ts'

interface HandleOptions {
  readonly self: NodeId
  readonly settings: KnetSettings
  readonly secrets: Secrets
  readonly clock: Clock
  /** Sends a datagram. It never calls the handle synchronously. */
  readonly launch: (link: number, to: NodeId, datagram: Uint8Array) => void
  readonly log: Log
}

/** Why a datagram yields no message. The first three are normal operation, not errors. */
type DropReason =
  | 'heartbeat'
  | 'MTU probe'
  | 'fragment'
  | 'not authentic'
  | 'no frame of knet'
  | 'sender is not who it says'
  | 'of another link'
  | 'of another channel'
  | 'not decompressed'
  | 'duplicate'
  | 'stale pong'
  | 'link not up'

const discards: Readonly<Record<spec.Discard, DropReason>> = {
  Duplicate: 'duplicate',
  StalePong: 'stale pong',
  Unreachable: 'link not up',
}

// Record constructors are prepared once, because every message needs them.
const pathOf = maker<spec.Path>('peer', 'link')
const gotData = maker<spec.GotData>('kind', 'path', 'seq')
const submit = maker<spec.Submit>('kind', 'receivers')

/** A knet handle without sockets: it converts messages to datagrams and back. spec/totem/knet.mu makes every decision. */
export class Handle {
  readonly machines: Machines
  readonly #options: HandleOptions
  readonly #keyring: Keyring
  #settings: KnetSettings
  #families: ReadonlyMap<number, 4 | 6>
  /** The last result of path MTU discovery, by the name of the path. */
  readonly #lastMtu = new Map<string, number>()
  readonly #fragments = new Map<NodeId, ReturnType<typeof reassembly>>()

  constructor(options: HandleOptions) {
    const { self, settings, clock, secrets } = options
    this.#options = options
    this.#keyring = createKeyring(secrets)
    this.#settings = settings
    this.#families = familiesOf(self, settings)
    this.machines = createMachines(self, settings, clock, output => this.#perform(output))
  }

  send(receivers: readonly NodeId[], message: Uint8Array, broadcast: boolean): void {
    for (const output of this.machines.ask(submit({ kind: 'Submit', receivers: setOf(receivers) }))) {
      if (output.kind === 'Carry') this.#carry(output, message, broadcast)
      else this.#perform(output)
    }
  }

  /** Processes a datagram that arrived on this link from the address of `peer`. */
  receive(link: number, peer: NodeId, datagram: Uint8Array): Uint8Array | DropReason {
    const opened = this.#keyring.open(datagram)
    if (!opened) return this.#sealerFor(peer).hash === 'none' ? 'no frame of knet' : 'not authentic'
    const { frame, generation } = opened
    if (frame.node !== peer) return 'sender is not who it says'
    if (frame.kind !== 'data' && frame.link !== link) return 'of another link'
    if (generation !== this.machines.keys().oldest)
      this.#signal(make<spec.KeyUsed>({ kind: 'KeyUsed', peer, generation }))
    const path = pathOf({ peer, link })
    if (frame.kind === 'data') return this.#data(path, frame)
    return 'time' in frame ? this.#heartbeat(path, frame) : this.#probe(path, frame)
  }

  /** The size of the largest IP packet on a link, or `undefined` while the link is down. */
  mtu(peer: NodeId, link: number): number | undefined {
    return this.machines.sizes().mtu.get(pathOf({ peer, link }))
  }

  /** The largest payload of one datagram. As in libknet, a link that is down keeps its last, and one that was never up has 0. */
  dataMtu(peer: NodeId, link: number): number {
    const path = pathOf({ peer, link })
    const bytes = this.mtu(peer, link) ?? this.#lastMtu.get(pathName(path))
    return bytes === undefined ? 0 : dataMtu(this.#sealerFor(peer), bytes, this.#family(path))
  }

  /** Applies new links, options and nodes. It does not change the keys. */
  relink(settings: KnetSettings, nodes: Iterable<NodeId>): void {
    this.#settings = settings
    this.#families = familiesOf(this.#options.self, settings)
    this.machines.relink(settings, nodes)
  }

  rekey(secrets: Secrets): void {
    if (!this.#keyring.load(secrets)) return
    const { cipher, hash } = secrets.crypto
    this.#options.log(
      'KeyLoaded',
      `new key or cipher (${cipher}/${hash}); the old one is accepted until all peers use it`,
    )
    this.#signal(rec({ kind: 'KeyLoaded' }))
  }

  activateKey(): void {
    this.#signal(rec({ kind: 'KeyActivated' }))
  }

  /**
   * All paths get the same fragments, because a receiver combines those of different links. Consecutive paths with the same key, which
   * is the usual case, share their encrypted datagrams.
   */
  #carry({ seq, paths }: spec.Carry, message: Uint8Array, broadcast: boolean): void {
    const { self: node, launch } = this.#options
    const { compression, payload } = compress(this.#settings.compression, message)
    const maxPayload = Math.min(...paths.items.map(path => this.dataMtu(path.peer, path.link)))
    const frames = split({ kind: 'data', node, seq, compression, broadcast, channel: 0, payload }, maxPayload)
    let last: { sealer: Sealer; datagrams: readonly Uint8Array[] } | undefined
    for (const path of paths.items) {
      const sealer = this.#sealerFor(path.peer)
      if (last?.sealer !== sealer) last = { sealer, datagrams: sealer.sealAll(frames.map(frame => encodeFrame(frame))) }
      for (const datagram of last.datagrams) launch(path.link, path.peer, datagram)
    }
  }

  #data(path: spec.Path, frame: Data): Uint8Array | DropReason {
    if (frame.channel !== 0) return 'of another channel'
    if (!this.#fragments.has(path.peer)) this.#fragments.set(path.peer, reassembly())
    const whole = this.#fragments.get(path.peer)?.add(frame)
    if (!whole) return 'fragment'
    const discarded = this.#signal(gotData({ kind: 'GotData', path, seq: frame.seq }))
    return discarded ?? decompress(frame.compression, whole) ?? 'not decompressed'
  }

  #heartbeat(path: spec.Path, frame: Ping): DropReason {
    const micros = Math.round(pingTimeMs(frame.time) * 1000)
    const stamp = Number.isSafeInteger(micros) ? micros : 0
    const signal =
      frame.kind === 'ping'
        ? make<spec.GotPing>({ kind: 'GotPing', path, stamp, seq: frame.seq })
        : make<spec.GotPong>({ kind: 'GotPong', path, stamp })
    return this.#signal(signal, frame) ?? 'heartbeat'
  }

  #probe(path: spec.Path, frame: Probe): DropReason {
    const bytes = this.machines.sizes().searches.get(path)?.trying
    if (frame.kind === 'probe') this.#signal(make<spec.GotProbe>({ kind: 'GotProbe', path, bytes: frame.size }))
    else if (bytes !== undefined && this.#probeOf(path, bytes).size === frame.size)
      this.#signal(make<spec.GotProbeReply>({ kind: 'GotProbeReply', path, bytes }))
    return 'MTU probe'
  }

  /** A cipher produces whole blocks, so a probe may be slightly smaller than `bytes`. */
  #probeOf(path: spec.Path, bytes: number): { readonly length: number; readonly size: number } {
    const [sealer, family] = [this.#sealerFor(path.peer), this.#family(path)]
    const length = largestFrame(sealer, bytes, family)
    return { length, size: wireSize(sealer, length, family) }
  }

  /** Sends a signal to the machines and performs their output. Returns their reason for a discard. A pong echoes `ping`. */
  #signal(signal: Named, ping?: Ping): DropReason | undefined {
    for (const output of this.machines.ask(signal)) {
      if (output.kind === 'Discarded') return discards[output.reason]
      if (output.kind === 'SendPong' && ping)
        this.#transmit(output.path, { ...ping, kind: 'pong', node: this.#options.self })
      else this.#perform(output)
    }
    return undefined
  }

  #perform(output: Output): void {
    const { self: node, log } = this.#options
    switch (output.kind) {
      case 'SendPing':
        this.#ping(output)
        break
      case 'SendProbe': {
        const { length, size } = this.#probeOf(output.path, output.bytes)
        this.#transmit(output.path, { kind: 'probe', node, link: output.path.link, size }, length)
        break
      }
      case 'SendProbeReply':
        this.#transmit(output.path, { kind: 'probeReply', node, link: output.path.link, size: output.bytes })
        break
      case 'Renumbered':
        this.#fragments.delete(output.peer)
        break
      case 'KeysRetired':
        this.#keyring.retire()
        log(output.kind, 'only the new key and cipher are accepted from now on')
        break
      case 'LinkUp':
      case 'LinkDown':
        log(
          output.kind,
          `${pathName(output.path)} is ${output.kind === 'LinkUp' ? 'up' : 'down'}`,
          output.kind === 'LinkUp' ? 'info' : 'warning',
        )
        break
      case 'MtuChanged':
        this.#lastMtu.set(pathName(output.path), output.bytes)
        log(output.kind, `${pathName(output.path)} has an MTU of ${output.bytes}`)
    }
  }

  #ping({ path, stamp, seq, timed }: spec.SendPing): void {
    const { self: node, launch } = this.#options
    const frame = encodeFrame({ kind: 'ping', node, link: path.link, time: pingTime(stamp / 1000), seq, timed })
    const sealers = new Set([this.#sealerFor(path.peer), this.#keyring.sealerOf(this.machines.keys().newest)])
    for (const sealer of sealers) launch(path.link, path.peer, sealer.seal(frame))
  }

  #transmit({ peer, link }: spec.Path, frame: Frame, length?: number): void {
    this.#options.launch(link, peer, this.#sealerFor(peer).seal(encodeFrame(frame, length)))
  }

  #sealerFor(peer: NodeId): Sealer {
    const { using, oldest } = this.machines.keys()
    return this.#keyring.sealerOf(using.get(peer) ?? oldest)
  }

  #family({ link }: spec.Path): 4 | 6 {
    return this.#families.get(link) ?? 4
  }
}

function familiesOf(self: NodeId, { links }: KnetSettings): ReadonlyMap<number, 4 | 6> {
  return new Map(links.map(one => [one.link, familyOf(one.addresses.get(self))]))
}

const pathName = ({ peer, link }: spec.Path) => `link ${link} to node ${peer}`
