import type { Random } from '../../../src/core/random.ts'
import type { Kind } from '../../../src/formats/value-kinds.ts'
import * as words from '../../../src/formats/vocabulary.ts'

/** Generates a corosync.conf by applying one to three typical edits to a valid file. */
export function randomFile(random: Random, keyfile: string): string {
  let lines = random.pick(goodFiles(keyfile)).split('\n')
  const changes = random.pick([1, 1, 1, 2, 3])
  for (let i = 0; i < changes; i++) lines = random.pick(edits)(lines, random)
  return lines.join(random.chance(0.05) ? '\r\n' : '\n')
}

/** All node addresses are loopback addresses, since corosync looks for a local one. */
function goodFiles(keyfile: string): readonly string[] {
  const node = (id: number, more = '') =>
    `  node {\n    ring0_addr: 127.0.0.${id}\n    nodeid: ${id}\n    name: node${id}\n${more}  }\n`
  const list = (ids: readonly number[], more: (id: number) => string = () => '') =>
    `nodelist {\n${ids.map(id => node(id, more(id))).join('')}}\n`
  const rest = (quorum = '') =>
    `quorum {\n  provider: corosync_votequorum\n${quorum}}\nlogging {\n  to_syslog: no\n  debug: off\n  logger_subsys {\n    subsys: QUORUM\n    debug: off\n  }\n}\nsystem {\n  sched_rr: no\n}\nresources {\n}\n`
  return [
    `totem {\n  version: 2\n  cluster_name: shop\n  transport: udpu\n  token: 1000\n}\n${list([1, 2, 3])}${rest()}`,
    `totem {\n  version: 2\n  transport: udpu\n  interface {\n    linknumber: 0\n    mcastport: 5405\n  }\n}\n${list([1, 2])}${rest('  two_node: 1\n')}`,
    `totem {\n  version: 2\n  cluster_name: shop\n  transport: knet\n  crypto_cipher: aes256\n  crypto_hash: sha256\n  keyfile: ${keyfile}\n}\n${list([1, 2, 3], id => `    ring1_addr: 127.0.1.${id}\n`)}${rest()}`,
    `totem {\n  version: 2\n  cluster_name: shop\n  transport: udp\n  interface {\n    mcastaddr: 239.192.0.7\n    ttl: 2\n  }\n}\n${list([1, 2])}${rest('  device {\n    model: net\n    votes: 1\n    net {\n      host: arbiter\n    }\n  }\n')}`,
  ]
}

type Edit = (lines: readonly string[], random: Random) => string[]

const vocabularies = {
  totem: words.totemWords,
  interface: words.interfaceWords,
  node: words.nodeWords,
  quorum: words.quorumWords,
  device: words.deviceWords,
  logging: words.loggingWords,
  logger_subsys: words.subsystemWords,
  system: words.systemWords,
  resources: words.resourcesWords,
}

/** Adds an option to its section, or changes its value if the section already has it. */
const setOption: Edit = (lines, random) => {
  const section = random.pick(Object.keys(vocabularies) as (keyof typeof vocabularies)[])
  const [key, kind] = random.pick(Object.entries(vocabularies[section].keys))
  const opens = indicesWhere(lines, line => line.trim() === `${section} {`)
  if (opens.length === 0) return [...lines]
  const open = random.pick(opens)
  const close = lines.findIndex((line, i) => i > open && line.trim() === '}')
  const line = `    ${key}: ${random.pick(valuesOf(key, kind))}`
  const known = lines.findIndex((one, i) => i > open && i < close && one.trim().startsWith(`${key}:`))
  return known < 0 ? lines.toSpliced(open + 1, 0, line) : lines.toSpliced(known, 1, line)
}

/** Rewrites an existing option with unusual quoting, spacing or punctuation. */
const reformat: Edit = (lines, random) =>
  change(lines, random, isKey, line => {
    const [key, value] = [line.slice(0, line.indexOf(':')), line.slice(line.indexOf(':') + 1).trim()]
    return random.pick([
      `${key}: "${value}"`,
      `${key}: ${value} # as agreed`,
      `${key} = ${value}`,
      `${key} ${value}`,
      `${key} :${value}`,
      `${key}:\t${value}  `,
      `${key}: ${value.toUpperCase()}`,
      `${key}:`,
      `${key}: ${value};`,
    ])
  })

