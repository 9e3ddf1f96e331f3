/*
 * A step of the build. It joins the modules of `muster check` into one script, runs some small checks, and keeps the bytecode that V8
 * compiled for them. It then redirects the compiled `only-check.js` to the bundle. The compiler overwrites that file, so a stale
 * bundle never runs. It also bundles the script of the timeline.
 */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import path from 'node:path'
import v8 from 'node:v8'
import { type Plugin, rolldown } from 'rolldown'
import { pageScriptFile } from '../../explore-runner/reports.ts'
import { packageRoot } from '../../spec-loader/project.ts'
import { bundleFile, cacheFile, loadBundle } from './load.ts'

const entry = path.join(import.meta.dirname, '..', 'only-check.js')
const examples = path.join(packageRoot(), 'conformance', 'examples')
const training: readonly (readonly string[])[] = [
  [path.join(examples, 'three-nodes.conf')],
  [path.join(examples, 'algorithms', 'alternating-bit.mu')],
  [path.join(examples, 'algorithms', 'filter-lock.mu'), '--max-states', '20000'],
  [path.join(examples, 'algorithms', 'sliding-window.mu'), '--max-states', '2000'],
  [path.join(examples, 'algorithms', 'chandra-toueg.mu'), '--max-states', '2000'],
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

/** The bundler would load every external module at the start. A wrapper is loaded when its importer is. */
const lazyExternals: Plugin = {
  name: 'externals',
  resolveId(id, _importer, { kind }) {
    if (!isBuiltin(id) && id !== 'koffi') return undefined
    return kind === 'require-call' ? { id, external: true } : `\0lazy:${id}`
  },
  load: id => (id.startsWith('\0lazy:') ? `module.exports = require('${id.slice('\0lazy:'.length)}')` : undefined),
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

async function bundled(): Promise<string> {
  const bundle = await rolldown({ input: entry, platform: 'node', plugins: [keepPlaces, lazyExternals] })
  const { output } = await bundle.generate({
    format: 'cjs',
    strict: true,
    codeSplitting: false,
    dynamicImportInCjs: false,
    comments: false,
  })
  const [{ code, moduleIds }] = output
  const text = `(function (exports, require, __dirname) {${code}\n})\n${licencesOf(moduleIds)}`
  // V8 reads and keeps a text in ASCII with half the work.
  return text.replace(/[\u0080-\uffff]/g, one => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** The script of the timeline, with d3's modules. Every page carries it, and so their licences. */
async function pageScript(): Promise<string> {
  const bundle = await rolldown({ input: path.join(packageRoot(), 'src/report/page/main.ts'), platform: 'browser' })
  const { output } = await bundle.generate({ format: 'iife', minify: true, comments: false })
  return `${output[0].code}\n${licencesOf(output[0].moduleIds)}`
}

async function trained(): Promise<Buffer> {
  // A search changes V8's flags, and a cache fits only the flags with which it was made.
  v8.setFlagsFromString = () => {}
  const { run, codeCache } = loadBundle(false)
  process.stdout.write = () => true
  for (const args of training) {
    await run([process.execPath, entry, 'check', ...args])
    if (Number(process.exitCode) > 4) throw new Error(`check ${args.join(' ')} failed in the bundle`)
  }
  process.exitCode = 0
  return codeCache()
}

writeFileSync(pageScriptFile(), await pageScript())
writeFileSync(bundleFile, await bundled())
writeFileSync(cacheFile, await trained())
writeFileSync(entry, "import { loadBundle } from './bundle/load.js'\nexport const { run } = loadBundle()\n")
