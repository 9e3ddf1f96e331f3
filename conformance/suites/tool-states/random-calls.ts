/* Draws calls of Pacemaker's tools, with right and wrong names, and with options that seldom come together. */

import { type Random, random } from '../../../src/core/random.ts'

/** Shell commands that begin with a configuration of these resources. */
export interface Session {
  readonly name: string
  readonly resources: string
  readonly commands: readonly string[]
  /** The commands that must succeed on both stacks, with a pattern of their output. */
  readonly outputs?: ReadonlyMap<string, RegExp>
}

const primitive = (id: string): string => `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy"/>`
const resources = `${primitive('one')}<group id="pair">${primitive('low')}${primitive('high')}</group><clone id="all">${primitive('each')}</clone>`

const callsPerSession = 40

export function randomSession(seed: number): Session {
  const r = random(seed)
  const draws = [crmAttribute, crmAttribute, crmResource, crmResource, placement, cibadmin, crmTicket, attrdUpdater]
  return {
    name: `MUSTER_SCENARIOS=${seed}`,
    resources,
    commands: Array.from({ length: callsPerSession }, () => r.pick(draws)(r).filter(Boolean).join(' ')),
  }
}

type Words = readonly (string | false)[]

const node = (r: Random): string => r.pick(['op1', 'op1', 'op2', 'op2', 'OP3', 'absent'])
const resource = (r: Random): string =>
  r.pick(['one', 'one', 'pair', 'pair', 'low', 'high', 'all', 'each', 'each:1', 'absent'])
const attribute = (r: Random): string => r.pick(['rack', 'rack', 'rank', "'fail-count-one#monitor_10000'"])
const value = (r: Random): string => r.pick(['1', '2', 'INFINITY'])

function crmAttribute(r: Random): Words {
  const where = r.pick([
    `-N ${node(r)}`,
    `-N ${node(r)} -l reboot`,
    `-N ${node(r)} -z`,
    '',
    '-t rsc_defaults',
    '-t op_defaults',
  ])
  const which = r.chance(0.15) ? `-P ${r.pick(['^ra', 'fail-count'])}` : `-n ${attribute(r)}`
  const more = r.chance(0.2) && r.pick(['-s extra', '-i chosen', '--output-as=xml'])
  return ['crm_attribute', where, which, r.chance(0.7) ? `-v ${value(r)}` : '-D', more]
}

function attrdUpdater(r: Random): Words {
  return ['attrd_updater', `-N op${r.between(1, 3)}`, `-n ${attribute(r)}`, r.chance(0.7) ? `-U ${value(r)}` : '-D']
}

function crmResource(r: Random): Words {
  const [kind, name, given] = r.pick([
    ['--meta', 'target-role', r.pick(['Stopped', 'Started'])],
    ['--meta', 'target-role', 'Stopped'],
    ['--meta', 'colour', value(r)],
    ['', 'fake', value(r)],
    ['-z', 'cpu', '1'],
  ])
  const more = r.chance(0.3) && r.pick(['--force', '--output-as=xml', '-t primitive'])
  if (r.chance(0.04)) return ['crm_resource -D', `-r ${resource(r)}`, `-t ${r.pick(['primitive', 'group', 'clone'])}`]
  return [
    'crm_resource',
    `-r ${resource(r)}`,
    kind as string,
    r.chance(0.65) ? `-p ${name} -v ${given}` : `-d ${name}`,
    more,
  ]
}

function placement(r: Random): Words {
  const action = r.pick(['--ban', '--ban', '--move', '--clear', '--clear'])
  const more = r.chance(0.3) && r.pick(['--force', '--promoted', action !== '--clear' && '--lifetime PT1H'])
  return [
    'crm_resource',
    action,
    `-r ${resource(r)}`,
    r.chance(0.8) && `${r.pick(['-N', '-N', '-H'])} ${node(r)}`,
    more,
  ]
}

function crmTicket(r: Random): Words {
  return ['crm_ticket', `-t ${r.pick(['east', 'west'])}`, r.pick(['-g --force', '-r --force', '-s', '-a', '-g', '-r'])]
}

function cibadmin(r: Random): Words {
  const id = r.pick(['near', 'far'])
  const location = `'<rsc_location id="${id}" rsc="${r.pick(['one', 'pair'])}" node="op${r.between(1, 3)}" score="${value(r)}"/>'`
  const path = r.pick([
    "//nvpair[@name='rack']",
    "//nvpair[@name='colour']",
    '//rsc_location',
    "//ticket_state[@id='east']",
  ])
  const element = r.pick([
    `<rsc_location id="${id}"/>`,
    '<ticket_state id="east"/>',
    '<nvpair name="rank"/>',
    '<nvpair id="chosen"/>',
  ])
  const scope = r.chance(0.8) && '-o constraints'
  return r.pick<Words>([
    ['cibadmin', r.pick(['-C', '-M', '-M -c', '-R']), scope, `-X ${location}`],
    ['cibadmin', r.pick(['-D', '--delete-all', '--delete-all --force']), `--xpath "${path}"`],
    ['cibadmin -D', r.chance(0.3) && scope, `-X '${element}'`],
    ['cibadmin -D -o constraints', `-X '<constraints><rsc_location id="${id}"/></constraints>'`],
  ])
}
