import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { spec } from '../../../src/runtime/model/testing/examples.ts'
import { freeAddresses } from '../../../src/runtime/model/testing/ports.ts'
import { partsOf } from '../manual-parts.ts'
import type { SuiteResult } from '../suite.ts'
import { Folder } from './folder.ts'

/** Compiles and runs the manual's examples for `muster-ha/runtime`, and tests behaviour that needs real processes. */
export async function runtime(): Promise<SuiteResult> {
  const scenarios = { commands, library, finding, silence, quorum, manyRings }
  const failures = []
  for (const [name, scenario] of Object.entries(scenarios)) {
    const folder = new Folder()
    try {
      await scenario(folder)
    } catch (error) {
      failures.push({ name, lines: String(error).split('\n') })
    } finally {
      folder.remove()
    }
  }
  const played = Object.keys(scenarios).length
  return { suite: 'runtime', played, matched: played - failures.length, looks: played, failures, leftOut: [] }
}

function blocks(language: string): string[] {
  const page = partsOf('src/docs/projects.md').rest
  return [...page.matchAll(/^```(\w+)\n([\s\S]*?)^```/gm)].flatMap(([, of, text = '']) => (of === language ? text : []))
}

function commandsOf(block = ''): string[] {
  return [...block.matchAll(/^\$ .*npx muster (.*?)(?: &)?$/gm)].map(found => found[1] ?? '')
}

/** Returns an `--address` option with free ports, since the default ports may be in use. */
async function addressOption(nodes: number): Promise<string> {
  const pairs = Object.entries(await freeAddresses(nodes)).map(pair => pair.join('='))
  return `--address ${pairs.join()}`
}

/** Code that the types of the generated machines must reject. */
const mistyped = `import type { App } from 'muster-ha/runtime'
import type { model } from './app.js'
import { Server } from './gen/counter.js'
export const app: App<typeof model> = node => {
  // @ts-expect-error
  node.signal({ kind: 'Wish' })
  // @ts-expect-error
  node.on('Got', signal => signal.numeral)
  // @ts-expect-error
  node.state(Server).first
}`

async function compile(folder: Folder, edit = (text: string) => text): Promise<void> {
  folder.write('spec/counter.mu', edit(blocks('mu').join('')))
  const own = `node: id, addresses: ${JSON.stringify(await freeAddresses(3))},`
  for (const text of blocks('ts'))
    folder.write(text.slice('// '.length, text.indexOf('\n')), text.replace('node: id,', own))
  folder.write('mistyped.ts', mistyped)
  const compilerOptions = { strict: true, module: 'nodenext', target: 'es2023', lib: ['es2023'], types: ['node'] }
  folder.write('tsconfig.json', JSON.stringify({ compilerOptions }))
  await folder.muster('gen').exits(0)
  await folder.node('node_modules/.bin/tsc').exits(0)
}

async function commands(folder: Folder): Promise<void> {
  folder.write('spec/counter.mu', blocks('mu').join(''))
  await folder.muster('check Counter').exits(0)
  const [first, second, conformCommand = ''] = commandsOf(blocks('text')[0])
  const addresses = await addressOption(3)
  const [server, client] = [folder.muster(`${first} ${addresses}`), folder.muster(`${second} ${addresses}`)]
  client.write('Want\n')
  await client.endInput()
  assert.match(await client.exits(0), /^\{"kind":"Got","number":1\}$/m)
  await server.exits(0)
  assert.match(await folder.muster(conformCommand).exits(0), /^accepted: \d+ events of 2 nodes/)
}

