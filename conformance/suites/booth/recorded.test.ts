import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { unpack } from '../../../src/testing/archives.ts'
import { muster } from '../../../src/testing/muster.ts'

const data = unpack('booth')
afterAll(data.remove)

async function reportOn(run: string): Promise<string> {
  const folder = path.join(data.folder, 'booth', 'runs', run)
  return (await muster('conform', path.join(folder, 'wire.pcap.gz'), '--config', path.join(folder, 'booth.conf')))
    .stdout
}

test.each(['s1_basic', 's2_leader_cut', 's3_follower_cut', 's9_seconds', 's11_fake_arbitrator'])(
  'the capture %s of real boothd is accepted',
  async run => expect(await reportOn(run)).toMatch(/^\S*accepted.*checked against: TicketLaws/s),
)

test.each(['s8_manual', 's10_lost_update'])('the capture %s is rejected, since two sites owned the ticket', async run =>
  expect(await reportOn(run)).toMatch(/rejected.*has two owners/s),
)
