import { withoutEscapes } from '../../formats/ansi.ts'
import { runsElsewhere } from './transcript.ts'
import type { Line, StatusText } from './trouble.ts'

/** The state of one volume on one node. `at` is the line with the state of its disk. */
export interface Side {
  readonly at: Line
  host?: string | undefined
  readonly role?: string | undefined
  readonly disk?: string | undefined
  /** Whether the node is diskless by configuration, if the output says so. */
  readonly client?: boolean | undefined
}

/** A peer as a node sees it. `link` is the line with the state of the connection. */
export interface Peer extends Side {
  readonly link: Line
  readonly connection: string
  readonly replication?: string | undefined
  /** The progress of a resync, in percent. */
  done?: string | undefined
  stalled?: boolean
  /** The kibibytes that are marked as different from the peer's. */
  outOfSync?: string | undefined
}

/** One volume as one node reports it. /proc/drbd has a minor number and no resource. */
export interface Replica extends Side {
  resource?: string | undefined
  volume?: string | undefined
  readonly minor?: string | undefined
  readonly lacksQuorum?: boolean
  /** The reasons for which I/O is suspended, or `yes` if the output gives none. */
  readonly suspended?: string | undefined
  /** For a row of LINSTOR, the heading of its table. Such a row lists only the peers that are not connected. */
  readonly table?: Line
  readonly peers: Peer[]
}

type Fields = Map<string, string>

/** A resource or a peer in `drbdadm status`, with the fields of each of its volumes. */
interface Block {
  readonly at: Line
  readonly name: string
  readonly fields: Fields
  readonly volumes: { at: Line; readonly fields: Fields }[]
}

