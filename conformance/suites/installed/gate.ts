import { clone, witness } from '../services/cib.ts'
import type { Scenario } from '../services/scenario.ts'
import { logs, prints } from './expectations.ts'

const command = 'muster resource confirm db op1 unpromoted'
const refusal = new RegExp(`gate has refused promote of db on op2.*${command}`)

/** After a refresh, the probe and the stop of the promoted instance fail. Only the operator's confirmation lets the other take over. */
export const gateConfirmation: Scenario = {
  name: 'gate_confirmation',
  nodes: [2],
  service: 'db.promoted',
  clones: ['db'],
  refusal,
  async run(c) {
    const { first, last } = c
    await c.up({
      resources: [
        clone('db-clone', witness('db', [{ name: 'stop', timeout: '60s', 'on-fail': 'block' }]), { promotable: true }),
      ],
      attributes: { 1: { 'master-db': 100 }, 2: { 'master-db': 10 } },
    })
    await c.active('db.promoted', first)
    await prints(c, last, `${command}; echo $?`, /reported a higher role.*\n1$/m)

    for (const action of ['monitor', 'demote', 'stop']) c.inject(`db-${action}-op1`, 'exit 1')
    await last.run('muster', 'resource', 'cleanup', 'db', 'op1')
    await logs(c, last, refusal)
    await prints(c, last, 'muster resource status', refusal)
    await c.stop(last)
    await c.start(last)
    await prints(c, last, 'muster resource status', refusal)
    await prints(c, last, `${command} --dry-run`, /promote.*op2/i)
    await c.stays('op2 is not promoted', () => !c.isActive('db.promoted', last), 3)

    await first.run('rm', '/run/witness/db.promoted')
    await prints(c, last, `${command}; echo $?`, /^0$/m)
    await c.active('db.promoted', last)
    await logs(c, first, /an operator on op2 has confirmed that db is unpromoted on op1/)
    await c.idle()
    return { fenced: [] }
  },
}
