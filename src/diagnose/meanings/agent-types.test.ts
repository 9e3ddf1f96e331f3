import { expect, test } from 'vitest'
import { ocfAgents, usualFailureOf } from './agent-types.ts'

test('each text of each OCF agent is reached, and is hedged', () => {
  for (const { names, advice, ...texts } of ocfAgents)
    for (const name of names)
      for (const [key, text] of Object.entries(texts)) {
        const found = usualFailureOf(name, key.replace('Timeout', ''), key.endsWith('Timeout'))
        expect(found, `${name} ${key}`).toEqual({ text, advice })
        expect(text).toMatch(/usually/i)
      }
})

test.each([
  ['ocf::heartbeat:IPaddr2', 'monitor', false, 'removed it'],
  ['ocf:heartbeat:IPaddr2', 'monitor', true, 'overloaded'],
  ['ocf:heartbeat:Filesystem', 'probe', true, 'does not answer'],
  ['ocf:linbit:drbd', 'promote', false, 'UpToDate'],
  ['ocf:suse:SAPHana', 'promote', true, 'sr_takeover'],
  ['ocf:mssql:ag', 'start', false, 'SQL Server'],
  ['ocf:pacemaker:remote', 'start', true, '3121'],
  ['systemd:nginx', 'stop', true, 'TimeoutStopSec'],
  ['lsb:shop', 'probe', false, 'exit with 3'],
  ['service:shop', 'start', false, 'unit or init script'],
  ['stonith:external/sbd', 'start', false, 'sbd disks'],
  ['stonith:fence_mpath', 'monitor', false, 'unfenced'],
  ['stonith:fence_ipmilan', 'start', true, 'management controller'],
  ['fence_ilo5', 'monitor', false, 'management controller'],
  ['stonith:fence_vmware_rest', 'monitor', true, 'VMware'],
  ['stonith:fence_azure_arm', 'monitor', true, "cloud's API"],
  ['stonith:fence_xvm', 'start', false, 'fence_virtd'],
  ['stonith:fence_virsh', 'start', false, 'hypervisor'],
  ['stonith:fence_apc', 'start', false, 'access to the device'],
])('%s %s, timed out: %s', (agent, action, timedOut, words) => {
  const text = usualFailureOf(agent, action, timedOut)?.text
  expect(text).toContain(words)
  expect(text).toMatch(/usually/i)
})

test.each([
  ['ocf:shop:apache', 'start', false],
  ['Dummy', 'start', false],
  ['IPaddr2', 'probe', false],
  ['IPaddr2', 'start', true],
  ['IPaddr2', 'advice', false],
  ['constructor', 'constructor', false],
  ['remote', 'probe', true],
  ['stonith:fence_ipmilan', 'probe', true],
  ['stonith:fence_ipmilan', 'stop', false],
  ['stonith:fence_kdump', 'start', false],
  ['systemd:', 'start', false],
])('nothing is claimed of %s %s, timed out: %s', (agent, action, timedOut) => {
  expect(usualFailureOf(agent, action, timedOut)).toBeUndefined()
})

test('a name is one word of the command', () => {
  expect(usualFailureOf('systemd:shop@a:b', 'start', false)?.advice).toContain('`journalctl -u shop@a:b`')
  expect(usualFailureOf('service:a; b', 'start', false)?.advice).toContain("`journalctl -u 'a; b'`")
  expect(usualFailureOf('lsb:$(a)', 'start', false)?.advice).toContain("`'/etc/init.d/$(a)' status`")
})

test('a name that is too long or cannot be shown gets no answer', () => {
  for (const name of ['a'.repeat(1_000_000), 'a`b', 'a\nb', 'a\u001b[2J'])
    expect(usualFailureOf(`systemd:${name}`, 'start', false)).toBeUndefined()
})
