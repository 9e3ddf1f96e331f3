import type { Access, IpcContext, Library } from '../library.ts'

export function cmapLibrary(_context: IpcContext): Library & { readonly allows: Access } {
  return { name: 'cmap', open: () => ({ requests: {} }), allows: () => false }
}
