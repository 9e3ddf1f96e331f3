import { type WasmBacking, webAssembly } from './backing.ts'
import type { Backing } from './heap.ts'

// Linking is separate from compiling so that a worker thread, which only runs kernels, starts quickly.

export type Imports = Readonly<Record<string, (...args: number[]) => number>>
export type Functions = Readonly<Record<string, (...args: number[]) => number>>

/** A compiled kernel. It can be posted to other threads, so it is compiled only once. */
export interface Compiled {
  /** The body of a JavaScript function, or a WebAssembly module. */
  readonly code: string | object
  /** The names of the functions that the caller must provide. */
  readonly imports: readonly string[]
}

/** Binds a compiled kernel to its imports and to a memory of the kind for which it was compiled. */
export function link({ code, imports: names }: Compiled, backing: Backing | WasmBacking, imports: Imports): Functions {
  const given = Object.fromEntries(names.map(name => [name, importOf(imports, name)]))
  if (typeof code === 'string') return new Function('imports', 'memory', code)(given, backing.words) as Functions
  if (!webAssembly || !('memory' in backing)) throw new Error('a kernel of WebAssembly needs its memory')
  return new webAssembly.Instance(code, { env: { ...given, memory: backing.memory } }).exports as Functions
}

function importOf(imports: Imports, name: string): (...args: number[]) => number {
  const found = imports[name]
  if (!found) throw new Error(`the kernel calls ${name}, which is not provided`)
  return found
}
