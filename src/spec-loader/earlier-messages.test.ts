import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { ControllerMessageShape } from '../../gen/cluster/messages.ts'
import { closure, loadSources, shippedFolder } from './load.ts'

/** What a decoder insists on: every field, also one with a default, and no other. */
function layoutOf(shape, around = []) {
  if (around.includes(shape)) return shape.name
  const inner = one => layoutOf(one, [...around, shape])
  const fields = all => Object.fromEntries(all.map(one => [one.name, inner(one.shape)]))
  if (shape.kind === 'record')
    return { exactly: Object.keys(fields(shape.fields)).sort().join(), ...fields(shape.fields) }
  if (shape.kind === 'enum')
    return Object.fromEntries(shape.cases.map(one => [one.name, inner({ ...one, kind: 'record' })]))
  return { kind: shape.kind, ...(shape.key && { key: inner(shape.key) }), ...(shape.of && { of: inner(shape.of) }) }
}

test("the controllers' messages of the last release keep their fields, so that it can share a ring", {
  timeout: 60_000,
}, async () => {
  const archive = path.join(shippedFolder(), 'earlier')
  const { sources } = JSON.parse(
    gunzipSync(readFileSync(path.join(archive, readdirSync(archive).sort().at(-1)))).toString(),
  )
  const { program } = await loadSources(
    closure(
      sources,
      sources.filter(one => one.module === 'cluster/messages'),
    ),
  )
  const released = program.modules
    .get('cluster/messages')
    .types.find(one => one.name === ControllerMessageShape.name).shape
  expect(released.cases.length).toBeGreaterThan(50)
  expect(layoutOf(ControllerMessageShape)).toMatchObject(layoutOf(released))
})
