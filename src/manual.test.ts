import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'

const root = path.resolve(import.meta.dirname, '..')

/**
 * The most words that each page may have, with its code blocks. A fix rewrites the rule that it changes, and adds no bullet. Raise a
 * budget only if keeping it would cost a fact or compress a sentence, and say why in the commit.
 */
const budgets: Readonly<Record<string, number>> = {
  'README.md': 1007,
  'src/docs/applications.md': 2234,
  'src/docs/changelog.md': 6686,
  'src/docs/check.md': 5627,
  'src/docs/commands.md': 425,
  'src/docs/concepts.md': 1759,
  'src/docs/conform.md': 4931,
  'src/docs/contributing.md': 1793,
  'src/docs/explain.md': 4253,
  'src/docs/fencing.md': 3557,
  'src/docs/findings.md': 1955,
  'src/docs/guarantees.md': 5109,
  'src/docs/install.md': 3774,
  'src/docs/language.md': 7088,
  'src/docs/measurements.md': 4557,
  'src/docs/models.md': 4747,
  'src/docs/monitoring.md': 3339,
  'src/docs/nodes.md': 3444,
  'src/docs/operate.md': 4985,
  'src/docs/pacemaker.md': 3478,
  'src/docs/projects.md': 3525,
  'src/docs/reference/excuses.md': 1630,
  'src/docs/reference/testing.md': 4631,
  'src/docs/resources.md': 6071,
  'src/docs/run/simulation.md': 1292,
  'src/docs/satellites.md': 2206,
  'src/docs/security.md': 2042,
  'src/docs/sites.md': 7868,
  'src/docs/start.md': 1556,
  'src/docs/tutorial.md': 3328,
  'src/docs/upgrade.md': 2787,
}

const pages = [
  'README.md',
  ...readdirSync(path.join(root, 'src/docs'), { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.md'))
    .map(name => `src/docs/${name.split(path.sep).join('/')}`),
]

test('each page of the manual has a word budget, and each budget has a page', () => {
  expect(Object.keys(budgets).sort()).toEqual(pages.toSorted())
})

test.each(pages)('%s stays within its word budget', page => {
  const words = readFileSync(path.join(root, page), 'utf8').match(/\S+/g) ?? []
  expect(words.length).toBeLessThanOrEqual(budgets[page] ?? 0)
})
