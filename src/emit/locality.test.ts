import { expect, test } from 'vitest'
import { check } from '../lang/check.ts'
import { generatedFiles } from './files.ts'

const sources: Readonly<Record<string, string>> = {
  limits: `
fn bound(n: int): int = n + 1
/// This declaration moves when the function above grows.
signal Go(n: int)
`,
  door: `
use limits: Go, bound
machine Door {
  state { count: int = 0 }
  on start { count := 1 }
  on Go(n) { count := bound(n) }
}
`,
  hall: `
use limits: Go, bound
machine Hall {
  state { count: int = 0 }
  on Go(n) { count := bound(n) }
}
`,
}

function generated(texts: Readonly<Record<string, string>>): Map<string, string> {
  const { program, diagnostics } = check(
    Object.entries(texts).map(([module, text]) => ({ module, file: `spec/${module}.mu`, text })),
  )
  if (!program) throw new Error(diagnostics.map(one => one.message).join('; '))
  return generatedFiles(program)
}

/** The number of new lines in each generated file that an edit of a module changes. */
function rewritten(module: string, from: string, to: string): Record<string, number> {
  const before = generated(sources)
  const after = generated({ ...sources, [module]: (sources[module] as string).replace(from, to) })
  const changed = [...after].filter(([file, text]) => before.get(file) !== text)
  return Object.fromEntries(
    changed.map(([file, text]) => {
      const old = new Set(before.get(file)?.split('\n'))
      return [file, text.split('\n').filter(line => !old.has(line)).length]
    }),
  )
}

test('a change inside a function rewrites its own line, and the hashes of the machines that use it', () => {
  expect(rewritten('limits', 'n + 1', '\n  n + 2')).toEqual({ 'limits.ts': 1, 'hashes.ts': 2 })
})

test('a change inside a handler rewrites its own file and one hash, and no page', () => {
  const changed = rewritten('door', 'count := 1', '\n    count := 2\n ')
  expect(changed).toEqual({ 'door.ts': expect.any(Number), 'hashes.ts': 1 })
})
