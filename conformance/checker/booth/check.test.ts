import { expect, test } from 'vitest'
import { type BoothConf, readBoothConf } from '../../../src/formats/booth/booth-conf.ts'
import { encodeDatagram } from '../../../src/runtime/tickets/wire.ts'
import { generatedMachines } from '../../../src/spec-loader/load.ts'
import { reportCapture } from '../captures/report.ts'
import { boothIn, checkTickets } from './check.ts'

const monitor = (await generatedMachines(['TicketLaws'])).get('TicketLaws')

/** A heartbeat of this owner, and the answer of member 3. */
function renewal(owner: number, seconds: number) {
  const common = { options: 0, reason: '', result: '', ticket: 'shop', leader: owner, term: 0, validFor: 6000 }
  const ends = { from: { address: '192.0.2.3', port: 9929 }, to: { address: `192.0.2.${owner}`, port: 9929 } }
  return [
    { from: owner, cmd: 'HrtB', request: '' },
    { from: 3, cmd: 'Ack.', request: 'HrtB' },
  ].map((one, index) => ({ ...ends, index, time: seconds * 1e6, payload: encodeDatagram({ ...common, ...one }) }))
}

test('a second owner is named while the lease of the first is valid, and not after it', () => {
  if (!monitor) throw new Error('gen/ is empty')
  const judged = (seconds: number) => checkTickets(boothIn([...renewal(1, 0), ...renewal(2, seconds)]), monitor)
  expect(judged(5)).toMatchObject({ judgement: 'rejected', rejection: { law: 'oneOwner', node: 2 } })
  expect(judged(7)).toMatchObject({ judgement: 'accepted' })
})

test('a booth.conf gives the lease and the names, and one of other members decides nothing', () => {
  if (!monitor) throw new Error('gen/ is empty')
  const conf = readBoothConf('site = east\nsite = west\narbitrator = far\nticket = shop\n', 'booth.conf')
    .conf as BoothConf
  const heard = boothIn([...renewal(1, 0), ...renewal(2, 7)])
  const members = conf.members.map((one, i) => ({ ...one, id: i + 1 }))
  expect(reportCapture({ file: 'f', ...checkTickets(heard, monitor, { ...conf, members }) })).toContain(
    'west owns it now',
  )
  expect(checkTickets(heard, monitor, conf).judgement).toBe('undetermined')
})
