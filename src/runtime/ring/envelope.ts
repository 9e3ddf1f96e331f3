import { tags } from '../../../gen/tags.ts'
import {
  type Admitted,
  type Arrived,
  type Content,
  type Draw,
  type Drawn,
  type Dropped as DroppedSignal,
  type Outgoing,
  type Reason,
  type Rekey,
  type Seal,
  type Sealed,
  type SendHello,
  Sessions,
} from '../../../gen/totem/envelope.ts'
import type { Effect, Input, Named, NodeId } from '../../core/machine.ts'
import { make } from '../../core/ops.ts'
import { List, key as nameOf, setOf } from '../../core/value.ts'
import type { Authkey } from './authkey.ts'
import { type Head, head, helloBytes, overhead, readCounter, readHead, readHello, size } from './envelope-bytes.ts'
import { type Cipher, type Direction, direction, type SessionPair } from './sealing.ts'

/**
 * Encrypts and authenticates datagrams, for clusters of Muster nodes only. Forged, modified and replayed datagrams are dropped.
 * spec/totem/envelope.mu decides on challenges, sessions and the replay window; this module does the encoding and the cryptography.
 */
export interface Envelope {
  /** Encrypts a datagram for one peer. Until the peer has proved its session, returns `undefined` and sends a greeting instead. */
  readonly seal: (to: NodeId, bytes: Uint8Array) => Uint8Array | undefined
  /** Returns the plaintext and its authenticated sender, or the reason for dropping it. `greeting` means a handshake datagram. */
  readonly open: (bytes: Uint8Array) => { readonly from: NodeId; readonly bytes: Uint8Array } | Dropped
  /** Replaces the keys. The first key encrypts, and all keys decrypt. */
  readonly rekey: (keys: readonly Authkey[]) => void
  /** Replaces the peers. Sessions are kept, so that the datagrams of a peer that is listed again cannot be replayed. */
  readonly admit: (peers: readonly NodeId[]) => void
}

type Dropped = 'greeting' | 'not sealed' | 'unknown key' | 'not authentic' | 'sent again' | 'not of a session'

const reasons: Readonly<Record<Reason, Dropped>> = {
  Greeting: 'greeting',
  UnknownKey: 'unknown key',
  NotAuthentic: 'not authentic',
  SentAgain: 'sent again',
  NotOfASession: 'not of a session',
}

export interface EnvelopeOptions {
  readonly self: NodeId
  readonly keys: readonly Authkey[]
  readonly cipher: Cipher
  /** Only these nodes are answered. */
  readonly peers: readonly NodeId[]
  /** A cryptographically secure source of random bytes. */
  readonly randomBytes: (size: number) => Uint8Array
  /** A clock in milliseconds, which limits the rate of greetings. */
  readonly now: () => number
  readonly greet: (to: NodeId, bytes: Uint8Array) => void
}

/** The machine's decision about one incoming or outgoing datagram. */
type Decision = Seal | Admitted | DroppedSignal

const garbled = make<Content>({ kind: 'Garbled' })
const data = (of: Sealed | null): Content => make<Content>({ kind: 'Data', of })
const undecryptable = data(null)

