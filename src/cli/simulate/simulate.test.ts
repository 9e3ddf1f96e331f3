import { expect, test } from 'vitest'
import { muster } from '../../testing/muster.ts'

test('timed runs that a limit cuts short exit with 2', async () => {
  const ran = await muster('simulate', 'Steps', '--seed', '1', '--runs', '100000', '--max-seconds', '1')
  expect(ran).toMatchObject({ status: 2, stdout: expect.stringContaining('no violation') })
})
