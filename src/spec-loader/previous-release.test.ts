import { expect, test } from 'vitest'
import { isPreviousProtocol } from '../../gen/cluster/previous-release.ts'
import { oldestProtocol, protocolVersion } from '../../gen/cluster/versions.ts'
import { readSources, type Source, shippedFolder } from './load.ts'

const home = 'cluster/previous-release'
const protocols: readonly Source[] = readSources(shippedFolder()).filter(
  ({ module }) => module.startsWith('cluster/') && module !== home && !/\/(models|mutants|scenarios)\//.test(module),
)

/** The lines that decide by the ring's release themselves, instead of passing it to a function of `home`. */
function ownDecisions({ module, text }: Pick<Source, 'module' | 'text'>): string[] {
  const code = text.replace(/\/\/.*/g, '')
  const imported = new RegExp(`^use ${home}: ((?:\\w+,\\s+)*\\w+)`, 'm').exec(code)?.[1]?.split(/,\s+/) ?? []
  const calls = imported.filter(name => name !== 'isPreviousProtocol').map(name => `\\b${name}\\([^()]*\\)`)
  const passing = [
    `^use ${home}: .*`,
    String.raw`hasPreviousRelease: (bool = false|isMixed|hasPreviousRelease|isPreviousProtocol\(protocol\))`,
    'hasPreviousRelease := isMixed$',
    String.raw`\b(protocol >=|version <) oldestProtocol\b`,
    ...calls,
  ]
  const deciding =
    /hasPreviousRelease|isMixed|isPreviousProtocol|\bprotocol\w* (?:[<>]=?|[=!]=) | (?:[<>]=?|[=!]=) [\w.]*[pP]rotocol/
  return code
    .replace(new RegExp(passing.join('|'), 'gm'), '')
    .split('\n')
    .flatMap((line, i) => (deciding.test(line) ? [`${module}:${i + 1}`] : []))
}

test('there is one threshold, between the protocols of the previous release and of this one', () => {
  expect(protocolVersion).toBe(oldestProtocol + 1)
  expect([oldestProtocol, protocolVersion].map(isPreviousProtocol)).toEqual([true, false])
})

test('only one module decides by the release of the members', () => {
  expect(protocols.length).toBeGreaterThan(100)
  expect(protocols.flatMap(ownDecisions)).toEqual([])
})

test.each([
  'if not hasPreviousRelease { probe() }',
  'let knows = protocol >= 13',
  'when 12 < config.protocol',
  'when isPreviousProtocol(protocol)',
  'let rivals = otherRivals(hasPreviousRelease, cluster)',
])('`%s` counts as such a decision', line => {
  const text = `use ${home}: isPreviousProtocol, presumedRivals\n${line}\npresumedRivals(hasPreviousRelease, cluster)`
  expect(ownDecisions({ module: 'm', text })).toEqual(['m:2'])
})