const misspell: Edit = (lines, random) =>
  change(lines, random, isKey, line => {
    const [start, end] = [line.search(/\S/), line.indexOf(':')]
    const at = random.between(start, end - 1)
    return random.pick([
      line.slice(0, at) + line.slice(at + 1),
      line.slice(0, at) + (line[at] as string).toUpperCase() + line.slice(at + 1),
      line.slice(0, end).replaceAll('_', random.pick(['-', ' '])) + line.slice(end),
    ])
  })

const section: Edit = (lines, random) =>
  change(lines, random, isOpen, line =>
    random.pick([
      line.replace(' {', '{'),
      line.replace(' {', ': {'),
      line.replace(' {', ''),
      line.toUpperCase(),
      `${line} # here`,
      line.replace(/(\w+)/, '$1s'),
    ]),
  )

const repeatSection: Edit = (lines, random) => {
  const open = random.pick([...indicesWhere(lines, isOpen), 0])
  let [depth, end] = [0, open]
  for (; end < lines.length; end++) {
    depth += isOpen(lines[end] as string) ? 1 : lines[end]?.trim() === '}' ? -1 : 0
    if (depth === 0) break
  }
  const copy = lines.slice(open, end + 1)
  const changed = random.chance(0.5) ? setOption(copy, random) : copy
  return lines.toSpliced(end + 1, 0, ...changed)
}

const move: Edit = (lines, random) => {
  const from = random.pick([...indicesWhere(lines, isKey), 0])
  const without = lines.toSpliced(from, 1)
  return without.toSpliced(random.between(0, without.length), 0, lines[from] as string)
}

const leaveOut: Edit = (lines, random) => lines.toSpliced(random.between(0, lines.length - 1), 1)
const repeat: Edit = (lines, random) => {
  const at = random.between(0, lines.length - 1)
  return lines.toSpliced(at, 0, lines[at] as string)
}
const addLine: Edit = (lines, random) => {
  const more = ['# a note', '', '\t', '  # token: 5 {', '// a note', '; a note', 'tuned_by: hand', '}', 'x {', '---']
  return lines.toSpliced(random.between(0, lines.length - 1), 0, random.pick(more))
}

const edits: readonly Edit[] = [
  ...Array.from({ length: 10 }, () => setOption),
  ...[reformat, reformat, misspell, section, repeatSection, move, leaveOut, repeat, addLine],
]

function change(
  lines: readonly string[],
  random: Random,
  which: (line: string) => boolean,
  into: (line: string) => string,
): string[] {
  const all = indicesWhere(lines, which)
  const at = all.length > 0 ? random.pick(all) : -1
  return lines.map((line, i) => (i === at ? into(line) : line))
}

function indicesWhere(lines: readonly string[], which: (line: string) => boolean): number[] {
  return lines.flatMap((line, i) => (which(line) ? [i] : []))
}
const isKey = (line: string) => /^\s*\w+:/.test(line)
const isOpen = (line: string) => /^\s*\w+ \{$/.test(line)

const numbers = ['0', '1', '2', '7', '10', '20', '30', '50', '100', '200', '1000', '5000', '10000', '65535', '65536']
const oddNumbers = ['4294967295', '4294967296', '-1', '+5', '0030', '1.5', '3s', '1000 ms', 'yes', '', '"5"', '1 # one']
const switches = ['yes', 'no', 'on', 'off', 'true', '1', '0', 'Yes', '']
const addresses = ['127.0.0.1', '127.0.0.2', '127.0.0.9', '127.1', '::1', 'fd00::5', '10.0.0.300', '127.0.0.1/8', 'a b']

function valuesOf(key: string, kind: Kind): readonly string[] {
  if (/addr$/.test(key)) return [...addresses, '239.192.1.1', 'ff15::1', '']
  if (key === 'provider') return ['corosync_votequorum', 'corosync_votequorum # it', 'votequorum', 'corosync_ykd']
  // Whether any other path exists depends on the machine.
  if (/^(log|key)file$|^state_dir$/.test(key)) return ['/dev/null', '/nowhere/at/all']
  switch (kind.takes) {
    case 'number':
    case 'long number':
      return [...numbers, ...numbers, ...oddNumbers]
    case 'flag':
      return ['0', '1', '1', '2', '255', '256', ...switches]
    case 'word':
    case 'loose word':
      return [...kind.of, ...kind.of, ...switches, 'none', `"${kind.of[0]}"`, (kind.of[0] as string).toUpperCase()]
    default:
      return ['shop', '"shop"', 'two words', 'shop # ours', '', '1', 'lowest']
  }
}
