import { expect, test } from 'vitest'
import { Link } from './link.ts'

test('a receipt is dated by the stretch that first sent the message, also after its sender has rebooted', () => {
  const link = new Link({ messages: 0, lost: 0, duplicated: 0, reordered: 0 }, false, false)
  const before = { time: 70_000, offset: 0 }
  link.send(1, before, true)
  link.senderBegins()
  link.send(1, { time: 500, offset: 71_000 }, true)
  expect(link.receive(1, 71_600, 71_600, true)).toMatchObject({ origin: before, firstOwn: 70_000 })
})
