import { childrenOf, type Element } from '../formats/cib/xml.ts'
import { elementsAt } from './elements.ts'

/** Whether a resource is the connection to a remote node, which then has the resource's name. */
export function isRemoteConnection({ class: standard, provider, type }: Element['attributes']): boolean {
  return type === 'remote' && provider === 'pacemaker' && standard === 'ocf'
}

/** The implicit connections to guest nodes, which the meta-attribute `remote-node` defines. */
export function guestConnections(configured: readonly Element[]): readonly Element[] {
  const alone = configured.flatMap(one => (one.name === 'group' ? one.children : one.name === 'primitive' ? [one] : []))
  return alone.flatMap(one => connectionOf(one, configured))
}

/** The remote and guest nodes that these resources connect to. A connection with a `container` leads to a guest. */
export function remoteNodes(
  resources: readonly Element[],
): readonly { readonly name: string; readonly kind: 'remote' | 'container' }[] {
  return resources
    .flatMap(one => (one.name === 'bundle' ? one.children : [one]))
    .filter(({ name, attributes }) => name === 'primitive' && isRemoteConnection(attributes))
    .map(one => ({
      name: one.attributes.id ?? '',
      kind: pairIn(one, 'meta_attributes', 'container') === undefined ? 'remote' : 'container',
    }))
}

/** The last value of this name in the element's sets, ignoring rules and references. */
export function pairIn(element: Element, sets: string, name: string): string | undefined {
  return childrenOf(element, sets)
    .flatMap(set => childrenOf(set, 'nvpair'))
    .findLast(({ attributes }) => attributes.name === name)?.attributes.value
}

function connectionOf(host: Element, configured: readonly Element[]): readonly Element[] {
  const metaValue = (name: string) => pairIn(host, 'meta_attributes', name)
  const name = metaValue('remote-node')
  if (name === undefined || configured.some(one => one.attributes.id === name)) return []
  return [
    connection(name, host, {
      meta: { 'allow-migrate': metaValue('remote-allow-migrate'), 'is-managed': metaValue('is-managed') },
      parameters: { addr: metaValue('remote-addr'), port: metaValue('remote-port') },
      startTimeout: metaValue('remote-connect-timeout') ?? '60s',
    }),
  ]
}

interface Options {
  readonly meta: Readonly<Record<string, string | undefined>>
  readonly parameters: Readonly<Record<string, string | undefined>>
  readonly startTimeout?: string
}

/** Creates the implicit connection resource for a guest that runs in `inside`. */
export function connection(id: string, inside: Element, { meta, parameters, startTimeout }: Options): Element {
  const { element, pairs } = elementsAt(inside)
  const start =
    startTimeout === undefined
      ? []
      : [element('op', { id: `${id}-start`, name: 'start', interval: '0', timeout: startTimeout })]
  return element('primitive', { id, class: 'ocf', provider: 'pacemaker', type: 'remote' }, [
    pairs('meta_attributes', id, { container: inside.attributes.id, ...meta }),
    pairs('instance_attributes', id, parameters),
    element('operations', {}, [
      element('op', { id: `${id}-monitor`, name: 'monitor', interval: '30s', timeout: '30s' }),
      ...start,
    ]),
  ])
}
