import type { Random } from '../../../core/random.ts'
import { type Tag, tag } from '../../../formats/cib/print-xml.ts'
import { pairs } from '../cib.ts'
import { bothSupplies, type PowerSwitch, type SiteSetup } from '../setup.ts'

interface DrawnFencing {
  readonly devices: readonly Tag[]
  readonly levels: readonly Tag[]
  readonly constraints: readonly Tag[]
  readonly switches: SiteSetup['switches']
  readonly summary: string
}

export const sbdFencing: DrawnFencing = {
  devices: [tag('primitive', { id: 'sbd', class: 'stonith', type: 'fence_sbd' })],
  levels: [],
  constraints: [],
  switches: new Map(),
  summary: 'sbd',
}

/** Draws fence devices that can fence every node if the fencer selects them correctly, and some that it must not use. */
export function drawFencing(r: Random, names: readonly string[], ring: readonly string[]): DrawnFencing {
  const switches = new Map<string, PowerSwitch>()
  const devices: Tag[] = []
  const levels: Tag[] = []
  const plugged = (some: readonly string[]): Map<string, string> => new Map(some.map(name => [name, name]))
  const listed = { pcmk_host_list: names.join(' ') }

  function add(id: string, parameters: Tag['attributes'], wiring: Partial<PowerSwitch> = {}, meta: Tag[] = []): void {
    const wired = { plugs: plugged(names), supplies: bothSupplies, lists: true, ...wiring }
    switches.set(id, wired)
    const type = wired.lists ? 'fence_simulated' : 'fence_simulated_status'
    const attributes = pairs('instance_attributes', id, { ip: id, ...parameters })
    devices.push(tag('primitive', { id, class: 'stonith', type }, [attributes, ...meta]))
  }
  function level(index: number, devices: string): void {
    for (const target of names) levels.push(tag('fencing-level', { id: `${target}-${index}`, target, index, devices }))
  }

  if (r.chance(0.15))
    add('disabled', listed, { supplies: [] }, [pairs('meta_attributes', 'disabled', { 'target-role': 'Stopped' })])
  if (r.chance(0.2)) {
    // This device has no host list and always switches the same node. Only its `port` parameter or its `list` action reveals that.
    const port = r.pick(names)
    add('fixed-port', port === names[0] ? { port } : {}, { plugs: plugged([port]) })
  }
  r.pick<() => void>([
    () => add('host-list', { pcmk_host_list: names.map(name => r.pick([name, name.toUpperCase()])).join(',') }),
    () => add('list-action', { pcmk_delay_max: r.pick(['0', '2s']) }, { listFails: r.fork(21).chance(0.3) }),
    () => add('unfencing', listed, {}, [pairs('meta_attributes', 'unfencing', { provides: 'unfencing' })]),
    () => add('status-action', {}, { lists: false }),
    () => add('no-host-check', { pcmk_host_check: 'none', pcmk_host_list: 'other' }),
    () => {
      const plugs = new Map(names.map((name, i) => [String(i + 1), name]))
      add('host-map', { pcmk_host_map: [...plugs].map(([plug, name]) => `${name}:${plug}`).join(';') }, { plugs })
    },
    () => {
      for (const name of names) add(`ipmi-${name}`, { pcmk_host_list: name, port: name }, { plugs: plugged([name]) })
    },
    () => {
      add('level-1-broken', { ...listed, pcmk_reboot_retries: 1, pcmk_off_retries: 1 }, { plugs: new Map() })
      add('level-2', listed)
      level(1, 'level-1-broken')
      level(2, 'level-2')
    },
    () => {
      for (const supply of bothSupplies) add(`pdu-${supply}`, listed, { supplies: [supply] })
      level(1, 'pdu-left,pdu-right')
    },
  ])()
  const constraints: Tag[] = []
  if (ring.length > 2 && !switches.has('unfencing') && r.chance(levels.length > 0 ? 0.7 : 0.3))
    for (const [rsc, wired] of switches) {
      const node = r.pick(ring)
      switches.set(rsc, { ...wired, notFrom: node })
      if (r.chance(0.5)) constraints.push(tag('rsc_location', { id: `${rsc}-ban`, rsc, node, score: '-INFINITY' }))
    }
  return { devices, levels, constraints, switches, summary: summaryOf(switches) }
}

/** Draws a level of two storage switches. Each shows in some way that a reboot must leave it off. */
export function drawFabric(r: Random, ring: readonly string[]): DrawnFencing {
  const unfences = r.chance(0.6)
  const switches = new Map<string, PowerSwitch>()
  const constraints: Tag[] = []

  function device(id: string, kind: string, parameters: Tag['attributes'], meta: Tag['attributes']): Tag {
    const attributes = pairs('instance_attributes', id, {
      ip: id,
      ...(r.chance(0.7) && { pcmk_host_list: ring.join(' ') }),
      ...parameters,
    })
    return tag('primitive', { id, class: 'stonith', type: `fence_simulated_${kind}` }, [
      attributes,
      pairs('meta_attributes', id, meta),
    ])
  }
  const devices = bothSupplies.map(path => {
    const kind = r.pick(['automatic', 'target', ...(unfences ? ['port'] : ['off', 'remapped'])])
    const id = `san-${path}-${kind}`
    const notFrom = ring.length > 2 && kind !== 'target' && r.chance(0.3) ? r.pick(ring) : undefined
    switches.set(id, {
      plugs: new Map(ring.map(name => [name, name])),
      supplies: [],
      lists: true,
      path,
      ...(notFrom && { notFrom }),
    })
    if (notFrom) constraints.push(tag('rsc_location', { id: `${id}-ban`, rsc: id, node: notFrom, score: '-INFINITY' }))
    const provides = unfences && (path === 'left' || kind !== 'automatic')
    return device(
      id,
      kind,
      kind === 'remapped' ? { [r.pick(['action', 'pcmk_reboot_action'])]: 'off' } : {},
      provides ? { provides: 'unfencing' } : {},
    )
  })
  if (unfences && r.chance(0.3))
    devices.push(device('retired', 'automatic', {}, { provides: 'unfencing', 'target-role': 'Stopped' }))
  const levels = [
    tag('fencing-level', { id: 'fabric', 'target-pattern': '.*', index: 1, devices: [...switches.keys()].join() }),
  ]
  return {
    devices,
    levels,
    constraints,
    switches,
    summary: `${summaryOf(switches)}${unfences ? ' with unfencing' : ''}`,
  }
}

function summaryOf(switches: SiteSetup['switches']): string {
  return [...switches].map(([id, { notFrom }]) => (notFrom ? `${id} (not from ${notFrom})` : id)).join(', ')
}
