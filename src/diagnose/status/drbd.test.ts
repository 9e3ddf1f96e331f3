import { expect, test } from 'vitest'
import { looksLikeStatusPart } from '../../formats/cib/recognise.ts'
import { factIn } from '../facts/match.ts'
import { answersTo, journal } from '../testing/diagnosed.ts'
import { drbdTroubles } from './drbd.ts'

const on = (host: string, ...lines: readonly string[]) => [`root@${host}:~# show`, ...lines].join('\n')
const proc = (cs: string, ro: string, ds: string, flags = 'r-----') => ` 2: cs:${cs} ro:${ro} ds:${ds} C ${flags}`
const status = (role: string, disk: string, ...peers: readonly string[]) =>
  [`web role:${role}`, `  disk:${disk}`, ...peers].join('\n')
const peer = (name: string, role: string, disk: string) => `  ${name} role:${role}\n    ${disk}`
const linstor = (...rows: readonly string[]) =>
  ['ResourceName,Node,Port,Usage,Conns,State', ...rows].map(row => `┊ ${row.replaceAll(',', ' ┊ ')} ┊`).join('\n')
const current = peer('beta', 'Secondary', 'peer-disk:UpToDate')
const syncing = proc('SyncSource', 'Primary/Secondary', 'UpToDate/Inconsistent')
const progress = "    ns:8 nr:0 oos:64\n\t[==>.......] sync'ed: 21.5% (64/80)M\n\tfinish: 0:01:00 speed: 0 (0) K/sec"

function found(...texts: readonly string[]): string[] {
  return drbdTroubles(texts.map((text, i) => ({ file: `${i}.txt`, text }))).map(
    one => `${one.severity}: ${one.meaning}`,
  )
}

