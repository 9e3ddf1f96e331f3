import { existsSync, readFileSync, rmSync, statSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { addressOf } from '../../lab/bridge.ts'
import { setOptions } from '../../lab/hosts/installed.ts'
import { firstCib } from '../../lab/hosts/stack.ts'
import { web, withWitness } from '../services/cib.ts'
import type { Scenario } from '../services/scenario.ts'
import { logs, prints } from './expectations.ts'

const units = ['muster', 'muster-ticket'].map(name => path.join(packageRoot(), `src/install/${name}.service`))

/** Checks what src/docs/install.md says of a node without flags. */
export const defaults: readonly Scenario[] = [
  {
    name: 'defaults',
    nodes: [3],
    async run(c) {
      for (const host of c.hosts) setOptions(host, '--trace-limit 1M')
      await c.install(withWitness(web(3), 'db', 2))
      const verified = await c.first.run('systemd-analyze', 'verify', ...units)
      c.expect(`systemd-analyze accepts the units without a word: ${verified.output}`, verified.ok && !verified.output)
      await prints(c, c.first, 'muster status; echo $?', /no node in .*\/var\/lib\/muster.*\n4$/)

      await c.start(c.host(2), c.last)
      await c.reports(c.last, 'two members', ({ members }) => members.length === 2)
      // A node without a first CIB gets the cluster's, although its id would win a tie.
      rmSync(c.first.disk('etc/muster/cib.xml'))
      await c.start(c.first)
      for (const host of c.hosts) {
        const { output } = await host.run('muster', 'status', '--json')
        c.expect(
          `once ready, ${host.name} answers as node ${host.id}: ${output}`,
          output.includes(`"node": ${host.id},`),
        )
      }
      await c.served(c.last)
      await c.active('db', c.host(2))
      await c.idle()
      await prints(c, c.first, 'muster resource status', /web.*Started op3/)
      await prints(c, c.first, 'muster quorum', /Quorate: +Yes/)
      await prints(c, c.first, 'runuser -u nobody -- muster status', /permission denied/)
      await c.first.shell('systemctl reload muster')
      c.expect('agents do not inherit NOTIFY_SOCKET', !c.host(2).log('agent-calls').includes('NOTIFY_SOCKET'))

      const older = c.first.disk('log/trace.jsonl.1')
      const resumed = (): boolean => existsSync(older) && readFileSync(older, 'utf8').includes('"resumes"')
      await c.until('the trace has been rotated twice', resumed, 240)
      const size = statSync(older).size
      c.expect(`a rotated trace has about half the limit, not ${size} bytes`, size < 0.75 * 2 ** 20)
      await prints(c, c.first, 'cp /var/log/trace.jsonl.1 /run/older; muster conform /run/older; echo $?', /\n0$/)

      await c.last.shell('systemctl stop muster')
      await c.served(...c.others)
      await c.idle(c.others)
      return { fenced: [] }
    },
  },
  {
    name: 'first_start',
    nodes: [3],
    async run(c) {
      await c.install(web(3))
      for (const host of c.hosts) rmSync(host.disk('etc/muster/cib.xml'))
      // A node that boots with its cable out has only its host name to go by.
      await c.last.shell('ip link set eth0 down')
      await c.start(...c.hosts)
      await logs(c, c.last, /node 3: started/)
      await c.last.shell('ip link set eth0 up')
      await c.idle()
      await prints(c, c.first, 'muster resource status', /there is no fence device/)
      await c.first.shell(`muster cib replace ${firstCib} --force`)
      await c.served(c.last)

      await c.last.shell('systemctl restart muster')
      await c.idle()
      await prints(c, c.last, 'muster resource status', /web.*Started op[12]/)
      await prints(c, c.last, 'muster node run; echo $?', /already running.*\n1$/)
      return { fenced: [] }
    },
  },
  {
    name: 'ticket_unit',
    nodes: [3],
    async run(c) {
      const constraints = ['<rsc_ticket id="needs" rsc="db" ticket="shop" loss-policy="stop"/>']
      await c.up({ ...withWitness({ resources: [] }, 'db', 1), constraints })
      const members = `site = ${addressOf(1)}\nsite = ${addressOf(2)}\narbitrator = ${addressOf(3)}`
      const conf = c.lab.write(
        'booth/booth.conf',
        `authfile = /var/lib/booth.key\ntransport = UDP\nport = 9929\n${members}\nticket = shop\n`,
      )
      for (const host of [c.first, c.last])
        await host.shell(`mount --bind ${path.dirname(conf)} /etc/booth
          cp '${units[1]}' /etc/systemd/system
          (umask 077; echo the key of the members >/var/lib/booth.key)
          systemctl start muster-ticket`)
      await prints(c, c.first, 'muster ticket grant shop --immediate; muster ticket list', /shop: 10\.77\.0\.1/)
      await c.active('db', c.first)
      await prints(c, c.first, 'muster status', /quorate/i)
      await c.first.shell('systemctl stop muster-ticket')
      return { fenced: [] }
    },
  },
]
