import type { IpcContext, Library } from '../library.ts'

export function quorumLibrary(_context: IpcContext): Library {
  return { name: 'quorum', open: () => ({ requests: {} }) }
}
