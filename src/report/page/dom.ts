export function by<E extends Element = HTMLElement>(id: string): E {
  return document.getElementById(id) as unknown as E
}

/** Every string becomes a text node, so no name or message is ever parsed as markup. */
export function make(tag: string, className: string, ...content: readonly (Node | string)[]): HTMLElement {
  const element = document.createElement(tag)
  if (className) element.className = className
  element.append(...content)
  return element
}

/** Positions an element in pixels. */
export function placed(
  element: HTMLElement,
  box: Partial<Record<'left' | 'top' | 'width' | 'height', number>>,
): HTMLElement {
  for (const [side, pixels] of Object.entries(box)) element.style.setProperty(side, `${pixels}px`)
  return element
}

const colours = 6

/** Gives an element the colour of a node. */
export function coloured(element: HTMLElement, colour: number | undefined): HTMLElement {
  if (colour !== undefined && colour >= 0) element.style.setProperty('--own', `var(--node-${colour % colours})`)
  return element
}

const ruler = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D
ruler.font = '600 12px system-ui, sans-serif'

export function widthOf(text: string): number {
  return ruler.measureText(text).width
}

/** `21:07:13.407` */
export function timeText(at: number): string {
  return new Date(at).toJSON()?.slice(11, 23) ?? String(at)
}
