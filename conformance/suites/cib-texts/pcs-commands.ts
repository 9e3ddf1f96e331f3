import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type Random, random } from '../../../src/core/random.ts'
import { readCib } from '../../../src/formats/cib/read-cib.ts'
import { readCibOrText } from '../../../src/formats/cib/read-cib-or-text.ts'
import { command } from '../../lab/command.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { factsOf } from './facts.ts'

const suite = 'pcs-commands'
const pcs = '/usr/sbin/pcs'
const commandsPerRound = 10

const empty = `<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
<nodes><node id="1" uname="elm"/><node id="2" uname="oak"/></nodes><resources/><constraints/></configuration><status/></cib>`

const create = (id: string, rest = ''): string =>
  `resource create ${id} ocf:pacemaker:Dummy --no-default-ops op monitor interval=10s ${rest}`.trim()

/** Every kind of parent, with meta-attributes at each level for the commands to remove. */
const first = [
  create('one', 'meta target-role=Stopped'),
  create('low', 'meta is-managed=false --group pair'),
  create('high', 'meta target-role=Stopped --group pair'),
  create('each', 'meta target-role=Stopped is-managed=false clone target-role=Stopped is-managed=false'),
  create('inner', 'meta is-managed=false --group set'),
  'resource clone set meta is-managed=false target-role=Stopped',
  'resource meta set is-managed=false target-role=Stopped',
  'constraint order one then pair',
  'constraint colocation add high with each-clone',
  'constraint location low prefers elm',
  'constraint location set-clone avoids oak',
]

const primitives = ['one', 'low', 'high', 'each', 'inner']
const resources = [...primitives, 'pair', 'each-clone', 'set', 'set-clone']

function drawCommand(draw: Random): string {
  const pick = (all: readonly string[]): string => draw.pick(all)
  const [id, other, primitive, node] = [pick(resources), pick(resources), pick(primitives), pick(['elm', 'oak'])]
  return pick([
    ...['enable', 'disable', 'manage', 'unmanage', 'delete', 'clone', 'unclone'].map(verb => `resource ${verb} ${id}`),
    `resource ${pick(['enable', 'manage', 'unmanage'])} ${id} ${other}`,
    `resource meta ${id} ${pick(['priority=5', 'target-role=', 'is-managed=true'])}`,
    `resource update ${primitive} ${pick(['fake=1', 'op monitor interval=20s', 'meta priority=2'])}`,
    `resource op add ${primitive} start timeout=30s`,
    `resource group add ${pick(['pair', 'set', 'new'])} ${primitive}${pick(['', ' --before high'])}`,
    `resource ungroup ${pick(['pair', 'set', 'pair low'])}`,
    `resource ${pick(['ban', 'move-with-constraint', 'clear'])} ${id} ${node}`,
    `constraint location ${id} ${pick(['prefers', 'avoids'])} ${node}${pick(['', '=50'])}`,
    `constraint order ${id} then ${other}${pick(['', ' kind=Optional'])}`,
    `constraint colocation add ${id} with ${other}${pick(['', ' -INFINITY', ' 100'])}`,
    `constraint order set ${id} set ${other} ${primitive} sequential=false`,
    `constraint ${pick([`order delete ${id}`, `colocation delete ${id} ${other}`])}`,
    `node ${pick(['standby', 'unstandby', 'maintenance'])} ${node}`,
  ])
}

/** Lets the installed pcs apply random commands to a file, and expects that `muster check` reads the same configuration from them. */
export async function pcsCommands(): Promise<SuiteResult> {
  if (!existsSync(pcs)) return skipped(suite, `${pcs} is missing`)
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-pcs-'))
  const [base, file] = [path.join(folder, 'base.xml'), path.join(folder, 'cib.xml')]
  const applied = async (to: string, line: string): Promise<boolean> =>
    (await command([pcs, '-f', to, ...line.split(' ')])).ok
  const failures: SuiteResult['failures'][number][] = []
  const seed = 100 * Number(process.env.MUSTER_SEED ?? 1)
  const rounds = Number(process.env.MUSTER_ROUNDS ?? 30)
  let played = 0
  try {
    writeFileSync(base, empty)
    for (const line of first) if (!(await applied(base, line))) throw new Error(`pcs refuses "${line}"`)
    for (let round = seed; round < seed + rounds; round++) {
      copyFileSync(base, file)
      const draw = random(round)
      const script: string[] = []
      for (let n = 0; n < commandsPerRound; n++) {
        const line = drawCommand(draw)
        const before = readFileSync(file)
        // A text does not show which of its commands have failed, so those are left out.
        if (!(await applied(file, line))) {
          writeFileSync(file, before)
          continue
        }
        script.push(line)
        played++
        const lines = differences([...first, ...script], readFileSync(file, 'utf8'))
        if (lines.length === 0) continue
        failures.push({ name: `round ${round}: ${script.join('; ')}`, lines })
        break
      }
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
  return { suite, played, matched: played - failures.length, looks: played, failures, leftOut: [] }
}

function differences(script: readonly string[], xml: string): readonly string[] {
  const text = ['cluster setup lab elm oak', ...script].map(line => `pcs ${line}\n`).join('')
  const [ours, theirs] = [readCibOrText(text, 'commands').root, readCib(xml, 'cib.xml').root]
  if (!ours || !theirs) return ['cannot be read']
  const [own, peer] = [factsOf(ours), factsOf(theirs)]
  return [
    ...[...own].filter(fact => !peer.has(fact)).map(fact => `only in the text: ${fact}`),
    ...[...peer].filter(fact => !own.has(fact)).map(fact => `only from pcs: ${fact}`),
  ]
}
