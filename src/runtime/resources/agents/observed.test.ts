import { expect, test } from 'vitest'
import { fenceInput } from './fence-input.ts'
import { observedCall } from './observed.ts'

test.each([
  ['reboot', {}, 'reboot'],
  ['reboot', { pcmk_reboot_action: 'cycle' }, 'reboot'],
  ['reboot', { action: 'cycle' }, 'reboot'],
  ['off', { pcmk_off_action: 'cut' }, 'reboot'],
  ['status', { pcmk_reboot_action: 'cycle' }, 'status'],
])('for a reboot, the input for %s with %o is observed as %s', (given, configured, action) => {
  const parameters = new Map<string, string>(Object.entries(configured))
  const input = fenceInput(given, parameters, { name: 'beta', id: 2 })
  expect(observedCall({ file: 'fence_x', args: [], env: {}, input }, 'reboot', parameters)).toEqual({
    standard: 'stonith',
    action,
    subject: 'beta',
  })
})
