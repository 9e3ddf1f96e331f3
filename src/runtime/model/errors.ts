import path from 'node:path'
import { fileURLToPath } from 'node:url'

/** A model cannot be run as requested. The message is meant for the user. */
export class SetupError extends Error {
  override readonly name = 'SetupError'
}

export function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown)
}

const ownCode = new URL('../../..', import.meta.url).href

/** The error's message, preceded by the innermost stack frame in the user's code, if there is one. */
export function messageWithLocation(thrown: unknown): string {
  const frames = (thrown instanceof Error && thrown.stack?.match(/file:\/\/\S+:\d+:\d+/g)) || []
  const frame = frames.find(one => !one.startsWith(ownCode) && !one.includes('/node_modules/'))
  return `${frame ? `${path.relative('.', fileURLToPath(frame))}: ` : ''}${messageOf(thrown).trim()}`
}