const most = { ofLine: 400, peers: 32, volumes: 64 }
const prompt = /^(?:\[?[\w.-]+@([\w-]+).{0,80}?|(?!(?:root|bash|sh)\b)([a-z][\w-]*)(?::[~/]\S* ?)?)[#$](?: (.*)|$)/
const ofProc = /^(?<minor>\d+): cs:(?<cs>\w+)(?: (?:ro|st):(?<ro>\S+) ds:(?<ds>\S+)(?<rest>.*))?/
/** A row of `drbd-overview` or of the init script. */
const ofOverview =
  /^(?<minor>\d+):(?:(?<resource>[\w.-]+)(?:\/(?<volume>\d+))?\S{0,40}|\?\?not-found\?\?) (?<cs>[A-Z]\S+) (?<ro>(?:Pri|Sec)\S+) (?<ds>[A-Z]\S+)(?<rest>.*)/

/** Reads /proc/drbd, `drbdadm status`, `drbdsetup status`, `drbd-overview`, the init script's table and `linstor resource list`. */
export function replicasIn({ file, text: whole }: StatusText): Replica[] {
  const found: Replica[] = []
  let host: string | undefined
  let blocks: Block[] = []
  let table: Line | undefined
  /** The volumes since the last prompt. One that is repeated begins another output, which may be of another host. */
  const listed = new Set<string>()
  const add = (one: Replica): void => {
    const key = `${one.resource}/${one.volume}/${one.minor}`
    if (listed.has(key)) host = undefined
    listed.add(key)
    found.push({ host, ...one })
  }
  const flush = (): void => {
    for (const one of ofBlocks(blocks)) add(one)
    blocks = []
  }
  for (const [i, raw] of withoutEscapes(whole).split('\n').entries()) {
    const text = raw
      .slice(0, most.ofLine)
      .replace(/^[>\s]+/, '')
      .replace(/\s+/g, ' ')
      .trim()
    const at = { file, line: i + 1, text }
    const name = /^([\w.-]+) (?:node-id:\d+ )?(?:role|connection):[A-Z]/.exec(text)?.[1]
    if (name) blocks.push({ at, name, fields: new Map(), volumes: [] })
    const block = blocks.at(-1)
    if (block && (name || /^(?:$|[a-z][a-z_-]+:\S)/.test(text)) && !prompt.test(text)) {
      addFields(block, at)
      continue
    }
    flush()
    const [typed, first, second, command = ''] = prompt.exec(text) ?? []
    // The output of a command that runs elsewhere is not that of the prompt's host.
    if (typed) listed.clear()
    if (typed) host = runsElsewhere(command) ? undefined : (first ?? second)
    if (typed || /\bResourceName\b/.test(text)) table = /\bUsage\b/.test(text) ? at : undefined
    const row = (ofProc.exec(text) ?? ofOverview.exec(text))?.groups
    const replica = row ? ofRow(row, at) : table && ofLinstor(table, at)
    if (replica) add(replica)
    const last = found.at(-1)?.peers[0]
    if (!last || at.line - last.at.line > 4) continue
    last.outOfSync ??= / oos:(\d+)/.exec(text)?.[1]
    last.done ??= /sync'?ed: ?([\d.]+)%/.exec(text)?.[1]
    if (/^(?:finish: .*)?\(?stalled\)?$/.test(text)) last.stalled = true
  }
  flush()
  return found
}

function addFields({ fields, volumes }: Block, at: Line): void {
  for (const [key = '', value] of at.text.split(' ').map(word => word.split(':'))) {
    if (value === undefined) continue
    if (key === 'volume' || (volumes.length === 0 && /^(?:disk|peer-disk|replication)$/.test(key)))
      volumes.push({ at, fields: new Map([['volume', '0']]) })
    ;(volumes.at(-1)?.fields ?? fields).set(key, value)
  }
}

/** A resource is told from a peer by its `disk`, since a pasted output may have lost its indentation. */
function ofBlocks(blocks: readonly Block[]): Replica[] {
  let current: Replica[] = []
  const flag = (value: string | undefined) => (value === 'yes' || value === 'no' ? value === 'yes' : undefined)
  return blocks.flatMap(({ at: link, name, fields, volumes: listed }, i) => {
    const role = fields.get('role')
    // Only the last block can be a peer that is cut off.
    const lacksDisk = listed.length === 0 && !fields.has('connection') && i < blocks.length - 1
    const volumes = lacksDisk ? [{ at: link, fields: new Map([['volume', '0']]) }] : listed
    if (lacksDisk || volumes[0]?.fields.has('disk')) {
      current = volumes.slice(0, most.volumes).map(({ at, fields: own }) => ({
        at,
        resource: name,
        volume: own.get('volume'),
        minor: own.get('minor'),
        role,
        disk: own.get('disk'),
        client: flag(own.get('client')),
        lacksQuorum: own.get('quorum') === 'no',
        suspended: fields.get('suspended')?.replace(/^no$/, '') || undefined,
        peers: [],
      }))
      return current
    }
    // Without a connection or a volume, the block is cut off, and may be another resource.
    if (!fields.has('connection') && volumes.length === 0) return []
    for (const { volume, peers } of current.filter(one => one.peers.length < most.peers)) {
      const { at = link, fields: own } = volumes.find(one => one.fields.get('volume') === volume) ?? {}
      // DRBD 8 calls its only peer "peer", and has no diskless clients.
      const isOld = name === 'peer'
      const isPaused = (own?.get('resync-suspended') ?? 'no') !== 'no'
      peers.push({
        at,
        link,
        host: isOld ? undefined : name,
        connection: fields.get('connection') ?? 'Connected',
        role,
        disk: own?.get('peer-disk'),
        client: isOld ? false : flag(own?.get('peer-client')),
        replication: own?.get('replication') ?? (isPaused ? undefined : 'Established'),
        done: own?.get('done'),
        outOfSync: own?.get('out-of-sync'),
      })
    }
    return []
  })
}

const states = 'Primary Secondary UpToDate Inconsistent Outdated Diskless DUnknown Consistent StandAlone'.split(' ')

/** Splits `LOCAL/PEER`. For DRBD 9, `drbd-overview` abbreviates the states, and writes equal ones as `STATE(2*)`. */
function pairOf(text = ''): (string | undefined)[] {
  const [, local, peer = local] = /^([\w']+)(?:\/([\w']+)(?:\(\d+\*\))?|\(\d+\*\))$/.exec(text) ?? []
  return [local, peer].map(word => (word?.length === 6 && states.find(one => one.startsWith(word.slice(0, 3)))) || word)
}

function ofRow(
  { minor, resource, volume, cs = '', ro, ds, rest = '' }: Partial<Record<string, string>>,
  at: Line,
): Replica {
  const [[role, peerRole], [disk, peerDisk]] = [pairOf(ro), pairOf(ds)]
  const isOld = /^\w+$/.test(cs)
  // DRBD 8 has one state for the connection and the replication.
  const isReplicating = /Sync|BitMap|Verify|Ahead|Behind/.test(cs)
  const isConnected = isReplicating || /^(?:Connected(?:\(\d+\*\))?|Connec\/Connec)$/.test(cs)
  const state = isOld ? cs : /\/Sta/.test(cs) ? 'StandAlone' : 'Connecting'
  const client = isOld ? false : undefined
  const peer = {
    at,
    link: at,
    connection: isConnected ? 'Connected' : state,
    replication: isReplicating ? cs : isOld ? 'Established' : undefined,
    role: peerRole,
    disk: peerDisk,
    client,
  }
  const suspended = /^ (?:[ABC-] )?s[a-][p-][u-]/.test(rest) ? 'yes' : undefined
  return { at, minor, resource, volume, role, disk, client, suspended, peers: [peer] }
}

function ofLinstor(table: Line, at: Line): Replica | undefined {
  const [heads = [], cells = []] = [table, at].map(({ text }) => text.split(/ ?[┊│|] ?/))
  const [resource, host, usage, conns = '', state = ''] = ['ResourceName', 'Node', 'Usage', 'Conns', 'State'].map(
    head => cells[heads.indexOf(head)],
  )
  const [, word, done] = /^(\w+)(?:\(([\d.]+)%\))?/.exec(state) ?? []
  if (at === table || cells.length !== heads.length || !resource || !host || !word) return undefined
  const peers: Peer[] = [...conns.matchAll(/\b(\w+)\(([^()]+)\)/g)].flatMap(([, connection = '', names = '']) =>
    names.split(',').map(name => ({ at, link: at, host: name.trim(), connection })),
  )
  if (word === 'SyncTarget') peers.push({ at, link: at, connection: 'Connected', replication: word, done })
  const disk = word === 'SyncTarget' ? 'Inconsistent' : word === 'TieBreaker' ? 'Diskless' : word
  const role = usage === 'InUse' ? 'Primary' : undefined
  return { at, table, resource, host, role, disk, client: word === 'TieBreaker' || undefined, peers }
}
