import { chosenRelease } from '../../lab/hosts/release.ts'
import type { Cluster } from '../services/cluster.ts'
import type { Scenario } from '../services/scenario.ts'
import { Shell } from './shell.ts'

/** The commands of the manual's page on crmsh. The observer sees a Dummy by the name of its state file. */
export const crmsh: Scenario = {
  name: 'crmsh',
  nodes: [3],
  async run(c) {
    const shell = new Shell(c)
    await shell.open()
    await shell.run('crm status', /partition with quorum/, /Online: \[ op1 op2 op3 \]/, /upper\t.*Started op3/)
    await shell.run('crm status full', /Node op3: online/)
    await shell.run('crm configure show', /group both lower upper/)
    await shell.run('crm configure primitive new ocf:pacemaker:Dummy params state=/run/witness/draft')
    await c.active('draft')
    await shell.run('crm resource param new set state /run/witness/new')
    await c.active('new')
    await shell.stopped('draft')
    await shell.run('crm --wait resource stop new')
    await shell.stopped('new')
    await shell.run('crm resource start new')
    await c.active('new')

    await shell.run(session('verified'))
    await c.active('verified')

    await shell.run('crm resource move both op1')
    await c.active('upper', c.first)
    await shell.run('crm resource locate both', /is running on: op1/)
    await shell.run('crm resource clear both')
    await shell.run('crm configure location home both 1000: op3')
    await c.active('upper', c.last)
    await shell.run('crm resource move both op1 PT10S')
    await c.active('upper', c.first)
    await c.active('upper', c.last)
    await shell.run('crm resource clear both')
    for (const lifetime of ['', 'reboot']) {
      await shell.run(`crm node standby op3 ${lifetime}`)
      await c.active('upper', ...c.others)
      await shell.run('crm node online op3')
      await c.active('upper', c.last)
    }

    const starts = shell.calls(c.last, 'lower', 'start')
    await shell.run('crm --wait resource restart both')
    c.expect('the group has started once more', shell.calls(c.last, 'lower', 'start') === starts + 1)
    await shell.run('crm configure location usual old inf: op2')
    await shell.breakOld()
    await shell.run('crm resource failcount old show op2', /value=INFINITY/)
    await shell.run('crm resource cleanup old')
    await c.active('old', c.host(2))
    await shell.run('crm configure property stop-all-resources=true')
    await shell.stopped('new')
    await shell.run('crm --wait configure delete new')
    await shell.run('crm --wait configure property stop-all-resources=false')
    await c.active('upper')
    await shell.fails('crm resource status new', /new/)

    await shell.run('crm --force node fence op2')
    await c.fenced(c.host(2))
    await c.active('old', c.first, c.last)
    if (c.stack.kind === 'muster') await refusals(c, shell)
    await shell.close()
    return { fenced: [c.host(2)], remark: `${shell.commands} commands` }
  },
}

function session(id: string): string {
  const lines = `configure 'primitive ${id} ocf:pacemaker:Dummy state=/run/witness/${id}' verify commit`
  return `printf '%s\\n' ${lines} | crm --force -f -`
}

/** Commands that the wrappers must refuse rather than report as done. op2 is off. */
async function refusals(c: Cluster, shell: Shell): Promise<void> {
  const query = 'cibadmin -Q -o configuration'
  const before = await shell.run(query)
  await shell.fails('crm --force configure primitive far ocf:pacemaker:remote', /not supported/)
  await shell.fails('crm cib new trial; crm cib use trial', /shadow CIBs are not supported/)
  if (chosenRelease === 13) {
    // Without the stand-in unit, crmsh turns to the file that a takeover may have left.
    await shell.run('cibadmin -Q >/var/lib/pacemaker/cib/cib.xml; rm /etc/systemd/system/pacemaker.service')
    await shell.fails(session('lost'), /the running cluster would not get a change/)
  }
  await shell.fails('crm_ticket --grant -t shop', /nothing was done/)
  await shell.fails('setpriv --reuid nobody crm_attribute -n stop-all-resources -v true', /EACCES/)
  await c.powerOff(c.last)
  await shell.fails('until crm_node -q | grep -q 0; do sleep 1; done; crm resource stop both', /no quorum/)
  c.expect('the refused commands have changed nothing', (await shell.run(query)) === before)
  await c.signal(c.first, 'KILL')
  await c.until('the node has exited', () => !c.runsStack(c.first))
  await shell.run('crm_resource --list-standards', /ocf/)
  await shell.fails('cibadmin -Q', /Could not connect to the CIB/)
}
