import type { CheckLimits } from '../../explore-runner/explore-models.ts'
import type { Case } from '../../report/junit.ts'

export interface CheckOptions extends Omit<CheckLimits, 'resumed' | 'admit'> {
  readonly resume?: string
  readonly json?: boolean
  readonly faults?: number
  readonly abandoned?: number
  readonly promises?: 'manual' | 'corosync31'
  readonly commands?: number
  readonly searchOnly?: boolean
  readonly fix?: boolean
  readonly exact?: boolean
  readonly live?: boolean
  readonly state?: string
  readonly matrix?: boolean
  readonly nodes?: string
  readonly candidates?: boolean
  readonly spec?: string
  readonly path?: string
  readonly mustHold?: boolean
  readonly expect?: boolean
  /** Selects the models that are too large for the default run. */
  readonly nightly?: boolean
  readonly report?: readonly string[]
  /** The results of the other files of a support archive, which belong in the reports. */
  readonly cases?: readonly Case[]
  /** Prints the coverage. Given a folder, it also writes the annotated specs there. */
  readonly coverage?: string | true
  readonly strict?: boolean
}
