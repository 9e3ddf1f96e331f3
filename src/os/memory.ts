// Keeps a daemon out of the way of paging. mlockall(2) is not an option: V8 aborts when it cannot discard a page of its heap.

import { readFileSync } from 'node:fs'
import { lastError, libcFunction } from './libc.ts'

/** Locks the program and its libraries in memory. Throws if it is refused. */
export function lockCode(): void {
  const mlock = libcFunction('int mlock(uintptr_t, size_t)')
  if (!mlock) throw new Error('it needs Linux and the optional package koffi')
  const mapped = /^(\w+)-(\w+) r-.p \S+ \S+ [1-9]/gm
  for (const [, from, to] of readFileSync('/proc/self/maps', 'utf8').matchAll(mapped)) {
    const start = BigInt(`0x${from}`)
    if (mlock(start, BigInt(`0x${to}`) - start) !== 0) throw new Error(lastError())
  }
}

/** Whether the machine has swap space, and the control group of this process may use it. */
export function maySwap(): boolean {
  const group = /^0::(.*)$/m.exec(textOf('/proc/self/cgroup'))?.[1]
  return textOf('/proc/swaps').includes('\n') && textOf(`/sys/fs/cgroup${group}/memory.swap.max`) !== '0'
}

function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8').trim()
  } catch {
    return ''
  }
}
