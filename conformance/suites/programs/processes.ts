import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'

/** Starts a program that runs until its standard input ends. */
export function launch([command = '', ...args]: readonly string[], cwd: string) {
  const child = spawn(command, args, { cwd, stdio: ['pipe', 'pipe', 'inherit'], timeout: 30_000 })
  const ended = once(child, 'exit')
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]()
  return {
    /** Waits for `count` more lines of output, and returns the last. */
    async printed(count: number): Promise<string> {
      for (let left = count; ; left--) {
        const { done, value } = await lines.next()
        if (done) throw new Error(`${command} ${args.join(' ')} ended too early`)
        if (left === 1) return value
      }
    },
    async stop(): Promise<void> {
      child.stdin.destroy()
      await ended
    },
    async kill(): Promise<void> {
      child.kill('SIGKILL')
      await ended
    },
  }
}
