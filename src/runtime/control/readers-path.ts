// Pacemaker's tools load this module at every start, so it imports nothing eagerly.
const fs = process.getBuiltinModule('node:fs')
const path = process.getBuiltinModule('node:path')

/** Readers cannot enter a state folder, so their socket lies outside it. */
export function readersPath(control: string): string {
  const real = path.join(fs.realpathSync(path.dirname(control)), path.basename(control))
  return `/run/muster-readers/${process.getBuiltinModule('node:crypto').hash('sha256', real).slice(0, 24)}`
}

/** The readers' socket if this user may use only that one, and otherwise the control socket. */
export function socketForUser(control: string): string {
  if (errorAt(() => control) !== 'EACCES' || errorAt(() => readersPath(control)) !== undefined) return control
  return readersPath(control)
}

function errorAt(socket: () => string): string | undefined {
  try {
    fs.accessSync(socket(), fs.constants.W_OK)
    return undefined
  } catch (error) {
    return (error as NodeJS.ErrnoException).code
  }
}
