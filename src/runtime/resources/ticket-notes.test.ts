import { expect, test } from 'vitest'
import { cib, clusterIn, trial } from './testing/cib.ts'
import { ticketNotes } from './ticket-notes.ts'

function notes(role, resource) {
  const constraints = `<constraints><rsc_ticket id="t" rsc="all" ticket="shop" rsc-role="${role}"/></constraints>`
  const text = cib(`<master id="all">${trial('db')}</master>${trial('web')}`).replace('<constraints/>', constraints)
  return ticketNotes(clusterIn(text).cib, [{ name: 'db', on: ['alpha'], ...resource }])
}

test.each([
  ['Started', { unmanaged: true }, /^db is unmanaged, so it keeps running without the ticket shop/],
  ['Started', { blocked: true }, /^db is blocked/],
  ['Master', { unmanaged: true, promoted: ['alpha'] }, /^db is unmanaged/],
])('the status names a resource that would outlast its ticket: %s %j', (role, resource, note) => {
  expect(notes(role, resource)).toEqual([expect.stringMatching(note)])
})

test.each([
  ['Started', {}],
  ['Started', { unmanaged: true, on: [] }],
  ['Started', { unmanaged: true, name: 'web' }],
  ['Master', { unmanaged: true }],
])('and no other: %s %j', (role, resource) => expect(notes(role, resource)).toEqual([]))
