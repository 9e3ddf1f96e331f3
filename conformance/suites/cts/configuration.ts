import { symlinkSync } from 'node:fs'
import path from 'node:path'
import { addressOf } from '../../lab/bridge.ts'
import type { Lab } from '../../lab/hosts/lab.ts'
import {
  type Configuration,
  clone,
  element,
  group,
  monitor,
  power,
  primitive,
  roleMonitors,
  witness,
} from '../services/cib.ts'

const mockAgent = 'fence_mock_reboot_on_port'

/** These follow the promoted instance of `stateful`. */
export const followers: readonly string[] = ['member1', 'member2', 'member3', 'last']

/**
 * A resource for each node, one that migrates, a ping clone, a promotable clone that needs the ping, a group on the promoted node and a
 * resource after the group. op2 has a fencing level of two devices, and op3 a first level that fails.
 */
export function configurationOf({ hosts }: Lab): Configuration {
  const mock = `stonith:${mockAgent}`
  const ping = { host_list: addressOf(254), name: 'connected', attempts: 1, dampen: '1s', pidfile: '/run/ping-reach' }
  const level = (target: string, index: number, devices: string): string =>
    element('fencing-level', { id: `${target}-${index}`, target, index, devices })
  const unconnected = element(
    'rule',
    { id: 'unconnected', score: '-INFINITY', 'boolean-op': 'or' },
    element('expression', { id: 'no-answer', attribute: 'connected', operation: 'lt', value: 1 }),
    element('expression', { id: 'no-ping', attribute: 'connected', operation: 'not_defined' }),
  )
  return {
    options: { 'start-failure-is-fatal': false, 'shutdown-escalation': '5min', serial: 0 },
    defaults: {},
    attributes: Object.fromEntries(hosts.map(({ id }) => [id, { 'master-stateful': 10 }])),
    prefers: Object.fromEntries(hosts.map(({ id }) => [`own${id}`, id])),
    devices: [
      power(hosts.length),
      primitive('passes', mock, { pcmk_host_list: 'op2' }),
      primitive('fails', mock, { pcmk_host_list: 'op3', fails: 'reboot off' }),
    ],
    resources: [
      ...hosts.map(({ id }) => witness(`own${id}`)),
      primitive('migrator', 'ocf:lab:Witness', {}, [monitor], { 'resource-stickiness': 1, 'allow-migrate': true }),
      clone('connectivity', primitive('reach', 'ocf:pacemaker:ping', ping, [{ ...monitor, interval: '30s' }])),
      clone('promotable', witness('stateful', roleMonitors), { promotable: true }),
      group('group', ...followers.slice(0, -1).map(id => witness(id))),
      witness('last'),
    ],
    constraints: [
      element('rsc_location', { id: 'needs-ping', rsc: 'promotable' }, unconnected),
      element('rsc_order', {
        id: 'o1',
        first: 'promotable',
        'first-action': 'promote',
        then: 'group',
        'then-action': 'start',
      }),
      element('rsc_colocation', {
        id: 'c1',
        rsc: 'group',
        'with-rsc': 'promotable',
        'with-rsc-role': 'Promoted',
        score: 'INFINITY',
      }),
      element('rsc_order', { id: 'o2', first: 'group', then: 'last' }),
      element('rsc_colocation', { id: 'c2', rsc: 'last', 'with-rsc': 'group', score: 'INFINITY' }),
    ],
    sections: [
      element(
        'fencing-topology',
        {},
        level('op2', 1, 'passes,power'),
        level('op3', 1, 'fails'),
        level('op3', 2, 'power'),
      ),
      element('alerts', {}, element('alert', { id: 'alert', path: '/bin/true' })),
    ],
  }
}

/** Installs the mock fence agent, and teaches the agent of `migrator` the two halves of a migration. No host may have booted yet. */
export function prepareAgents(lab: Lab): void {
  symlinkSync('fence_mock', path.join(lab.folder, 'sbin', mockAgent))
  lab.write('faults/migrator-migrate_to', 'rm -f "$state"')
  lab.write('faults/migrator-migrate_from', ': >"$state"')
}
