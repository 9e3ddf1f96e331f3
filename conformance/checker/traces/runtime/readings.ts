/* `asRead`: derives a signal from the reading of its event. It shares no code with the runtime, whose results are to be checked. */
import type { EventDated } from '../../../../gen/cluster/fence-history.ts'
import type { TopologyResult } from '../../../../gen/cluster/fencer.ts'
import type { RecordsFound } from '../../../../gen/cluster/inheritance.ts'
import type { AgentExited, Clock, ClockRead } from '../../../../gen/cluster/messages.ts'
import { tags } from '../../../../gen/tags.ts'
import type { HandlerEnded } from '../../../../gen/ticket/candidacy.ts'
import type { ClusterSurveyed } from '../../../../gen/ticket/site-status.ts'
import type { Named } from '../../../../src/core/machine.ts'
import type { Header } from '../../../../src/trace/format.ts'
import type { Reading } from '../../../../src/trace/readings.ts'
import type { RuleChecker } from './rules.ts'

/** The name of a part of a signal, its value, and the value that follows from the reading. */
type Comparison = readonly [what: string, told: unknown, read: unknown]

export function readingRules(header: Header): RuleChecker {
  let reading: Reading | undefined
  return {
    saw: one => {
      if (one.kind === 'reading') reading = one
      return undefined
    },
    took: ({ outside: { input } }) => {
      const all = reading && input.kind === 'signal' ? compare(input.signal, reading, header) : []
      reading = undefined
      const [what, told, read] = all.find(([, a, b]) => a !== b) ?? []
      return what
        ? { rule: 'asRead', why: `the machines were told ${told} for ${what}, but the reading gives ${read}` }
        : undefined
    },
  }
}

function compare(signal: Named, reading: Reading, header: Header): Comparison[] {
  if (reading.of === 'time') return times(signal, reading)
  if (reading.of === 'records' && signal.kind === 'RecordsFound')
    return records(signal as RecordsFound, reading, header)
  if (reading.of === 'fencing' && signal.kind === tags.TopologyResult)
    return topology(signal as TopologyResult, reading)
  // A handler also fails if a further program cannot be started.
  if (reading.of === 'handler' && signal.kind === 'HandlerEnded' && reading.exits.some(code => code !== 0))
    return [['whether the handler has passed', (signal as HandlerEnded).passed, false]]
  if (reading.of === 'grants' && signal.kind === 'ClusterSurveyed') {
    const { ticket, granted } = reading
    return [
      [`whether ${ticket} is granted`, Boolean((signal as ClusterSurveyed).survey?.grant), granted.includes(ticket)],
    ]
  }
  return []
}

function times(signal: Named, { wall, zone }: Reading<'time'>): Comparison[] {
  const second = (wall - (wall % 1000)) / 1000
  switch (signal.kind) {
    case 'Clock':
      return [['the time', (signal as Clock).now, second]]
    case 'ClockRead': {
      const { utc, offset } = (signal as ClockRead).reading
      return [
        ['the time', utc, second],
        ['the offset of the time zone', offset, 0 - zone],
      ]
    }
    case 'EventDated':
      return [['the time of a fencing', Math.floor((signal as EventDated).event.at), wall]]
    case tags.AgentExited:
      return [['the time of a result', (signal as AgentExited).ending.at, second]]
    default:
      return []
  }
}

function records(found: RecordsFound, reading: Reading<'records'>, { incarnation }: Header): Comparison[] {
  const bootOf = (id: string): string => {
    if (id === '' || reading.boot === '') return 'UnknownBoot'
    return id === reading.boot ? 'ThisBoot' : 'EarlierBoot'
  }
  const told = new Map(
    found.active.items.map(({ probe: { name, number }, boot }) => [number === null ? name : `${name}:${number}`, boot]),
  )
  // A record that cannot be removed counts as missing.
  const finished = found.finishedStart === 0 ? 0 : Number(reading.finished)
  return [
    ['the boot of the last start', found.lastStart, bootOf(reading.lastBoot)],
    ['the boot of the remembered instances', found.rememberedIn, bootOf(reading.rememberedIn)],
    ['the number of starts', found.starts, incarnation],
    ['the last start that has finished', found.finishedStart, finished],
    ['the number of active resources', told.size, Object.keys(reading.active).length],
    ...Object.entries(reading.active).map(
      ([name, id]): Comparison => [`the boot in which ${name} was active`, told.get(name), bootOf(id)],
    ),
  ]
}

/** A level that selects by a pattern or an attribute may or may not apply, and one that names a node applies to that node alone. */
function topology({ topology: { levels, devices } }: TopologyResult, reading: Reading<'fencing'>): Comparison[] {
  const target = reading.target.toLowerCase()
  const wordsOf = (text = ''): string[] => text.match(/[^\s,]+/g) ?? []
  const plain = reading.levels.filter(one => /^\d$/.test(one.index ?? ''))
  const textOf = (one: (typeof plain)[number]): string => `${one.index}: ${wordsOf(one.devices)}`
  const named = plain.filter(one => one.target?.toLowerCase() === target).map(textOf)
  const possible = plain.filter(one => 'target-pattern' in one || 'target-attribute' in one).map(textOf)
  const told = levels.items.map(one => `${one.index}: ${one.devices.items}`)
  const checked =
    plain.length === reading.levels.length ? [...named, ...told.filter(one => !possible.includes(one))] : named
  return [
    ...checked.map(
      (one): Comparison => [`whether the level ${one} fences ${target}`, told.includes(one), named.includes(one)],
    ),
    ...reading.devices.map(({ id, list, map = '' }): Comparison => {
      const device = devices.items.find(one => one.name === id)
      if (!device || list === undefined) return [`whether there is a device ${id}`, device !== undefined, true]
      const hosts = [...(list.match(/[^\s,;]+/g) ?? []), ...(map.match(/[^\s;:=]+/g) ?? [])].map(one =>
        one.toLowerCase(),
      )
      return [`whether ${id} lists ${target}`, device.listed, hosts.length === 0 ? null : hosts.includes(target)]
    }),
  ]
}
