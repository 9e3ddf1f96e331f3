import type { IpcContext, Library } from '../library.ts'

export function cfgLibrary(_context: IpcContext): Library {
  return { name: 'cfg', open: () => ({ requests: {} }) }
}
