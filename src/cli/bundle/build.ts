/*
 * A step of the build. It joins the modules of `quick-verbs.ts` into a few scripts, runs some small commands, and keeps the bytecode that
 * V8 compiled for them. It then redirects the compiled `quick-verbs.js` to the bundle. The compiler overwrites that file, so a stale
 * bundle never runs. It also bundles the script of the timeline.
 *
 * A command loads only the scripts that it needs. Another release of Node.js ignores the caches of bytecode.
 */

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import v8 from 'node:v8'
import { type Plugin, rolldown } from 'rolldown'
import { pageScriptFile } from '../../explore-runner/reports.ts'
import { packageRoot } from '../../spec-loader/project.ts'
import { chunkFolder, firstChunk, loadBundle } from './load.ts'

const entry = path.join(import.meta.dirname, '..', 'quick-verbs.js')
const examples = path.join(packageRoot(), 'conformance', 'examples')
const training: readonly (readonly string[])[] = [
  ['check', path.join(examples, 'three-nodes.conf')],
  ['check', path.join(examples, 'algorithms', 'alternating-bit.mu')],
  ['check', path.join(examples, 'algorithms', 'filter-lock.mu'), '--max-states', '20000'],
  ['check', path.join(examples, 'algorithms', 'sliding-window.mu'), '--max-states', '2000'],
  ['check', path.join(examples, 'algorithms', 'chandra-toueg.mu'), '--max-states', '2000'],
  // No node answers in this folder.
  ['resource', 'status', '--state', examples],
  ['property', 'set', 'stonith-enabled=true', '--state', examples],
]

/** Modules find their files and workers through `import.meta`, which must stay that of the module. */
const keepPlaces: Plugin = {
  name: 'places',
  transform(text, file) {
    if (!text.includes('import.meta')) return undefined
    const place = `require('node:path').join(__dirname, ${JSON.stringify(path.relative(import.meta.dirname, file))})`
    return text
      .replaceAll('import.meta.url', `require('node:url').pathToFileURL(${place}).href`)
      .replaceAll('import.meta.dirname', `require('node:path').dirname(${place})`)
      .replaceAll('import.meta.filename', place)
  },
}

function licencesOf(modules: readonly string[]): string {
  const packages = new Set(modules.flatMap(one => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(one) ?? []))
  const texts = [...packages].sort().map(folder => {
    const { name, license, author } = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'))
    const file = readdirSync(folder).find(one => /^licen[cs]e/i.test(one))
    return `${name}\n\n${file ? readFileSync(path.join(folder, file), 'utf8') : `${license}, ${author}\n`}`
  })
  return `/*\n${texts.join('\n').replaceAll('*/', '* /')}*/\n`
}

/** Writes a chunk for each group of modules that commands load together. */
async function writeChunks(): Promise<void> {
  const bundle = await rolldown({ input: entry, platform: 'node', plugins: [keepPlaces], external: ['koffi'] })
  const { output } = await bundle.generate({
    format: 'cjs',
    strict: true,
    dynamicImportInCjs: false,
    comments: false,
    entryFileNames: firstChunk,
    chunkFileNames: '[name].cjs',
  })
  rmSync(chunkFolder, { recursive: true, force: true })
  mkdirSync(chunkFolder)
  for (const chunk of output) {
    if (chunk.type !== 'chunk') throw new Error(`the bundle needs the file ${chunk.fileName}`)
    const text = `(function (exports, require, __dirname) {${chunk.code}\n})\n${licencesOf(chunk.moduleIds)}`
    // V8 reads and keeps a text in ASCII with half the work.
    const ascii = text.replace(/[\u0080-\uffff]/g, one => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)
    writeFileSync(path.join(chunkFolder, chunk.fileName), ascii)
  }
}

/** The script of the timeline, with d3's modules. Every page carries it, and so their licences. */
async function pageScript(): Promise<string> {
  const bundle = await rolldown({ input: path.join(packageRoot(), 'src/report/page/main.ts'), platform: 'browser' })
  const { output } = await bundle.generate({ format: 'iife', minify: true, comments: false })
  return `${output[0].code}\n${licencesOf(output[0].moduleIds)}`
}

async function writeCodeCaches(): Promise<void> {
  // A search changes V8's flags, and a cache fits only the flags with which it was made.
  v8.setFlagsFromString = () => {}
  const { run, scripts } = loadBundle(false)
  const { write } = process.stderr
  process.stdout.write = process.stderr.write = () => true
  for (const args of training) {
    await run([process.execPath, entry, ...args])
    if (Number(process.exitCode) > 4) break
  }
  process.stderr.write = write
  if (Number(process.exitCode) > 4) throw new Error('a command has failed in the bundle')
  process.exitCode = 0
  for (const [file, script] of scripts) writeFileSync(`${file}.cache`, script.createCachedData())
}

writeFileSync(pageScriptFile(), await pageScript())
await writeChunks()
await writeCodeCaches()
writeFileSync(entry, "import { loadBundle } from './bundle/load.js'\nexport const { run } = loadBundle()\n")