export function createEnvelope(options: EnvelopeOptions): Envelope {
  const { self } = options
  let context = contextOf(options)
  const reduce = Sessions.quick ?? Sessions.step
  let state = Sessions.initial(context)
  let keys = byId(options.keys)
  // Derived keys are cached: the latest one for each direction, peer and shared key.
  const outgoing: DirectionCache = new Map()
  const incoming: DirectionCache = new Map()
  const timers = new Map<string, { readonly timer: Named; readonly at: number }>()

  function handleSignal(signal: Named): Decision | undefined {
    if (timers.size > 0) fireDueTimers()
    return step({ kind: 'signal', signal })
  }

  function step(input: Input): Decision | undefined {
    const made = reduce(context, state, input)
    state = made.state
    let decision: Decision | undefined
    for (const effect of made.effects) decision = perform(effect) ?? decision
    return decision
  }

  function perform(effect: Effect): Decision | undefined {
    if (effect.kind === 'arm')
      timers.set(nameOf(effect.timer), { timer: effect.timer, at: options.now() + effect.least })
    if (effect.kind === 'cancel') timers.delete(nameOf(effect.timer))
    if (effect.kind !== 'emit') return undefined
    const { signal } = effect
    switch (signal.kind) {
      case 'Draw': {
        const { purpose } = signal as Draw
        const value = Buffer.from(options.randomBytes(size.nonce)).toString('latin1')
        return step({ kind: 'signal', signal: make<Drawn>({ kind: 'Drawn', purpose, value }) })
      }
      case tags.SendHello: {
        const hello = signal as SendHello
        const key = keys.get(hello.key)
        if (key) options.greet(hello.receiver, helloBytes(key, self, hello))
        return undefined
      }
      case 'Seal':
      case 'Admitted':
      case 'Dropped':
        return signal as Decision
      default:
        return undefined
    }
  }

  /** Timers only record that time has passed, so they fire lazily, before the next signal. */
  function fireDueTimers(): void {
    const now = options.now()
    for (const [name, { timer, at }] of timers) {
      if (at > now) continue
      timers.delete(name)
      step({ kind: 'timer', timer })
    }
  }

  function directionOf(cache: DirectionCache, peer: NodeId, key: Authkey, ends: SessionPair): Direction {
    let own = cache.get(peer)
    if (!own) {
      own = new Map()
      cache.set(peer, own)
    }
    const last = own.get(key.id)
    if (last?.ends.sending === ends.sending && last.ends.receiving === ends.receiving) return last
    const made = direction(options.cipher, key, ends)
    own.set(key.id, made)
    return made
  }

  /** Decrypts a data datagram with the key for the sender's proved session and this node's session, and with no other. */
  function openData(sender: NodeId, key: Authkey, bytes: Buffer): Read {
    if (bytes.length < overhead) return { content: garbled }
    const sending = state.proved.get(sender)
    const counter = readCounter(bytes)
    if (sending === undefined || counter === undefined) return { content: undecryptable }
    const ends: SessionPair = { key: key.id, sender, receiver: self, sending, receiving: state.session }
    const opened = directionOf(incoming, sender, key, ends).open(bytes)
    if (!opened) return { content: undecryptable }
    const of = make<Sealed>({ key: key.id, sender, receiver: self, sending, receiving: state.session, counter })
    return { content: data(of), opened }
  }

  function read({ kind, key: id, sender }: Head, bytes: Buffer): Read {
    const key = keys.get(id)
    if (!key) return { content: garbled }
    if (kind === head.hello) return { content: readHello(key, bytes) ?? garbled }
    return kind === head.data ? openData(sender, key, bytes) : { content: garbled }
  }

  function rekey(next: readonly Authkey[]): void {
    keys = byId(next)
    outgoing.clear()
    incoming.clear()
    handleSignal(make<Rekey>({ kind: 'Rekey', keys: idsOf(next) }))
  }

  step({ kind: 'start' })
  return {
    seal: (to, bytes) => {
      const decision = handleSignal(make<Outgoing>({ kind: 'Outgoing', receiver: to }))
      if (decision?.kind !== 'Seal') return undefined
      const { of } = decision
      const key = keys.get(of.key)
      return key && directionOf(outgoing, to, key, of).seal(of.counter, bytes)
    },
    open: datagram => {
      const bytes = Buffer.from(datagram.buffer, datagram.byteOffset, datagram.byteLength)
      const of = readHead(bytes)
      if (!of) return 'not sealed'
      const { content, opened } = read(of, bytes)
      const decision = handleSignal(make<Arrived>({ kind: 'Arrived', sender: of.sender, key: of.key, content }))
      if (decision?.kind === 'Admitted' && opened) return { from: of.sender, bytes: opened }
      return decision?.kind === 'Dropped' ? reasons[decision.reason] : 'not authentic'
    },
    rekey,
    admit: peers => {
      context = contextOf({ ...options, peers })
    },
  }
}

function contextOf({ self, peers, keys }: EnvelopeOptions) {
  const configured = Sessions.configure(self, { peers: setOf(peers), keys: idsOf(keys) })
  if ('refused' in configured) throw new TypeError(configured.refused.join('; '))
  return { self, config: configured.config }
}

type DirectionCache = Map<NodeId, Map<number, Direction>>

interface Read {
  readonly content: Content
  /** The plaintext, if the authentication tag is valid. */
  readonly opened?: Uint8Array | undefined
}

/** If two keys have the same id, the first wins. */
function byId(keys: readonly Authkey[]): ReadonlyMap<number, Authkey> {
  return new Map(keys.toReversed().map(key => [key.id, key]))
}

function idsOf(keys: readonly Authkey[]): List<number> {
  return new List(keys.map(key => key.id))
}
