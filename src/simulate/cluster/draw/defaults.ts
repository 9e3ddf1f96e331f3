import type { Random } from '../../../core/random.ts'
import { printXml, tag } from '../../../formats/cib/print-xml.ts'
import { pairs } from '../cib.ts'
import type { Setup } from '../setup.ts'

/** Options that people set for all resources, and that thus reach fence devices, clones and ticket members too. */
const options: Readonly<Record<string, readonly string[]>> = {
  'allow-migrate': ['true'],
  priority: ['5'],
  critical: ['false'],
  ordered: ['true'],
}

/** Adds some of these to the `rsc_defaults` of some single sites. */
export function withDefaults(r: Random, setup: Setup): Setup {
  const [site] = setup.sites
  if (!site || setup.booth || !r.chance(0.3)) return setup
  const chosen = Object.entries(options).flatMap(([name, values]) => (r.chance(0.5) ? [[name, r.pick(values)]] : []))
  if (chosen.length === 0) return setup
  const added = printXml(tag('rsc_defaults', {}, [pairs('meta_attributes', 'drawn', Object.fromEntries(chosen))]))
  const inner = added.slice(added.indexOf('<meta_attributes'), added.lastIndexOf('</rsc_defaults>'))
  const cib = site.cib.replace('</rsc_defaults>', `${inner}</rsc_defaults>`)
  return {
    ...setup,
    sites: [{ ...site, cib }],
    summary: `${setup.summary}; defaults ${chosen.map(([name]) => name).join(' ')}`,
  }
}
