import { describe, expect, test } from 'vitest'
import { check } from '../check.ts'

const service = `
  message Ask
  signal Want
  machine Client {
    config { servers: set<Node>  tries: int = 1 }
    phases Idle, Waiting
    on Want in Idle { when config.tries > 0  become Waiting  send Ask to config.servers }
    ignore Want in Waiting
  }
  machine Server { state { asked: bool = false }  on Ask { asked := true } }
  stack Clients = Client
  stack Servers = Server
  model A {
    nodes clients: 2 of Clients { servers: servers }
    nodes servers: 1 of Servers
    world { links soup  operator Want at clients }
    sometimes served: exists s in servers: s.asked
  }`
const checked = (...texts: string[]) => check(texts.map((text, i) => ({ module: `m${i}`, file: `m${i}.mu`, text })))
const said = (...texts: string[]) =>
  checked(...texts).diagnostics.map(one => `${one.severity}: ${one.message} (${one.hint})`)

describe('before the search', () => {
  test.each([
    ['links soup', '', 'has no links, so `Ask` can never arrive'],
    ['operator Want at clients', '', '`on Want` can never happen'],
    ['send Ask to config.servers', '', '`on Ask` can never happen'],
    ['send Ask to config.servers', '', 'no reachable handler changes `asked`'],
    ['config.tries > 0', 'phase == Waiting', 'this guard never holds'],
    ['links soup', 'links soup restarts', 'no node goes down'],
    ['exists s in servers: s.asked', 'true', 'it reads no state'],
    ['s.asked', 's.asked == s.asked', 'with itself'],
    ['servers: 1', 'servers: 0', '`servers` has no nodes'],
    ['on Ask', 'always own: asked  on Ask', 'it is declared in a machine'],
    ['model A', 'mutant X of Server on A { change `true` to `false` caught by serverd } model A', 'mean `served`'],
  ])('`%s` as `%s` is told: %s', (from, to, told) => {
    const found = said(service.replace(from, to)).join('\n')
    expect(found).toContain(told)
    expect(found).not.toContain('error')
  })

  test('an aggregate that does not exist is an error', () => {
    const found = said(service.replace('exists s in servers: s.asked', 'any(s.asked for s in servers)'))
    expect(found.join()).toContain('error: there is no built-in function `any`')
  })

  test.each([
    ['a sound model', service],
    [
      'a function that only a property reads',
      service.replace('on Ask', 'fn busy(): bool = asked  on Ask').replace('s.asked', 's.busy'),
    ],
    ['a signal left out on purpose', service.replace('at clients', 'at clients <= 0')],
    ['a base that another completes', `${service.replace('links soup', '')} model B of A { world { links soup } }`],
    ['a property that is switched off', `${service} model B of A { sometimes served: true }`],
  ])('nothing is said of %s', (_, text) => {
    expect(said(text)).toEqual([])
  })

  test('two messages of one name in a stack are reported', () => {
    const other = 'use m0: Server  message Ask(n: int)  machine Own { ignore Ask }  stack Servers = Server, Own'
    expect(said(service, other)).toEqual([expect.stringContaining('different declarations by `Ask`')])
  })
})

describe('a derived model', () => {
  const derived = (lines: string) => [
    service,
    `use m0: A, Clients, Servers  const many: int = 5  model B of A { ${lines} }`,
  ]
  const groups = (lines: string) => checked(...derived(lines)).program?.modules.get('m1')?.models[0]?.groups

  test.each([
    ['nodes clients: 3', 'clients 1+3, servers 4+1'],
    ['nodes servers: 2 nodes spare: 1 of Servers', 'clients 1+2, servers 3+2, spare 5+1'],
    ['nodes servers: 2 of Servers nodes clients: 1 of Clients { servers: servers }', 'servers 1+2, clients 3+1'],
  ])('with `%s` has %s', (lines, all) => {
    expect(
      groups(lines)
        ?.map(one => `${one.name} ${one.first}+${one.count}`)
        .join(', '),
    ).toBe(all)
  })

  test('adds settings, in the names of its own module', () => {
    const given = groups('nodes clients: 1 { tries: many }')?.[0]?.configs.get('Client')
    expect(given?.map(one => one.name)).toEqual(['servers', 'tries'])
  })

  test.each([
    ['nodes servers: 2 of Servers', 'warning: B drops `clients` of A'],
    ['nodes client: 3', 'did you mean `clients`?'],
    ['nodes 3', 'several groups'],
  ])('with `%s` is told: %s', (lines, told) => {
    expect(said(...derived(lines)).join()).toContain(told)
  })
})
