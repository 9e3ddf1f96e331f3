import type { AnyMachine } from '../../../../src/core/machine.ts'
import type { TProgram } from '../../../../src/lang/typed.ts'

export interface Specs {
  readonly program: TProgram
  readonly machineOf: (name: string) => AnyMachine
}
