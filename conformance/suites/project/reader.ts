import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { Child } from '../../lab/child.ts'
import { partsOf } from '../manual-parts.ts'

/** In milliseconds. Only a hung command takes this long. */

/** Follows pages of the manual in a shell, as a user would, and throws when a result differs from the page. */
export class Reader {
  folder: string
  looks = 0
  #output = ''

  constructor(folder: string) {
    this.folder = folder
  }

  /** Runs the `sh` blocks, writes or patches those with `file=`, and looks for the lines of `text output`. */
  async follow(page: string): Promise<void> {
    const text = partsOf(page).followed
    if (text === '') throw new Error(`${page} has no part to follow`)
    for (const [, info = '', body = ''] of text.matchAll(/^```(.*)\n([\s\S]*?)^```/gm)) {
      const [language, file] = info.split(' file=')
      if (file !== undefined) this.write(file, language === 'diff' ? patched(this.read(file), body) : body)
      else if (info === 'sh') await this.run(body)
      else if (info === 'text output') this.expectOutput(body)
      else if (info !== 'text') throw new Error(`${page}: a block of ${info} that says nothing of its file`)
    }
  }

  read(file: string): string {
    return readFileSync(path.join(this.folder, file), 'utf8')
  }

  write(file: string, text: string): void {
    mkdirSync(path.dirname(path.join(this.folder, file)), { recursive: true })
    writeFileSync(path.join(this.folder, file), text)
  }

  /** Runs shell commands. Each must exit with the code in its comment `# exit N`, or with 0. */
  async run(lines: string): Promise<void> {
    this.#output = ''
    const background: Promise<string | undefined>[] = []
    for (const line of lines.trim().split('\n')) {
      if (line.startsWith('cd ')) this.folder = path.resolve(this.folder, line.slice('cd '.length))
      else if (line.endsWith('&')) background.push(this.#failureOf(line.slice(0, -1)))
      else {
        const failure = (await Promise.all(line === 'wait' ? background : [this.#failureOf(line)])).find(Boolean)
        if (failure) throw new Error(failure)
      }
    }
  }

  /** Asserts that the last commands printed these lines in this order; `…` matches anything. */
  expectOutput(lines: string): void {
    let from = 0
    for (const part of lines
      .split(/\n|…/)
      .map(one => one.trim())
      .filter(Boolean)) {
      this.looks++
      const at = this.#output.indexOf(part, from)
      if (at < 0) throw new Error(`expected "${part}" in\n${this.#output}`)
      from = at + part.length
    }
  }

  async #failureOf(line: string): Promise<string | undefined> {
    this.looks++
    const started = Date.now()
    const options = { cwd: this.folder, env: environment(), isGroup: true, seconds: 300 }
    const { code, stdout: output } = await new Child(['bash', '-c', `exec 2>&1; ${line}`], options).ended
    this.#output += output
    if (process.env.MUSTER_VERBOSE) process.stderr.write(`$ ${line} (${Date.now() - started} ms)\n${output}`)
    return code === Number(/# exit (\d+)$/.exec(line)?.[1] ?? 0) ? undefined : `${line}: exit ${code}\n${output}`
  }
}

/** Hides the checkout's programs and disables hoisting, so that a project can import only its own dependencies. */
function environment(): NodeJS.ProcessEnv {
  const folders = (process.env.PATH ?? '').split(path.delimiter).filter(one => !one.includes('node_modules'))
  return {
    ...process.env,
    // `.ci/run` hides the registry's certificates from all other processes.
    NODE_EXTRA_CA_CERTS: process.env.MUSTER_EXTRA_CA_CERTS || process.env.NODE_EXTRA_CA_CERTS,
    PATH: folders.join(path.delimiter),
    NO_COLOR: '1',
    npm_config_install_strategy: 'shallow',
    npm_config_prefer_offline: 'true',
    npm_config_audit: 'false',
    npm_config_fund: 'false',
  }
}

function patched(text: string, diff: string): string {
  const without = (sign: string) =>
    diff
      .split('\n')
      .filter(line => !line.startsWith(sign))
      .map(line => line.slice(1))
      .join('\n')
  const parts = text.split(without('+'))
  if (parts.length !== 2) throw new Error(`this change fits ${parts.length - 1} places:\n${diff}`)
  return parts.join(without('-'))
}
