import type { IpcContext, Library } from '../library.ts'

export function cpgLibrary(_context: IpcContext): Library {
  return { name: 'cpg', open: () => ({ requests: {} }) }
}
