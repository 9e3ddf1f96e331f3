import { addLevel, addTag, readCrm } from './crm.ts'
import type { Draft } from './draft.ts'
import { append, element, nvpair, pairsAt, section } from './elements.ts'
import type { Position } from './lines.ts'
import { constraintCommands, rule } from './pcs-constraints.ts'
import { type Command, create, metaCommand, resourceCommands } from './pcs-resources.ts'
import { entry, identifier, ParseError, type Word, Words } from './words.ts'

/** Commands that only print, or whose changes do not affect scheduling. */
const readOnlyCommands = [
  /^(?:crm_mon|crm(?: configure)?$|(?:pcs|crm) (?:status|config|host|pcsd|alert|acl|quorum(?! update| device (?:add|update|remove|delete))|qdevice|ra|cib)\b)/,
  /^(?:pcs|crm) cluster (?:cib|cib-push|auth|start|enable|disable|status|sync|verify)\b/,
  /^pcs (?:resource(?: op)? defaults|constraint (?:location|order|colocation|ticket)|stonith level|node (?:attribute|utilization)|\w+)(?:$| (?:show|config|list|status|describe|ref|agents|providers|standards)(?: |$))/,
  /^(?:pcs|crm) (?:resource|stonith) (?:restart|status|show|failcount show|history)(?: |$)/,
]

/** Applies a pcs or crm command to the draft. For a read-only command it returns the first words instead. */
export function readCommand(given: readonly Word[], at: Position, draft: Draft): string | undefined {
  const { rest, flags } = withoutFlags(given)
  const texts = rest.slice(0, 6).map(word => word.text)
  const line = texts.join(' ')
  if (readOnlyCommands.some(pattern => pattern.test(line))) return line
  for (let length = 5; length > 1; length--) {
    const command = entry(
      commands,
      texts
        .slice(0, length)
        .join(' ')
        .replace(/ remove$/, ' delete'),
    )
    if (!command) continue
    const words = new Words(rest.slice(length), at)
    command(words, draft, flags)
    words.end()
    return undefined
  }
  throw new ParseError(at, `unsupported command "${texts.slice(0, 3).join(' ').slice(0, 60)}"`)
}

function withoutFlags(words: readonly Word[]): { rest: Word[]; flags: Map<string, string> } {
  const flags = new Map<string, string>()
  const rest: Word[] = []
  for (let i = 0; i < words.length; i++) {
    const word = words[i] as Word
    // Blogs print two hyphens as a dash.
    const [, flag, value] = /^(?:--|[–—]|-(?=[a-zA-Z]$))([\w-]*)(?:=(.*))?$/.exec(word.text) ?? []
    if (flag === undefined) rest.push(word)
    else if (flag === 'clone' && rest[2]?.text === 'create') rest.push({ ...word, text: flag })
    else
      flags.set(
        flag,
        value ??
          (/^(?:f|group|before|after|name|node|transport|token|qdevice-algo)$/.test(flag)
            ? (words[++i]?.text ?? '')
            : ''),
      )
  }
  return { rest, flags }
}

function below(prefix: string, table: Readonly<Record<string, Command>>): Record<string, Command> {
  return Object.fromEntries(Object.entries(table).map(([words, command]) => [`${prefix} ${words}`, command]))
}

function defaults(where: string): Command {
  return (words, draft) => {
    const holder = section(draft.others, where)
    if (!words.take('set')) {
      words.take('update')
      draft.set(holder, 'meta_attributes', words.pairs())
      return
    }
    words.need('"create"', 'create')
    const set = element(
      'meta_attributes',
      words.start,
      words.attributes(),
      words.take('meta') ? words.pairs().map(nvpair) : [],
    )
    if (words.take('rule')) set.children.unshift(rule(words, {}))
    append(holder, set)
  }
}

