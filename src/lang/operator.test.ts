import { expect, test } from 'vitest'
import { check } from './check.ts'

const model = (at: string) => `signal Press
signal Other

machine Deaf {
  state {
    n: int = 0
  }
  on Other { n := n + 1 }
}

machine Lamp {
  state {
    n: int = 0
  }
  on Press { n := n + 1 }
}

stack Lamps = Lamp
stack Stones = Deaf

model M {
  nodes lamps: 1 of Lamps
  nodes stones: 1 of Stones
  world {
    operator Press ${at}
  }
}
`
const errors = (text: string) =>
  check([{ module: 'x', file: 'x.mu', text }])
    .diagnostics.filter(one => one.severity === 'error')
    .map(one => one.message)

test('an operator signal that its nodes do not handle is rejected', () => {
  expect(errors(model('at any node'))).toEqual(['no machine of stones handles `Press`'])
  expect(errors(model('at stones'))).toEqual(['no machine of stones handles `Press`'])
  expect(errors(model('at lamps'))).toEqual([])
})

test('`gone after` a signal that no node emits is rejected', () => {
  const gone = (signal: string) => errors(model(`at lamps\n    gone after ${signal}`))
  expect(gone('Other')).toEqual(['no machine of these nodes emits `Other`'])
  expect(gone('Nothing')).toContain('`Nothing` is not a signal without fields')
  const says = model('at lamps\n    gone after Other').replace('on Press { n := n + 1 }', 'on Press { emit Other }')
  expect(errors(says)).toEqual([])
})

test('a field qualified by its machine shadows the built-in field of a node', () => {
  const named = (field: string, property: string) =>
    model('at lamps')
      .replaceAll('n: int', `${field}: int`)
      .replaceAll('n := n + 1', `${field} := ${field} + 1`)
      .replace(/\}\n$/, `  always up: forall l in lamps: ${property}\n}\n`)
  expect(errors(named('up', 'l.up'))).toEqual(['`up` is built in, and is also declared in Lamp'])
  expect(errors(named('up', 'l.Lamp.up >= 0'))).toEqual([])
  expect(errors(named('lit', 'l.Lamp.up'))).toEqual([])
})
