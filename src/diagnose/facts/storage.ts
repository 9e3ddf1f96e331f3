import { groupedBy } from '../grouped.ts'
import { type Fact, minute } from './fact.ts'

// Which lines of DRBD, dlm and the storage end which trouble. One host has several resources, peers and devices.

/** The handshakes of this many resources may overlap. */
const mostHandshakes = 32

/** Prepares the facts of DRBD and dlm, which are in time order, so that each end meets only its own trouble. */
export function withStorageEnds(facts: readonly Fact[]): Fact[] {
  const restored = withoutPartialRestorations(facts.flatMap(withEndOfResync))
  return withLastingLosses(withResourcesOfHandshakes(withoutOtherFencings(restored)))
}

export const upToDate = 'was attached and UpToDate again'

function withEndOfResync(fact: Fact): Fact | Fact[] {
  const isEnd = fact.kind === 'peer-connected' && fact.reason === 'UpToDate' && fact.name
  return isEnd ? [fact, { ...fact, kind: 'storage-restored', device: isEnd, reason: upToDate }] : fact
}

/** Of the connections that were lost in one period, the first is the one that its incident names. */
export function reconnects(connection: Fact, [first]: readonly Fact[]): boolean {
  return restores(connection, first)
}

/** Whether a connection is that which was lost. DRBD 8 names a resource by its device too, which cannot be matched with it. */
function restores(connection: Fact, loss: Fact | undefined): boolean {
  const [own = '', other = ''] = [connection.name, loss?.name].map(name => name?.replace(/\/\d+$/, ''))
  const isSamePeer = !connection.value || !loss?.value || connection.value === loss.value
  return isSamePeer && (own === other || (!connection.isResourceKnown && isDevice(own) !== isDevice(other)))
}

function isDevice(name = ''): boolean {
  return /^drbd\d/.test(name)
}

/** Whether DRBD has logged a known fault after which it closes a connection for good. */
export function isRefusalOfDrbd({ program, reason = '', explanation }: Fact): boolean {
  const closes =
    /drbd.*(?:bind before \w+ failed|listen failed|[Ii]ncompatible|[Aa]uthenticat|[Dd]iscarding network conf|peer's dis|aborting|To resolve this)/
  return program === 'kernel' && explanation?.severity === 'fault' && closes.test(reason)
}

/** Returns a test of whether a fact is about the same device as this one. */
export function isOn({ device }: Fact): (other: Fact) => boolean {
  return other => other.device === device
}

/** The trouble with the storage of a host ends only when its last failed device is back. Plain I/O errors accompany such a failure. */
function withoutPartialRestorations(facts: readonly Fact[]): Fact[] {
  const troubles = new Map<string, { readonly devices: Set<string | undefined>; readonly at: number }>()
  return facts.filter(({ kind, host, device, reason, at }) => {
    const known = troubles.get(host)
    if (kind === 'storage-restored') return known?.devices.delete(device) === true && known.devices.size === 0
    if (kind !== 'storage-error' || (reason === 'I/O errors' && !device?.startsWith('drbd'))) return true
    const devices = known && at - known.at <= 10 * minute ? known.devices : new Set<string | undefined>()
    troubles.set(host, { devices: devices.add(device), at })
    return true
  })
}

/** A fencing ends a wait of dlm only if that is for a fencing, and no other node's has failed. */
function withoutOtherFencings(facts: readonly Fact[]): Fact[] {
  const awaited = new Map<string, Set<string>>()
  const reasons = new Map<string, string | undefined>()
  return facts.filter(({ kind, host, reason, value }) => {
    if (kind === 'locks-blocked') reasons.set(host, reason)
    if (kind === 'locks-blocked' && value) awaited.set(host, (awaited.get(host) ?? new Set()).add(value))
    if (kind !== 'locks-fenced') return true
    awaited.get(host)?.delete(value ?? '')
    return reasons.get(host) !== 'quorum' && !awaited.get(host)?.size
  })
}

/** DRBD 8.4 logs a handshake under the name of its resource, and the result under that of a device. */
function withResourcesOfHandshakes(facts: readonly Fact[]): Fact[] {
  const handshakes = new Map<string, Fact[]>()
  return facts.flatMap((fact): Fact | Fact[] => {
    const { kind, host, name = '', reason = '', at } = fact
    const open = handshakes.get(host)
    if (kind === 'peer-handshake') {
      if (!isDevice(name)) handshakes.set(host, [...(open ?? []).slice(1 - mostHandshakes), fact])
      return []
    }
    if (!open) return fact
    const closed =
      kind === 'peer-disconnected' ? name : /^(drbd \S+): .* -> (?:StandAlone|Disconnecting) /.exec(reason)?.[1]
    if (closed)
      handshakes.set(
        host,
        open.filter(one => one.name !== closed),
      )
    if (kind !== 'peer-connected' || !isDevice(name)) return fact
    const names = open.flatMap(one => (one.at >= at - minute && one.name) || [])
    return [...new Set([...names, name])].map(one => ({ ...fact, name: one, isResourceKnown: true }))
  })
}

/** Of several connections that a host has lost, some may come back. The others are marked, and so are an incident of their own. */
function withLastingLosses(facts: readonly Fact[]): Fact[] {
  const lasting = new Set<Fact>()
  const changes = facts.filter(({ kind }) => kind === 'peer-connected' || kind === 'peer-disconnected')
  for (const ofHost of groupedBy(changes, ({ host }) => host).values()) {
    let lost: Fact[] = []
    const restored = new Set<string>()
    const keyOf = ({ name, value }: Fact) => `${name} ${value}`
    for (const one of ofHost) {
      if (one.kind === 'peer-disconnected') lost.push(one)
      else {
        for (const loss of lost) if (restores(one, loss)) restored.add(keyOf(loss))
        lost = lost.filter(loss => !restores(one, loss))
      }
    }
    // A connection that came back once and was lost again is a later period anyway.
    if (restored.size > 0) for (const loss of lost) if (!restored.has(keyOf(loss))) lasting.add(loss)
  }
  return facts.map(one => (lasting.has(one) ? { ...one, lasting: true } : one))
}
