import type { Layout, Sites } from './sites.ts'

/** In every scenario the observer must never see `shop` at both sites. */
export interface Scenario extends Layout {
  /** It begins with hosts that are off, and not with `shop` at the first site. */
  readonly bare?: boolean
  readonly play: (sites: Sites) => Promise<void>
}
