import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { packed, tarballName } from '../../../src/project/pack.ts'
import { packageRoot } from '../../../src/spec-loader/project.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { Reader } from './reader.ts'

const chromium = process.env.MUSTER_CHROMIUM ?? '/usr/bin/chromium'
const examples = 'node_modules/muster-ha/conformance/examples'

interface Scenario {
  readonly name: string
  readonly play: (reader: Reader) => Promise<void>
  /** The reason why the scenario is skipped. */
  readonly leftOut?: string | false
}

const nightly = !process.env.MUSTER_NIGHTLY && 'only with MUSTER_NIGHTLY'

/** Each scenario continues in the folder that the earlier ones left. */
const scenarios: readonly Scenario[] = [
  { name: 'the tutorial', play: reader => reader.follow('src/docs/tutorial.md') },
  { name: 'a leader over the library', play: reader => reader.follow('src/docs/projects.md') },
  { name: 'generated code with TypeScript 5 and a bundler', play: bundled },
  {
    name: 'the bundle in a browser',
    play: inBrowser,
    leftOut: !existsSync(chromium) && !process.env.CI && `${chromium} is not there`,
  },
  { name: 'the other commands of a project', play: otherCommands, leftOut: nightly },
  { name: "Muster's own work beside a broken spec", play: shippedSpecs },
  { name: 'the VS Code extension', play: extension, leftOut: nightly },
  { name: 'a global installation from the tarball', play: fromTarball, leftOut: nightly },
  { name: 'a global installation from a git URL', play: fromGit, leftOut: nightly },
]

/** Follows the manual's pages for spec authors outside the checkout, with the package from a tarball. Needs the npm registry. */
export async function project(): Promise<SuiteResult> {
  if (!process.env.CI && spawnSync('npm', ['view', 'typescript', 'name'], { timeout: 30_000 }).status !== 0)
    return skipped('project', 'the npm registry does not answer')
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-project-'))
  const reader = new Reader(folder)
  const played = scenarios.filter(one => !one.leftOut)
  const failures: { name: string; lines: string[] }[] = []
  let matched = 0
  try {
    writeFileSync(path.join(folder, tarballName()), packed())
    for (const { play } of played) {
      await play(reader)
      matched++
    }
  } catch (error) {
    failures.push({ name: played[matched]?.name ?? '', lines: (error as Error).message.split('\n') })
  } finally {
    rmSync(folder, { recursive: true })
  }
  const leftOut = scenarios.flatMap(({ name, leftOut: reason }) => (reason ? [{ name, reason }] : []))
  return { suite: 'project', played: played.length, matched, looks: reader.looks, failures, leftOut }
}

/** Uses `src/step.ts`, which the page on projects has written. */
async function bundled(reader: Reader): Promise<void> {
  reader.write(
    'web.ts',
    `import { configureNode, initialState, mapOf, nodeStep, rec, setOf } from 'muster-ha/core'
    import { OverViews } from './gen/leader.js'
    import './src/step.js'
    const node = configureNode(OverViews, 1, { Votequorum: { votes: mapOf([[1, 1]]), speaking: 'AtOnce' } })
    const signal = rec({ kind: 'QuorumChanged', quorate: true, members: setOf([1]), total: 1, quorum: 1, expected: 1 })
    const { state } = nodeStep(node, initialState(node), { kind: 'start' })
    console.log(JSON.stringify(nodeStep(node, state, { kind: 'signal', signal }).state[1]))`,
  )
  const strict = { strict: true, noUncheckedIndexedAccess: true, exactOptionalPropertyTypes: true }
  const compilerOptions = { ...strict, target: 'es2020', module: 'esnext', moduleResolution: 'bundler', types: [] }
  reader.write('web.json', JSON.stringify({ compilerOptions, include: ['gen', 'web.ts'] }))
  await reader.run(`npx muster gen
npm install --prefix ../tools --ignore-scripts typescript@5.4.5 esbuild@0.28.2
../tools/node_modules/.bin/tsc --noEmit -p web.json
../tools/node_modules/.bin/esbuild web.ts --bundle --minify --platform=browser --outfile=web.js`)
}

async function inBrowser(reader: Reader): Promise<void> {
  reader.write(
    'web.html',
    `<meta http-equiv="Content-Security-Policy" content="script-src 'unsafe-inline' file:">
    <script>said = []; console.log = (...words) => said.push(...words)</script><script src="web.js"></script>`,
  )
  const browser = await (await import('../viewer/browser.ts')).openBrowser(chromium, url => url.endsWith('/web.js'))
  try {
    const page = await browser.open(pathToFileURL(path.join(reader.folder, 'web.html')).href, 'dark')
    const output = [...page.errors, await page.evaluate("said.join(' ')")].join('\n')
    if (!output.startsWith('Waiting {"kind":"Request"} {"leads":true')) throw new Error(output)
  } finally {
    await browser.close()
  }
}

async function otherCommands(reader: Reader): Promise<void> {
  await reader.run(`npm ci
npm run record
npm test
PORT=7630 timeout --preserve-status 5 node dist/src/node.js
npx muster conform .muster/*.jsonl
cd src
npx muster fmt --check
npx muster gen --check
npx muster simulate Lock --runs 10
npx muster mutate Server
cd ..`)
  reader.expectOutput('traces/first: accepted\nhas the lock\naccepted: … of 3 nodes\nGrantsAtOnce')
}

async function shippedSpecs(reader: Reader): Promise<void> {
  reader.write('spec/votequorum/votequorum.mu', 'machine {')
  await reader.run(`npx muster test # exit 4
npx muster check ${examples}/two-nodes.conf --faults 1 # exit 1
npx muster check ${examples}/cib/endless.xml # exit 1
npx muster conform ${examples}/logs/lost-link.log
npx muster conform node_modules/muster-ha/traces/split-and-heal.accepted.jsonl`)
  reader.expectOutput('spec/votequorum/votequorum.mu\nBOTH KEEP QUORUM\nendless.xml\nleft uncleanly\naccepted')
}

async function extension(reader: Reader): Promise<void> {
  await reader.run('node node_modules/muster-ha/dist/src/editor/build-vsix.js')
  reader.expectOutput('bundle.js\nmuster.tmLanguage.json\nwrote …muster.vsix')
}

async function fromTarball(reader: Reader): Promise<void> {
  await installGlobally(reader, `../${tarballName()}`)
}

/** The repository has one commit with the present files of the checkout, because npm would clone the whole history. */
async function fromGit(reader: Reader): Promise<void> {
  const repository = path.join(reader.folder, 'muster.git')
  const git = `git --git-dir '${repository}' -C '${packageRoot()}' --work-tree . -c user.name=test -c user.email=test@example.org`
  await reader.run(`git init --quiet --bare muster.git
${git} add --all
${git} commit --quiet --message test`)
  await installGlobally(reader, pathToFileURL(repository).href.replace('file:', 'git+file:'))
}

/** The new prefix is outside the project, so that the command cannot use the project's dependencies. */
async function installGlobally(reader: Reader, source: string): Promise<void> {
  const prefix = mkdtempSync(path.join(tmpdir(), 'muster-global-'))
  try {
    await reader.run(`npm install --global --prefix '${prefix}' '${source}'
env -C '${prefix}' bin/muster tour`)
    reader.expectOutput('✓ check\n✓ run\n✓ conform')
    if (existsSync(path.join(prefix, 'lib/node_modules/muster-ha/node_modules/vitest')))
      throw new Error('the development dependencies are installed too')
  } finally {
    rmSync(prefix, { recursive: true })
  }
}
