import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { Child } from '../../lab/child.ts'

/** A temporary project outside the checkout, which can use the package only through its exports. */
export class Folder {
  readonly #path = mkdtempSync(path.join(tmpdir(), 'muster-runtime-'))
  readonly #children: Child[] = []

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

  muster(command: string): Child {
    return this.node('node_modules/muster-ha/dist/src/cli/main.js', ...command.split(' '))
  }

  node(...args: readonly string[]): Child {
    const child = new Child([process.execPath, ...args], {
      cwd: this.#path,
      env: { ...process.env, NO_COLOR: '1' },
      hasInput: true,
    })
    this.#children.push(child)
    return child
  }

  remove(): void {
    for (const child of this.#children) child.signal('SIGKILL')
    rmSync(this.#path, { recursive: true, force: true, maxRetries: 3 })
  }
}
