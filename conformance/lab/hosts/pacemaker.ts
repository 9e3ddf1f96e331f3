import type { Host } from './host.ts'
import { firstCib, type Stack, type Status } from './stack.ts'

const stored = '/var/lib/pacemaker/cib/cib.xml'

/** The corosync and Pacemaker of the hosts' release. */
export const pacemaker: Stack = {
  kind: 'pacemaker',
  name: 'pacemaker',
  daemons: ['corosync', 'pacemakerd'],
  storedCib: () => stored,
  install: host =>
    host.shell(`cd /var/lib
      mkdir -p corosync pacemaker/cib pacemaker/pengine pacemaker/cores pacemaker/blackbox /var/log/pacemaker
      cp ${firstCib} ${stored}
      chown -R hacluster:haclient pacemaker /var/log/pacemaker`),
  start: async host => {
    await host.daemon('corosync', 'corosync', '-f')
    await host.daemon(
      'pacemakerd',
      'sh',
      '-c',
      'until corosync-cmapctl >/dev/null; do sleep 0.5; done; exec pacemakerd',
    )
  },
  status: statusOf,
  replace: (host, cib) =>
    host.run('sh', '-c', `CIB_file=${cib} cibadmin -Q -o configuration | cibadmin -R -o configuration -p`),
  promote: (host, clone, node) => host.run('crm_resource', '--move', '--promoted', '-r', clone, '-N', node),
  tools: '/usr/sbin',
  standby: (host, node, on) => host.run('crm_attribute', '-N', node, '-n', 'standby', '-v', on ? 'on' : 'off'),
}

async function statusOf(host: Host): Promise<Status | undefined> {
  const { ok, output } = await host.run('crm_mon', '--output-as=xml', '--inactive')
  if (!ok) return undefined
  const all = (pattern: RegExp): string[] => [...new Set([...output.matchAll(pattern)].map(found => found[1] ?? ''))]
  const [dc] = all(/<current_dc [^>]*name="(\w+)"[^>]*with_quorum="true"/g)
  return {
    // crmadmin waits for ever for a DC that has just died.
    idle: dc !== undefined && (await host.run('timeout', '5', 'crmadmin', '-S', dc)).output.includes('S_IDLE'),
    members: all(/<node name="(\w+)"[^>]* online="true"[^>]* pending="false" unclean="false"/g),
    standby: all(/<node name="(\w+)"[^>]* standby="true"/g),
    resources: all(/<resource id="([\w-]+)"/g),
    failed: all(/<failure op_key="([\w-]+)_[a-z]+_\d+"/g),
  }
}
