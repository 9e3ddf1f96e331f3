import { shellWord } from '../../../src/core/shell.ts'
import { agentCalls, preparation } from '../../../src/runtime/pacemaker-tools/testing/agent-calls.ts'
import type { Session } from './random-calls.ts'

const witness = (id: string): string => `<primitive id="${id}" class="ocf" provider="lab" type="Witness"/>`
const meta = ['promotable', 'notify'].map(name => `<nvpair id="all-${name}" name="${name}" value="true"/>`).join('')
const resources = `${witness('web')}<clone id="all"><meta_attributes id="all-meta">${meta}</meta_attributes>${witness('each')}</clone>`

const renamed = (text: string): string => text.replaceAll('alpha', 'op1').replace(/\bdb\b/g, 'each')

function commandOf([program = '', ...args]: readonly string[]): string {
  const words = [program.replace('/usr/sbin/', ''), ...args].map(word => shellWord(renamed(word)))
  return `OCF_RESOURCE_INSTANCE=each OCF_RESKEY_CRM_meta_on_node=op1 ${words.join(' ')}`
}

/**
 * The table of agents' calls, without those that would fence the caller or leave a daemon, and the path with `crmd='online'`, which
 * Pacemaker 3 no longer writes. Queries come first, while their values are set.
 */
export function agentSession(): Session {
  const calls = agentCalls.filter(one => !/--reboot|^crm_mon.* -d |@crmd=/.test(one.line))
  const [queries, changes] = [calls.filter(one => one.output), calls.filter(one => !one.output)]
  const settled = ['crm_resource --move -r web -N op1', 'sleep 2; crm_resource --wait']
  return {
    name: 'agents',
    resources,
    commands: [...preparation.map(commandOf), ...settled, ...[...queries, ...changes].map(one => commandOf(one.words))],
    outputs: new Map(
      calls.map(({ words, output = /^/ }) => [commandOf(words), new RegExp(renamed(output.source), 'm')]),
    ),
  }
}
