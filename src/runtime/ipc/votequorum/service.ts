import type { IpcContext, Library } from '../library.ts'

export function votequorumLibrary(_context: IpcContext): Library {
  return { name: 'votequorum', open: () => ({ requests: {} }) }
}
