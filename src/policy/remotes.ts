import { childrenOf, type Element } from '../formats/cib/xml.ts'
import { elementsAt } from './elements.ts'

/** Whether a resource connects to a remote node; the node has its name. */
export function connects({ class: standard, provider, type }: Element['attributes']): boolean {
  return type === 'remote' && provider === 'pacemaker' && standard === 'ocf'
}

/** Connections to guest nodes, which are only hinted at by `remote-node`. */
export function guestConnections(configured: readonly Element[]): readonly Element[] {
  const alone = configured.flatMap(one => (one.name === 'group' ? one.children : one.name === 'primitive' ? [one] : []))
  return alone.flatMap(one => connectionOf(one, configured))
}

/** The nodes that connections lead to; those to what runs inside a resource are guests. */
export function remoteNodes(
  resources: readonly Element[],
): readonly { readonly name: string; readonly kind: 'remote' | 'container' }[] {
  return resources
    .flatMap(one => (one.name === 'bundle' ? one.children : [one]))
    .filter(({ name, attributes }) => name === 'primitive' && connects(attributes))
    .map(one => ({
      name: one.attributes.id ?? '',
      kind: pairIn(one, 'meta_attributes', 'container') === undefined ? 'remote' : 'container',
    }))
}

/** As it is written; the last one counts. */
export function pairIn(element: Element, sets: string, name: string): string | undefined {
  return childrenOf(element, sets)
    .flatMap(set => childrenOf(set, 'nvpair'))
    .findLast(({ attributes }) => attributes.name === name)?.attributes.value
}

function connectionOf(host: Element, configured: readonly Element[]): readonly Element[] {
  const said = (name: string) => pairIn(host, 'meta_attributes', name)
  const name = said('remote-node')
  if (name === undefined || configured.some(one => one.attributes.id === name)) return []
  return [
    connection(name, host, {
      meta: { 'allow-migrate': said('remote-allow-migrate'), 'is-managed': said('is-managed') },
      parameters: { addr: said('remote-addr'), port: said('remote-port') },
      patience: said('remote-connect-timeout') ?? '60s',
    }),
  ]
}

interface Options {
  readonly meta: Readonly<Record<string, string | undefined>>
  readonly parameters: Readonly<Record<string, string | undefined>>
  readonly patience?: string
}

/** A primitive that connects to what runs inside another one. */
export function connection(id: string, inside: Element, { meta, parameters, patience }: Options): Element {
  const { element, pairs } = elementsAt(inside)
  const start =
    patience === undefined
      ? []
      : [element('op', { id: `${id}-start`, name: 'start', interval: '0', timeout: patience })]
  return element('primitive', { id, class: 'ocf', provider: 'pacemaker', type: 'remote' }, [
    pairs('meta_attributes', id, { container: inside.attributes.id, ...meta }),
    pairs('instance_attributes', id, parameters),
    element('operations', {}, [
      element('op', { id: `${id}-monitor`, name: 'monitor', interval: '30s', timeout: '30s' }),
      ...start,
    ]),
  ])
}