/** The server is killed repeatedly, and no number may be issued twice. */
async function library(folder: Folder): Promise<void> {
  await compile(folder)
  await folder.node('simulate.js').exits(0)
  await folder.muster('simulate nodes Counter --seed 1 --app codec.js --trace all.jsonl').exits(0)
  await folder.muster('conform all.jsonl').exits(0)
  const client = folder.node('node.js', '2')
  await client.prints('runs Wanting')
  for (let incarnation = 0; incarnation < 3; incarnation++) {
    const server = folder.node('node.js', '1')
    await server.prints('runs Serving')
    await client.prints('\n')
    server.signal('SIGKILL')
    await server.exits(null)
  }
  client.signal('SIGINT')
  const numbers = (await client.exits(0)).match(/^\d+$/gm) ?? []
  assert(numbers.length >= 3 && new Set(numbers).size === numbers.length, `got ${numbers}`)
  assert.match(await folder.muster('conform runs/1.jsonl runs/2.jsonl').exits(0), /4 process starts, 3 crashes/)
}

async function finding(folder: Folder): Promise<void> {
  await compile(folder, text => text.replace('durable', 'state'))
  const shown = blocks('text')[1] ?? ''
  const output = await folder.muster(`${commandsOf(shown)[0]} --trace found.jsonl`).exits(1)
  assert.equal(output, shown.slice(shown.indexOf('\n') + 1))
  assert.match(await folder.muster('conform found.jsonl').exits(1), /unique/)
}

/** A hung peer closes no connection, but must still be detected. */
async function silence(folder: Folder): Promise<void> {
  folder.write('spec/feed.mu', readFileSync(path.join(spec, 'feed.mu'), 'utf8'))
  folder.write('externs.js', 'export const externs = { shout: body => body.toUpperCase() }')
  const run = `run Feed --app externs.js ${await addressOption(2)} --node`
  const [one, two] = [folder.muster(`${run} 1`), folder.muster(`${run} 2 --signal Put{"body":"a"}`)]
  await one.prints('{"kind":"Fed","body":"A"}')
  two.signal('SIGSTOP')
  await one.prints('{"kind":"Broke","peer":2}')
  two.signal('SIGCONT')
  await Promise.all([two.prints('{"kind":"Broke","peer":1}'), one.prints('connected to node 2')])
}

const overQuorum = `use muster/totem/evs: Evs
use muster/totem/totempg: Totempg
use muster/totem/sync: Sync
use muster/groups/cpg: Cpg
use muster/votequorum: Votequorum, QuorumChanged
message Follow
signal Led(leader: Node)
machine Mine {
  on QuorumChanged(quorate, members) { if quorate and first(members) == Some(self) { send Follow to members } }
  on Follow from leader { emit Led(leader) }
}
stack Member = Evs, Totempg, Sync, Cpg, Votequorum, Mine
model Members {
  nodes 3 of Member { Evs { peers: nodes }, Votequorum { votes: { n: 1 for n in nodes } } }
  world { links datagram, lossy }
}`

/** Runs two of three nodes, with a user's machine and message on top of the library's ring and quorum. */
async function quorum(folder: Folder): Promise<void> {
  folder.write('spec/members.mu', overQuorum)
  const addresses = await addressOption(3)
  const nodes = [2, 3].map(id => folder.muster(`run Members --node ${id} ${addresses}`))
  await Promise.all(nodes.map(node => node.prints('{"kind":"Led","leader":2}')))
}

const renewing = `use muster/totem/evs: Evs
use muster/totem/types: Installed, RenewRing
signal Renewed
machine Renewer {
  state { rings: int = 0 }
  timer again = 5ms
  on Installed { rings := rings + 1  if rings < 20 { arm again } else { emit Renewed } }
  on again { emit RenewRing }
}
stack Renewing = Evs, Renewer
model Renewals { nodes 1 of Renewing { Evs { peers: nodes } }  world { links datagram, lossy } }`

/** With its deployed settings, the library's ring forms only sixteen rings unless the host confirms its saves. */
async function manyRings(folder: Folder): Promise<void> {
  folder.write('spec/renewals.mu', renewing)
  await folder.muster(`run Renewals --node 1 ${await addressOption(1)}`).prints('{"kind":"Renewed"}')
}
