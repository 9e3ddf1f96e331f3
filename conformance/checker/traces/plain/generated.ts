import type { Event, Header, TraceInput } from '../../../../src/trace/format.ts'
import type { Json } from '../../../../src/trace/values.ts'
import type { Members } from './mapping.ts'
import { Unreadable } from './values.ts'

/** Converts an event of a generated node to plain lines, so that it can be checked beside other programs, or against a changed spec. */
export function plainLinesOf({ node, time, input, effects }: Event, header: Header): Members[] {
  const outputs = effects.flatMap((effect): Members[] => {
    if (effect.kind === 'send') return [{ event: 'send', ...carried(effect.message), to: effect.to }]
    return effect.kind === 'emit' ? [{ event: 'emit', ...carried(effect.signal) }] : []
  })
  const timers = 'left' in input ? (input.left ?? []) : []
  const left = Object.fromEntries(timers.map(({ timer, ms }) => [carried(timer).name, ms]))
  return [{ ...inputLine(input, header), left }, ...outputs].map(line => ({ node, time, ...line }))
}

function inputLine(input: TraceInput, { model, stack, config }: Header): Members {
  switch (input.kind) {
    case 'start':
      return { event: 'start', model, group: stack, config: flat(config), kept: flat(input.kept ?? {}) }
    case 'message':
      return { event: 'receive', from: input.from, ...carried(input.message) }
    case 'signal':
      return { event: 'signal', ...carried(input.signal) }
    case 'timer':
      return { event: 'timer', name: `${input.machine}.${carried(input.timer).name}`, fields: input.timer }
    case 'stop':
      return { event: 'stop' }
    case 'configure':
      throw new Unreadable('a reconfiguration can be checked only against the spec version that recorded it')
  }
}

function carried(json: Json): { readonly name: string; readonly fields: Json } {
  const kind = (json as Members | null)?.kind
  return { name: typeof kind === 'string' ? kind : '', fields: json }
}

function flat(machines: Header['config']): Members {
  return Object.fromEntries(
    Object.entries(machines).flatMap(([machine, fields]) =>
      Object.entries(fields).map(([name, value]) => [`${machine}.${name}`, value]),
    ),
  )
}
