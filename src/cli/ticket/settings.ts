import { largestBid } from '../../runtime/tickets/settings.ts'
import type { Action } from './action.ts'
import { outcomeOf } from './ownership.ts'

export const bid: Action<{ readonly failback?: boolean }> = async (
  [ticket = '', given = ''],
  { failback = false },
  ask,
) => {
  if (given !== 'none' && !(/^\d+$/.test(given) && Number(given) <= largestBid))
    throw new Error(`a bid is a whole number from 0 to ${largestBid}, or none`)
  const value = given === 'none' ? null : Number(given)
  return outcomeOf(ticket, await ask({ do: 'ticket-bid', ticket, value, failback }))
}

export const attribute: Action<{ readonly delete?: boolean }> = async ([ticket = '', name, value], options, ask) => {
  if (options.delete && (name === undefined || value !== undefined)) throw new Error('--delete takes TICKET NAME')
  if (name !== undefined && (value !== undefined || options.delete))
    return outcomeOf(ticket, await ask({ do: 'ticket-attribute', ticket, name, value: value ?? null }))
  const { attributes } = await ask<{ attributes: Record<string, string> }>({ do: 'ticket-attributes', ticket })
  const shown = Object.entries(attributes).filter(([one]) => name === undefined || one === name)
  const lines = shown.map(([one, text]) => (name === undefined ? `${one}=${text}` : text))
  const missing = name !== undefined && shown.length === 0
  return {
    answer: Object.fromEntries(shown),
    lines: missing ? [`${ticket}: no attribute ${name}`] : lines,
    done: !missing,
  }
}
