import type { Element } from '../../formats/cib/xml.ts'
import { type Request, type Simulation, simulate } from '../crm-simulate/simulate.ts'
import { decided, type Parts } from './small-cib.ts'

export const now = 1_700_000_000

export const pairs = (sets: string, values: Readonly<Record<string, string>>) =>
  `<${sets} id="${sets}">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${name}" name="${name}" value="${value}"/>`)
    .join('')}</${sets}>`

export const monitored = '<operations><op id="m" name="monitor" interval="10s" timeout="1min"/></operations>'

export const cold = (parts: Parts): Element => decided(parts).input.document.root

export const played = (root: Element, request: Request = {}) =>
  simulate(root, now, { simulate: true, ...request }) as Required<Simulation>

/** The CIB once all has been started. */
export const running = (parts: Parts): Element => played(cold(parts)).outcome.root
