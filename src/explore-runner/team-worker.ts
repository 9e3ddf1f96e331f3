import { type MessagePort, receiveMessageOnPort, workerData } from 'node:worker_threads'
import { borrowedBacking } from '../explore/packed/backing.ts'
import { type Functions, link } from '../explore/packed/link.ts'
import { type Assignment, command, control, names } from './team-protocol.ts'

/** The entry point of a worker thread. It waits for a command, executes it, and resets the command to 0. */
const given = workerData as {
  shared: Int32Array
  port: MessagePort
  memory: Parameters<typeof borrowedBacking>[0]
} | null
if (given?.shared) serve(given.shared, given.port, given.memory)

function serve(shared: Int32Array, port: MessagePort, memory: Parameters<typeof borrowedBacking>[0]): void {
  const backing = borrowedBacking(memory)
  let functions: Functions = {}
  for (;;) {
    Atomics.wait(shared, control.command, 0)
    const code = Atomics.load(shared, control.command)
    if (code === command.leave) {
      port.close()
      return
    }
    try {
      if (code === command.load) {
        const given = receiveMessageOnPort(port) as { message: Assignment }
        const { compiled, worker } = given.message
        functions = link(compiled, backing, { who: () => worker })
      } else if (code === command.run) {
        const args = [...shared.subarray(control.arguments, control.arguments + (shared[control.count] as number))]
        const run = functions[names[shared[control.name] as number] as string] as (...args: number[]) => number
        shared[control.result] = run(...args)
      }
      Atomics.store(shared, control.command, 0)
    } catch {
      Atomics.store(shared, control.command, command.failed)
    }
    Atomics.notify(shared, control.command)
  }
}
