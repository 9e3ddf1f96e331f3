import { expect, test } from 'vitest'
import { check } from './check.ts'

const errorsOf = text =>
  check([{ module: 'x', file: 'x.mu', text }]).diagnostics.filter(one => one.severity === 'error')

test.each([
  ['a file', `// ${'x'.repeat(2_000_000)}`, '2,000,000 characters'],
  ['a declaration', `const all: list<int> = [${'1, '.repeat(30_000)}1]`, '50,000 tokens'],
])('%s past its limit is refused', (_, text, limit) =>
  expect(errorsOf(text).map(one => [one.code, one.message])).toEqual([['MU009', expect.stringContaining(limit)]]),
)

test('a long list below the limit is read', () =>
  expect(errorsOf(`const all: list<int> = [${'1, '.repeat(20_000)}1]`)).toEqual([]))

test('checking ends at the hundredth error, and says so', () => {
  const errors = errorsOf(Array.from({ length: 500 }, (_, i) => `const c${i}: int = missing${i}`).join('\n'))
  expect(errors).toHaveLength(100)
  expect(errors.at(-1)?.hint).toContain('was not checked')
})
