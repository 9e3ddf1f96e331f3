import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { compareWithGraph } from './random-compare.ts'

// Shrunk CIBs on which 0.6.0 differed from crm_simulate 3.0.0, each with the graph of that program.
const folder = 'conformance/suites/policy/kept'
const kept = readdirSync(folder).flatMap(file => (file.endsWith('.xml') ? file.slice(0, -4) : []))
const read = (name, kind) => readFileSync(`${folder}/${name}.${kind}`, 'utf8')
const former =
  '<crm_config><cluster_property_set id="f"><nvpair id="f1" name="#former-plans" value="true"/></cluster_property_set>'

test.each(kept)('%s has the actions and the order of crm_simulate', name => {
  expect(compareWithGraph(read(name, 'xml'), read(name, 'graph')).lines).toEqual([])
})

test.each(kept)('%s keeps its former plan beside a member of 0.6.0', name => {
  const cib = read(name, 'xml').replace('<crm_config/>', '<crm_config></crm_config>').replace('<crm_config>', former)
  expect(compareWithGraph(cib, read(name, 'graph')).lines).not.toEqual([])
})
