/* SIGSTOP stops one process. A pause, as by a hypervisor, stops all processes of a machine, and may stop its clocks. */

import type { Machine, Process, World } from '../world.ts'
import { whenRunning } from './system.ts'

/**
 * With `suspend` the monotonic clock stands still, with `freeze` the wall clock does too, and with `stall` both run.
 * With `hidden`, the monotonic clock stands still although the kernel knows of no suspension.
 */
export const pauseModes = ['suspend', 'hidden', 'freeze', 'stall'] as const

/** Sends SIGSTOP, and returns the function that sends SIGCONT. */
export function stopProcess(world: World, process: Process | undefined): (() => void) | undefined {
  if (!process || process.awaitsSigcont) return undefined
  process.awaitsSigcont = true
  halt(world, process)
  return () => {
    process.awaitsSigcont = false
    continueProcess(world, process)
  }
}

/** Pauses a machine, and returns the function that resumes it. Its power switch and its watchdog keep working. */
export function pauseMachine(world: World, machine: Machine, mode: string | undefined): (() => void) | undefined {
  if (!machine.on || machine.paused) return undefined
  const { clock } = world
  const [began, steps] = [clock.now(), [] as (() => void)[]]
  machine.paused = steps
  for (const process of machine.processes.values()) halt(world, process)
  return () => {
    if (machine.paused !== steps) return
    const [{ monotonic, wall, suspended }, length] = [machine.stoodStill, clock.now() - began]
    machine.stoodStill = {
      monotonic: monotonic + (mode === 'stall' ? 0 : length),
      wall: wall + (mode === 'freeze' ? length : 0),
      suspended: suspended + (mode === 'suspend' ? length : 0),
    }
    machine.paused = undefined
    for (const step of steps) clock.at(clock.now(), step)
    for (const process of machine.processes.values()) continueProcess(world, process)
  }
}

function halt({ clock }: World, process: Process): void {
  if (!process.stopped) process.stoppedAt = clock.now()
  process.stopped ??= []
}

function continueProcess({ clock }: World, process: Process): void {
  if (process.awaitsSigcont || process.machine.paused) return
  for (const action of process.stopped ?? []) clock.at(clock.now(), () => whenRunning(process, action))
  if (process.stopped) process.stoppedFor += clock.now() - (process.stoppedAt ?? clock.now())
  process.stopped = undefined
  process.machine.resumedAt = clock.now()
}
