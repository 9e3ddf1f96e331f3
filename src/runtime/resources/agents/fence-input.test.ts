import { expect, test } from 'vitest'
import { fencingDelay } from './fence-devices.ts'
import { fenceInput } from './fence-input.ts'

const target = { name: 'beta', id: 2 }
const lines = (parameters: Readonly<Record<string, string>>, action = 'reboot', declared?: Set<string>) =>
  fenceInput(action, new Map(Object.entries(parameters)), target, declared)
    .split('\n')
    .slice(0, -1)

test('a fence agent receives the action, the target and its own parameters', () => {
  const parameters = { ip: '10.0.0.1', pcmk_host_list: 'beta', pcmk_reboot_timeout: '60', action: 'off', provides: 'x' }
  expect(lines(parameters)).toEqual(['action=off', 'nodename=beta', 'nodeid=2', 'port=beta', 'ip=10.0.0.1'])
  expect(lines({}, 'off', new Set(['plug']))).toEqual(['action=off', 'nodename=beta', 'plug=beta'])
})

test.each([
  [{ pcmk_host_map: 'alpha:1;beta:2,3 gamma=4' }, 'port=2,3'],
  [{ pcmk_host_map: String.raw`BETA:rack\:2\ b` }, 'port=rack:2 b'],
  [{ pcmk_host_map: 'alpha:1' }, 'port=beta'],
  [{ pcmk_host_argument: 'uuid', pcmk_host_map: 'beta:77' }, 'uuid=77'],
  [{ port: 'fixed' }, 'port=fixed'],
  [{ port: 'dynamic' }, 'port=beta'],
])('with %o the target is %s', (parameters, line) => {
  expect(lines(parameters).slice(3)).toEqual([line])
})

test('pcmk_host_argument may be none, and an action may have another name', () => {
  expect(lines({ pcmk_host_argument: 'none', pcmk_reboot_action: 'cycle' })).toEqual([
    ...['action=cycle', 'nodename=beta', 'nodeid=2'],
  ])
})

test.each([
  [{ action: 'reboot' }, 'reboot off on'],
  [{ action: 'off' }, 'off off on'],
  [{ action: 'cut' }, 'cut cut on'],
  [{ action: 'off', pcmk_reboot_action: 'cycle' }, 'cycle off on'],
])('with %o the actions are %s', (parameters, actions) => {
  expect(['reboot', 'off', 'on'].map(one => lines(parameters, one)[0].slice(7)).join(' ')).toBe(actions)
})

test('no parameter can add a line of its own', () => {
  expect(() => lines({ ip: '10.0.0.1\naction=on' })).toThrow('parameter ip has a line break')
})

test.each([
  [{}, 0],
  [{ pcmk_delay_base: '5s' }, 5000],
  [{ pcmk_delay_base: 'alpha:1;beta:3s' }, 3000],
  [{ pcmk_delay_base: 'alpha:1' }, 0],
  [{ pcmk_delay_max: '10' }, 5000],
  [{ pcmk_delay_base: '4s', pcmk_delay_max: '10s' }, 7000],
  [{ pcmk_delay_base: '4s', pcmk_delay_max: '2s' }, 2000],
])('with %o a node waits %i ms before it fences', (parameters, ms) => {
  const device = { resource: 'fence', type: 'fence_x', parameters: new Map(Object.entries(parameters)) }
  expect(fencingDelay({ device, action: 'off', target, timeout: 0 }, () => 0.5)).toBe(ms)
})
