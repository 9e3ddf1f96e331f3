import { parseKernel } from '../kernel/parse.ts'
import { printJavaScript } from '../kernel/print-js.ts'
import { printWebAssembly } from '../kernel/print-wasm.ts'
import { type WasmBacking, webAssembly } from './backing.ts'
import type { Backing } from './heap.ts'
import { type Compiled, type Functions, type Imports, link } from './link.ts'

export type Backend = 'javascript' | 'webassembly'

let hasSimd: boolean | undefined

/** Whether the runtime has WebAssembly with SIMD instructions. */
function hasWebAssembly(): boolean {
  hasSimd ??= webAssembly?.validate(printWebAssembly(parseKernel('fn f() { return like4(0, -1, 0); }'), false)) ?? false
  return hasSimd
}

/** Compiles a kernel and binds it to a memory. It falls back to JavaScript unless the memory is WebAssembly's. */
export function linkKernel(text: string, engine: Backend, backing: Backing | WasmBacking, imports: Imports): Functions {
  return link(compileKernel(text, engine, backing), backing, imports)
}

export function compileKernel(text: string, engine: Backend, backing: Backing | WasmBacking): Compiled {
  const kernel = parseKernel(text)
  const imports = kernel.imports.map(one => one.name)
  if (engine === 'javascript' || !('memory' in backing) || !webAssembly || !hasWebAssembly())
    return { code: printJavaScript(kernel), imports }
  return { code: new webAssembly.Module(printWebAssembly(kernel, backing.shared)), imports }
}
