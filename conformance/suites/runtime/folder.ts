import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'

interface Started {
  readonly child: ChildProcess
  /** Waits until the output from now on contains this text; rejects if the process exits first. */
  readonly prints: (text: string) => Promise<void>
  /** Waits for the exit and returns all output; rejects if the exit code differs. */
  readonly exits: (code: number | null) => Promise<string>
}

/** Milliseconds after which a process counts as hanging. */
const timeout = 180_000

/** A temporary project outside the checkout, which can use the package only through its exports. */
export class Folder {
  readonly #path = mkdtempSync(path.join(tmpdir(), 'muster-runtime-'))
  readonly #children: ChildProcess[] = []

  constructor() {
    this.write('package.json', '{ "type": "module" }')
    const modules = path.join(this.#path, 'node_modules')
    mkdirSync(modules)
    symlinkSync(packageRoot(), path.join(modules, 'muster-ha'))
    for (const name of ['@types', '.bin'])
      symlinkSync(path.join(packageRoot(), 'node_modules', name), path.join(modules, name))
  }

  write(name: string, text: string): void {
    mkdirSync(path.dirname(path.join(this.#path, name)), { recursive: true })
    writeFileSync(path.join(this.#path, name), text)
  }

  muster(command: string): Started {
    return this.node('node_modules/muster-ha/dist/src/cli/main.js', ...command.split(' '))
  }

  node(...args: readonly string[]): Started {
    const env = { ...process.env, NO_COLOR: '1' }
    const child = spawn(process.execPath, args, { cwd: this.#path, env, timeout, killSignal: 'SIGKILL' })
    this.#children.push(child)
    let output = ''
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', chunk => {
        output += chunk
        child.emit('output')
      })
    const closed = once(child, 'close')
    const failure = (what: string) => new Error(`${args.join(' ')}: ${what}\n${output}`)
    return {
      child,
      prints: text =>
        new Promise((resolve, reject) => {
          const from = output.length
          child.on('output', () => output.includes(text, from) && resolve())
          void closed.then(() => reject(failure(`ended without saying ${text}`)))
        }),
      exits: async expected => {
        const [code] = await closed
        if (code !== expected) throw failure(`exit ${code}, not ${expected}`)
        return output
      },
    }
  }

  remove(): void {
    for (const child of this.#children) child.kill('SIGKILL')
    rmSync(this.#path, { recursive: true, force: true, maxRetries: 3 })
  }
}
