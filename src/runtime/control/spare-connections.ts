import type { Socket } from 'node:net'
import type { Json } from '../../trace/values.ts'
import type { Request } from '../protocol/request.ts'
import type { ControlHandlers } from './connection.ts'

/** A spare connection is closed if its client takes longer to send its request or to read the answer, in milliseconds. */
const patienceMs = 5_000
const lastingVerbs: readonly Request['do'][] = [
  'watch',
  'join',
  'view-join',
  'device-register',
  'resources-wait',
  'traces-wait',
]

/**
 * The handlers for a client that finds all regular connections taken. It gets one answer, unless it would wait or subscribe. No onlooker
 * can therefore hold a spare connection, and agents, ticket members and operators get through.
 */
export function forOneRequest(socket: Socket, { answer, gone }: ControlHandlers, end: () => void): ControlHandlers {
  const closeLater = (): NodeJS.Timeout => setTimeout(() => socket.destroy(), patienceMs).unref()
  const silence = closeLater()
  let hasAsked = false
  const unanswered = new Promise<Json>(() => undefined)
  return {
    gone,
    answer: async (request, client) => {
      if (hasAsked) return unanswered
      hasAsked = true
      clearTimeout(silence)
      if (holdsConnection(request)) {
        // The tools try again if their connection ends without an answer.
        socket.destroy()
        return unanswered
      }
      try {
        return await answer(request, client)
      } finally {
        setImmediate(end)
        closeLater()
      }
    },
  }
}

function holdsConnection(request: Request): boolean {
  if (request.do !== 'tool') return lastingVerbs.includes(request.do)
  return request.tool === 'crm_resource' && request.args.some(word => /^--wa/.test(word))
}
