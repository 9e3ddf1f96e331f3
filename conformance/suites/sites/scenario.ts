import type { ExpectedAtSites } from '../../lab/hosts/recheck.ts'
import type { Layout, Sites } from './sites.ts'

/** In every scenario the observer must never see `shop` at both sites. */
export interface Scenario extends Layout {
  /** The scenario begins with all hosts off, rather than with `shop` running at the first site. */
  readonly bare?: boolean
  readonly expected?: ExpectedAtSites
  readonly play: (sites: Sites) => Promise<void>
}
