import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import path from 'node:path'
import { connect as connectTls } from 'node:tls'
import { controlPath } from '../../../src/runtime/control/control.ts'
import { authkey } from '../../../src/runtime/ring/authkey.ts'
import { frame } from '../../../src/runtime/ring/frames.ts'
import { greeting } from '../../../src/runtime/satellites/handshake.ts'
import { encodeDatagram, noOne, stampAt } from '../../../src/runtime/tickets/wire.ts'
import { filesIn, type Listener, members, ports, satellite } from './layout.ts'

/** A listener for streams, as its clients see it. */
export interface Target {
  readonly connect: () => Socket
  /** Each makes a valid request. */
  readonly requests: readonly (() => Buffer)[]
  /** Further ways to connect, for slow and malformed clients. */
  readonly others?: readonly (() => Socket)[]
  /** If set, the listener also takes requests as datagrams, at this port of the first member. */
  readonly udp?: number
}

export function targetOf(listener: Exclude<Listener, 'libqb'>, folder: string): Target {
  const files = filesIn(folder)
  const key = readFileSync(files.key)
  switch (listener) {
    case 'metrics':
      return http('/metrics')
    case 'page':
      return http('/', '/overview.json', '/status.js', '/none')
    case 'control':
      return control(controlPath(files.state('node1')), readFileSync(files.cib, 'utf8'))
    case 'booth':
      return {
        connect: () => connect(ports.booth, members[0]),
        requests: ['CLst', 'Peer'].map(one => booth(one, key)),
        udp: ports.booth,
      }
    case 'tls':
      return tls(path.join(files.tls, members[2]), key)
    case 'satellite':
      return {
        connect: () => connect(ports.satellite, satellite.address),
        requests: [() => greeting(authkey(key), { parent: 2, satellite: satellite.id }, randomBytes(32))],
      }
  }
}

function http(...paths: readonly string[]): Target {
  return {
    connect: () => connect(ports.metrics, '127.0.0.1'),
    requests: paths.map(one => () => Buffer.from(`GET ${one} HTTP/1.1\r\nHost: localhost\r\n\r\n`)),
  }
}

function control(socket: string, cib: string): Target {
  const tool = (name: string, ...args: readonly string[]): object => ({ do: 'tool', tool: name, args })
  const requests = [
    ...['status', 'quorum', 'resources', 'cib-history'].map(verb => ({ do: verb })),
    { do: 'cib', status: true },
    { do: 'cib-replace', cib, dryRun: true },
    { do: 'attribute-set', name: 'load', value: '1' },
    tool('crm_mon', '-1'),
    tool('crm_mon', '--output-as=xml'),
    tool('cibadmin', '-Q', '--xpath', '//primitive'),
    tool('crm_resource', '-r', 'r1', '--locate'),
  ]
  return {
    connect: () => connect(socket),
    requests: requests.map(one => () => Buffer.from(`${JSON.stringify(one)}\n`)),
  }
}

function booth(cmd: string, bytes: Buffer): () => Buffer {
  const message = { from: 0, cmd, request: '', options: 0, reason: '', result: '' }
  return () =>
    encodeDatagram(
      { ...message, ticket: '', leader: noOne, term: 0, validFor: 0 },
      { bytes, stamp: stampAt(Date.now()) },
    )
}

function tls(credentials: string, key: Buffer): Target {
  const [ca, cert, own] = ['ca', 'cert', 'key'].map(name => readFileSync(path.join(credentials, `${name}.pem`)))
  const to = { host: members[0], port: ports.tls, ca }
  const greeted = (): Socket => {
    const socket = connectTls({ ...to, cert, key: own })
    socket.write(frame(Buffer.from('muster-sites/1 load')))
    return socket
  }
  return {
    connect: greeted,
    requests: [0, 1].map(channel => () => frame(Buffer.concat([Buffer.of(channel), booth('Stat', key)()]))),
    others: [() => connectTls(to), () => connect(to.port, to.host)],
  }
}
