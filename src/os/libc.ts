import { createRequire } from 'node:module'

type Argument = number | bigint | ArrayBufferView | null

/** A function of the C library, by its prototype. Undefined without Linux or the optional package koffi. */
export function libcFunction(prototype: string): ((...given: readonly Argument[]) => number) | undefined {
  if (process.platform !== 'linux') return undefined
  try {
    return createRequire(import.meta.url)('koffi')
      .load(null)
      .func(prototype)
  } catch {
    return undefined
  }
}

/** The name of the error of the last such call, as in `EPERM`. */
export function lastError(): string {
  const koffi = createRequire(import.meta.url)('koffi')
  const errno: number = koffi.errno()
  return Object.keys(koffi.os.errno).find(name => koffi.os.errno[name] === errno) ?? `error ${errno}`
}