test.each<[string, string[], RegExp[]]>([
  ['a healthy resource', [on('alpha', status('Primary', 'UpToDate', current))], [/^note: .* on alpha is UpToDate/]],
  [
    'two primaries that are apart',
    [
      on('alpha', proc('StandAlone', 'Primary/Unknown', 'UpToDate/DUnknown')),
      on('beta', proc('WFConnection', 'Primary/Unknown', 'UpToDate/DUnknown')),
    ],
    [/^error: DRBD device 2 is Primary and UpToDate on alpha and beta.* usually a split brain/],
  ],
  [
    'hosts that only their peers name',
    ['beta', 'alpha'].map(name => status('Secondary', 'UpToDate', `  ${name} connection:StandAlone`)),
    [/^error: .* is StandAlone and UpToDate on alpha and beta/],
  ],
  [
    'two outputs of one host',
    ['alpha', 'alpha'].map(host => on(host, proc('StandAlone', 'Primary/Unknown', 'UpToDate/DUnknown'))),
    [/^error: DRBD device 2 on alpha is StandAlone and does not try/],
  ],
  [
    'a switchover between two outputs',
    [
      on('alpha', status('Primary', 'UpToDate', current)),
      on('beta', status('Primary', 'UpToDate', peer('alpha', 'Secondary', 'peer-disk:UpToDate'))),
    ],
    [/^note: .* is UpToDate/],
  ],
  [
    'a fault that a later output no longer has',
    [
      [
        on('alpha', status('Primary', 'UpToDate', '  beta connection:StandAlone')),
        on('alpha', status('Primary', 'UpToDate', current)),
      ].join('\n'),
    ],
    [/^note: /],
  ],
  [
    'a second output without a prompt',
    [
      on(
        'alpha',
        proc('StandAlone', 'Primary/Unknown', 'UpToDate/DUnknown'),
        'and the other one:',
        proc('WFConnection', 'Secondary/Unknown', 'UpToDate/DUnknown'),
      ),
    ],
    [/^error: .* on alpha is StandAlone .* while the node of 0.txt:4 waits for it/],
  ],
  [
    "drbd-overview and the init script's table",
    [
      on('alpha', ' 2:web/0  StandAlone Primary/Unknown UpToDate/DUnknown /srv xfs 9G 1G 8G 11%'),
      on('beta', '2:web  WFConnection  Secondary/Unknown  UpToDate/DUnknown  C'),
    ],
    [/^error: DRBD resource web on alpha is StandAlone .* while beta waits for it\. Usually .* split brain/],
  ],
  [
    'drbd-overview of DRBD 9',
    [' 2:web/0  Connected(2*) Primar/Second UpToDa/Incons'],
    [/^open: .* the peer is Incons/],
  ],
  [
    'nodes that wait for each other',
    ['alpha', 'beta'].map(host => on(host, proc('WFConnection', 'Secondary/Unknown', 'UpToDate/DUnknown'))),
    [/^error: .* on alpha and beta waits .* firewall/],
  ],
  [
    'lost quorum, once for all volumes',
    [
      `web role:Primary suspended:quorum
  volume:0 disk:UpToDate quorum:no
  volume:1 disk:UpToDate quorum:no
  beta connection:Connecting
  gamma connection:Connecting`,
    ],
    [/^open: .* waits for beta and gamma/, /^error: .* lacks DRBD's own quorum .* I\/O is suspended/],
  ],
  [
    'the flag for suspended I/O',
    [proc('WFConnection', 'Primary/Unknown', 'UpToDate/DUnknown', 's---d-')],
    [/^open: /, /^error: .* has suspended its I\/O.* fence-peer/],
  ],
  [
    'a verbose status with a lost disk and a client',
    [
      `web node-id:0 role:Primary suspended:no
    write-ordering:flush
  volume:0 minor:2 disk:UpToDate quorum:yes
      size:1024 read:0 al-suspended:no blocked:no
  beta node-id:1 connection:Connected role:Secondary congested:no
    volume:0 replication:Established peer-disk:Diskless
        peer-client:no resync-suspended:no
  gamma node-id:2 connection:Connected role:Secondary congested:no
    volume:0 replication:Established peer-disk:Diskless peer-client:yes resync-suspended:no`,
    ],
    [/^error: DRBD resource web has no disk on beta, /],
  ],
  [
    'a disk that both hosts report as lost',
    [
      on('alpha', proc('Connected', 'Primary/Secondary', 'Diskless/UpToDate')),
      on('beta', proc('Connected', 'Secondary/Primary', 'UpToDate/Diskless')),
    ],
    [/^error: DRBD device 2 has no disk on alpha, /],
  ],
  [
    'a new resource',
    [proc('Connected', 'Secondary/Secondary', 'Inconsistent/Inconsistent')],
    [/^error: .* no UpToDate copy.* first sync/],
  ],
  [
    'an unreachable peer, which may have the data',
    [status('Secondary', 'Outdated', '  beta connection:Connecting')],
    [/^open: .* waits for beta/, /^open: .* is Outdated/],
  ],
  [
    'a missing resync, in an output without indentation',
    [status('Secondary', 'Inconsistent', peer('beta', 'Primary', 'peer-disk:UpToDate')).replace(/^ +/gm, '')],
    [/^error: .* no resync is running/],
  ],
  ['a running resync', [`${syncing}\n${progress}`], [/^note: The resync .* the peer is running at 21.5%/]],
  ['a stalled resync', [`${syncing}\n${progress} (stalled)`], [/^error: .* has stalled at 21.5%/]],
  [
    'a resync from one of two peers',
    [
      status(
        'Secondary',
        'Inconsistent',
        peer('beta', 'Primary', 'replication:PausedSyncT peer-disk:UpToDate resync-suspended:dependency'),
        peer('gamma', 'Secondary', 'replication:SyncTarget peer-disk:UpToDate done:40.00'),
      ),
    ],
    [/^note: .* is running at 40.00%/],
  ],
  ['no primary', [status('Secondary', 'UpToDate', current)], [/^note: .* no node is Primary/]],
  [
    'two users in LINSTOR',
    [
      linstor(
        'web,alpha,7000,InUse,Ok,UpToDate',
        'web,beta,7000,InUse,Ok,UpToDate',
        'web,gamma,7000,Unused,Ok,TieBreaker',
      ),
    ],
    [/^open: .* is in use on alpha and beta at once/],
  ],
  [
    "LINSTOR's record of a resync that the node does not show",
    [
      linstor('web,alpha,7000,Unused,Ok,SyncTarget(50.00%)', 'web,beta,7000,InUse,Ok,UpToDate'),
      on('alpha', status('Secondary', 'Inconsistent', peer('beta', 'Primary', 'peer-disk:UpToDate'))),
    ],
    [/^error: .* on alpha is Inconsistent, and no resync/],
  ],
])('%s', (_, texts, expected) => {
  expect(texts.filter(text => !looksLikeStatusPart(text))).toEqual([])
  expect(found(...texts)).toEqual(expected.map(one => expect.stringMatching(one)))
})

test('many outputs with many volumes and peers take bounded time', () => {
  const times = (count: number, line: (i: number) => string) =>
    Array.from({ length: count }, (_, i) => line(i)).join('\n')
  const volumes = times(100, i => `  volume:${i} disk:Outdated`)
  const text = times(100, n => `web role:Secondary\n${volumes}\n${times(50, i => `  n${n + i} connection:Connecting`)}`)
  expect(found(text).length).toBeGreaterThan(0)
})

const fact = (said: string) => factIn({ program: 'kernel', said })

test.each(['drbd web', 'd-con web', 'block drbd2'])('the prefix %s gives the same facts', prefix => {
  const kinds = [
    'PingAck did not arrive in time.',
    'fence-peer helper broken, returned 1',
    'conn( StandAlone -> Unconnected )',
  ]
  expect(kinds.map(said => fact(`${prefix}: ${said}`)?.kind)).toEqual([
    'peer-disconnected',
    'replica-unusable',
    undefined,
  ])
})

test.each([
  'quorum( yes -> no )',
  'quorum( yes -> no ) [disconnect]',
  'State change failed: No quorum',
  'State change failed: Need access to UpToDate data',
  'State change failed: Multiple primaries not allowed by config',
  'Unrelated data, aborting!',
  'Can only connect to data with current UUID=04',
  'fence-peer helper broken, returned 1',
  'out of mem, failed to invoke fence-peer helper',
  'Authentication of peer failed',
  'incompatible protocol settings',
  'incompatible DRBD 9 dialects: I support 118-122, peer supports 110-117',
  "The peer's disk size is too small!",
])('"%s" has a meaning with advice', said => {
  expect(fact(`drbd web: ${said}`)).toMatchObject({
    kind: 'replica-unusable',
    explanation: { advice: expect.any(String) },
  })
})

test('a resource that is taken down is no incident', async () => {
  const log = journal(`00:00 kernel drbd web: susp-io( no -> quorum ) [down]
    00:00 kernel drbd web beta: conn( Connected -> Disconnecting ) peer( Primary -> Unknown ) [down]
    00:00 kernel drbd web/0 drbd2: quorum( yes -> no ) [down]`)
  expect(await answersTo(log)).toEqual([])
})

test.each([
  'EXT4-fs (drbd2): Remounting filesystem read-only',
  'XFS (drbd2): Log I/O Error Detected. Shutting down filesystem',
  'XFS (drbd2): Filesystem has been shut down due to log error (0x2).',
])('"%s" is a storage error', said => {
  expect(fact(said)).toMatchObject({ kind: 'storage-error', device: 'drbd2' })
})

test('a bitmap exchange is stuck if both sides wait to be its source, or one knows nothing of it', () => {
  const side = (host: string, state: string) => on(host, proc(state, 'Secondary/Secondary', 'UpToDate/UpToDate'))
  expect(found(side('alpha', 'WFBitMapS'), side('beta', 'WFBitMapS'))[0]).toMatch(/^error: .* on both alpha and beta/)
  expect(found(side('alpha', 'WFBitMapS'), side('beta', 'Connected'))[0]).toMatch(/^open: .*beta knows nothing/)
  expect(found(side('alpha', 'WFBitMapS'), side('beta', 'WFBitMapT')).join()).not.toMatch(/on both|knows nothing/)
})

test('a problem of many devices is reported once', () => {
  const rows = [0, 1, 2].map(minor => `${minor}:??not-found?? WFConnection Primary/Unknown UpToDate/Inconsistent C`)
  expect(found(rows.join('\n'))).toEqual([
    expect.stringMatching(/device 0 .*resync has not finished\. The same holds for device 1 and device 2\.$/),
  ])
})

test('blocks that are out of sync without a resync are reported', () => {
  const established = (oos: number) =>
    `${proc('Connected', 'Primary/Secondary', 'UpToDate/UpToDate')}\n ns:8 oos:${oos}`
  const verbose = status('Primary', 'UpToDate', current, '    received:0 out-of-sync:12')
  for (const text of [established(12), verbose]) expect(found(text)[0]).toMatch(/^open: .*12 KiB marked as out of sync/)
  expect(found(established(0))[0]).toMatch(/^note: /)
})
