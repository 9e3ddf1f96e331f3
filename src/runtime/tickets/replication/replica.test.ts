import { expect, test } from 'vitest'
import { printVerbatim, readVerbatim } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import type { ServedHost } from '../../daemon/daemon.ts'
import { select } from './copy.ts'
import { withoutLocalValues } from './local-values.ts'
import type { Offer } from './messages.ts'
import { openReplica, type Replica } from './replica.ts'
import type { LocalValue } from './settings.ts'

function cib(ip: string, reordered = false): Element {
  const pair = `<nvpair id="a-ip" name="ip" value="${ip}"/>`
  const a = `<primitive id="a"><instance_attributes id="a-set">${pair}</instance_attributes></primitive>`
  const b = '<primitive id="b"/>'
  const resources = `<resources><group id="g">${reordered ? b + a : a + b}</group></resources>`
  const constraints = '<constraints><rsc_ticket id="n" rsc="g" ticket="shop"/></constraints>'
  return readVerbatim(`<cib><configuration>${resources}${constraints}</configuration></cib>`, '').root as Element
}

const local = (value: string): LocalValue[] => [{ resource: 'a', name: 'ip', value, at: 'f:2' }]

/** A replica whose machines read the CIB and then write any offer, and whose cluster refuses every change with a quotation of it. */
function replicaOf(root: Element, values: readonly LocalValue[], all = values): Replica {
  let take: ((signal: object) => void) | undefined
  let writes = false
  const ended = { kind: 'ExchangeEnded', ending: { kind: 'Answer', verdict: 'Proceed' }, version: [] }
  const host = {
    disk: { whenSaved: then => then(true) },
    serve: (services: readonly { readonly handlerFor: (kind: string) => (signal: object) => void }[]): void => {
      take = services[0]?.handlerFor('ExchangeEnded')
    },
    sendSignal: ({ kind, dryRun }): void => {
      writes ||= dryRun === false
      take?.(kind !== 'CopyRead' ? { kind: 'ReadCopy' } : writes ? { kind: 'WriteCopy' } : ended)
    },
  }
  return openReplica({
    ticket: 'shop',
    host: host as unknown as ServedHost,
    cib: { read: async () => root, change: (_, after) => Promise.reject(new Error(printVerbatim(after))) },
    owner: () => 1,
    settings: () => ({ accept: true, send: 'manual', values }),
    localValues: () => all,
    nameOf: String,
  })
}

function offerOf(root: Element, values: readonly LocalValue[], dryRun = true): Offer {
  const xml = printVerbatim(withoutLocalValues(select(root, 'shop').copy, values))
  return { kind: 'offer', id: 'i', ticket: 'shop', version: [], xml, dryRun }
}

test.each([
  ['both sites', local('theirs'), local('ours')],
  ['the receiver', [], local('ours')],
  ['the sender', local('theirs'), []],
])('the reply for a reordered group lacks a value that %s declared', async (_, theirs, ours) => {
  const { lines } = await replicaOf(cib('ours'), ours).receive(1, offerOf(cib('theirs', true), theirs))
  expect(lines.join()).toContain('name="ip" site-local="true"')
  expect(lines.join()).not.toContain('ours')
})

test('a reply shows that a local value changes, but neither value', async () => {
  const { lines } = await replicaOf(cib('ours-1'), local('ours-2')).receive(1, offerOf(cib('theirs'), []))
  expect(lines.join()).toContain('site-local="changed"')
  expect(lines.join()).not.toContain('ours')
})

test("the cluster's refusal does not quote a local value", async () => {
  const reply = replicaOf(cib('ours-1'), local('ours-2')).receive(1, offerOf(cib('theirs'), [], false))
  await expect(reply).rejects.toThrow('name="ip" value="***"')
})

test('a value that is declared under another ticket is not offered', async () => {
  const publication = await replicaOf(cib('ours'), [], local('ours')).publish(true)
  expect(publication).toMatchObject({ xml: expect.stringContaining('site-local') })
  expect(JSON.stringify(publication)).not.toContain('ours')
})
