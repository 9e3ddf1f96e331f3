import { describe, expect, test } from 'vitest'
import { check } from '../../lang/check.ts'
import { interpretMachine } from '../../lang/interpret/machine.ts'
import { machinesOf, modelsOf } from '../../spec-loader/load.ts'
import { tlaOf } from './of-model.ts'

function exported(strength: string, kicked: string, world = 'operator Kick at 1') {
  const text = `
    signal Kick
    machine Dog {
      state { barked: bool = false }
      timer bark = 1s
      on start { arm bark }
      on Kick { ${kicked} }
      on bark { barked := true  arm bark }
    }
    stack Dogs = Dog
    model Kicked { nodes 1 of Dogs  world { ${world} }  fair ${strength} timers  eventually barks: 1.barked }`
  const { program } = check([{ module: 'test', file: 'test.mu', text }])
  return tlaOf(modelsOf(program).get('Kicked'), program, name =>
    interpretMachine(machinesOf(program).get(name), program),
  )
}

describe.each(['weak', 'strong'])('liveness under %s fairness', strength => {
  test.each(['operator Kick at 1', 'reboots'])('is left out if %s can restart a timer for ever', world => {
    const { live, leftOut, text } = exported(strength, 'arm bark', world)
    expect(live.size).toBe(0)
    expect(leftOut).toEqual([expect.stringContaining('barks: node 1 can restart its timer bark for ever')])
    expect(text).not.toMatch(/[WS]F_vars/)
  })

  test('is exported if the restarts end, or only the timer itself restarts it', () => {
    expect(exported(strength, 'arm bark', 'operator Kick at 1 <= 2').live.size).toBe(1)
    expect(exported(strength, 'barked := not barked').live.size).toBe(1)
  })

  test('with a timer that is cancelled in between is exported only if fairness is weak', () => {
    const { live } = exported(strength, 'if armed(bark) { cancel bark } else { arm bark }')
    expect(live.has('barks')).toBe(strength === 'weak')
  })
})
