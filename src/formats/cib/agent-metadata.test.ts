import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readAgentMetadata } from './agent-metadata.ts'

const output = `<?xml version="1.0"?><!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd"><resource-agent shortdesc="A switch"><parameters>
<parameter name="ip" required="1" obsoletes="ipaddr"><shortdesc><![CDATA[Its address]]></shortdesc></parameter></parameters></resource-agent>`

test('metadata is read behind its document type', () => {
  expect(readAgentMetadata(output)).toMatchObject({
    summary: 'A switch',
    parameters: [{ name: 'ip', required: true, obsoletes: 'ipaddr', description: 'Its address' }],
  })
})

test('damaged metadata yields no parameter that it does not name', async () => {
  const property = fc.property(fc.nat(output.length), fc.nat(20), fc.string(), (at, count, noise) => {
    const damaged = output.slice(0, at) + noise + output.slice(at + count)
    for (const { name } of readAgentMetadata(damaged)?.parameters ?? []) expect(damaged).toContain(name)
  })
  await fc.assert(property, { seed: 1, numRuns: 300 })
})
