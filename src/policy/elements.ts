import type { Element } from '../formats/cib/xml.ts'

type Values = Readonly<Record<string, string | undefined>>

/** Constructors for implicit elements, which take the source position of the element that implies them. */
export function elementsAt({ line, column }: Element): {
  readonly element: (name: string, attributes: Element['attributes'], children?: Element[]) => Element
  readonly pairs: (name: string, id: string, values: Values) => Element
} {
  const element = (name: string, attributes: Element['attributes'], children: Element[] = []): Element => ({
    name,
    attributes,
    line,
    column,
    children,
  })
  const pairs = (name: string, id: string, values: Values) =>
    element(
      name,
      { id: `${id}-${name}` },
      Object.entries(values).flatMap(([key, value]) =>
        value === undefined ? [] : [element('nvpair', { id: `${id}-${name}-${key}`, name: key, value })],
      ),
    )
  return { element, pairs }
}
