import type { Scenario } from './scenario.ts'

export const cpg: readonly Scenario[] = []