function ofNodes(values: Readonly<Record<string, string>>): Command {
  return (words, draft, flags) => {
    const names = flags.has('all') ? [...draft.nodes.keys()] : [words.need('a node'), ...words.all(identifier)]
    for (const name of names)
      draft.set(draft.node(name, words.start), 'instance_attributes', pairsAt(words.start, values))
  }
}

const quorumOption = /^(?:auto_tie_breaker|last_man_standing|wait_for_all|algorithm)$/

/** Takes the options that decide quorum from the remaining words. */
function setQuorum(words: Words, draft: Draft): void {
  for (const [name = '', value = ''] of words.all(/^/).map(word => word.split('=')))
    if (quorumOption.test(name)) draft.quorum.set(name, value)
}

const addDevice: Command = (words, draft, flags) => {
  draft.quorum.set('model', 'net').set('algorithm', flags.get('qdevice-algo') ?? 'ffsplit')
  setQuorum(words, draft)
}

const standby = { standby: ofNodes({ standby: 'on' }), unstandby: ofNodes({ standby: '' }) }
const [maintenance, unmaintenance] = [ofNodes({ maintenance: 'on' }), ofNodes({ maintenance: '' })]
const { ban, clear, manage, unmanage, disable, 'move-with-constraint': move } = resourceCommands

const commands: Readonly<Record<string, Command>> = {
  ...below('pcs resource', {
    ...resourceCommands,
    defaults: defaults('rsc_defaults'),
    'op defaults': defaults('op_defaults'),
  }),
  ...below('pcs stonith', resourceCommands),
  ...below('pcs constraint', constraintCommands),
  ...below('pcs cluster', standby),
  ...below('pcs node', { ...standby, maintenance, unmaintenance }),
  'pcs stonith create': create(words => ({ class: 'stonith', type: words.need('a fence agent', /^[\w/.-]+$/) })),
  'pcs stonith level add': (words, draft) => {
    const [index, target] = [words.need('a level', /^\d+$/), words.need('a node', /./)]
    addLevel(draft, words.start, target, index, words.all(/^[^=]+$/).join(','))
    words.pairs(/^id=/)
  },
  'pcs property set': (words, draft, flags) => {
    const node = flags.get('node')
    if (node === undefined) draft.setProperties(words.pairs())
    else draft.set(draft.node(node, words.start), 'instance_attributes', words.pairs())
  },
  'pcs property unset': (words, draft) =>
    draft.setProperties(words.all(identifier).flatMap(name => pairsAt(words.start, { [name]: '' }))),
  'pcs node attribute': (words, draft) =>
    draft.set(draft.node(words.need('a node'), words.start), 'instance_attributes', words.pairs()),
  'pcs node utilization': (words, draft) =>
    draft.set(draft.node(words.need('a node'), words.start), 'utilization', words.pairs()),
  'pcs tag create': (words, draft) => addTag(words.need('a name'), words, draft),
  'pcs cluster setup': (words, draft, flags) => {
    if (!flags.has('name')) words.need('the name of the cluster')
    for (const word of words.all(/^(?!(?:transport|totem|quorum)$)/))
      if (!word.includes('=')) draft.node(word.split(',')[0] ?? word, words.start)
    words.all(/^(?!quorum$)/)
    setQuorum(words, draft)
    // pcs 0.9 has flags for these options.
    for (const [name, value] of flags) if (quorumOption.test(name)) draft.quorum.set(name, value)
    draft.complete.add('nodes').add('properties')
  },
  'pcs quorum update': setQuorum,
  'pcs quorum device update': setQuorum,
  'pcs quorum device add': addDevice,
  'pcs quorum device delete': (_, draft) => void draft.quorum.delete('model'),
  'crm cluster init qdevice': addDevice,
  'crm configure': readCrm,
  ...below('crm resource', { ban, move, migrate: move, clear, unmove: clear, unmigrate: clear, manage, unmanage }),
  ...below('crm resource', { stop: disable, start: metaCommand({ 'target-role': 'Started' }) }),
  ...below('crm node', { standby: standby.standby, online: standby.unstandby, maintenance, ready: unmaintenance }),
}
