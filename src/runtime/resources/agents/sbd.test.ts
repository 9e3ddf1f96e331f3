import { expect, test } from 'vitest'
import { sbdParameters } from './sbd.ts'

test.each([
  ['external/sbd', { sbd_device: '/dev/a;/dev/b', crashdump: 'true' }, '/dev/a,/dev/b'],
  ['external/sbd', {}, '/dev/x,/dev/y'],
  ['fence_sbd', {}, '/dev/x,/dev/y'],
  ['fence_sbd', { devices: '/dev/a' }, '/dev/a'],
])('%s with %o gets the devices %s', (type, given, devices) => {
  const parameters = sbdParameters(type, new Map(Object.entries(given)), { SBD_DEVICE: '/dev/x; /dev/y;' })
  expect(Object.fromEntries(parameters)).toEqual({ disable_timeout: 'true', devices })
})
