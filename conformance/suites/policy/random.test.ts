import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { compareWithGraph } from './random-compare.ts'

// Shrunk CIBs on which an earlier release differed from crm_simulate 3.0.0, each with the graph of that program.
const folder = 'conformance/suites/policy/kept'
const kept = readdirSync(folder).flatMap(file => (file.endsWith('.xml') ? file.slice(0, -4) : []))
const read = (name, kind) => readFileSync(`${folder}/${name}.${kind}`, 'utf8')

test.each(kept)('%s has the actions and the order of crm_simulate', name => {
  expect(compareWithGraph(read(name, 'xml'), read(name, 'graph')).lines).toEqual([])
})
