import type { Scenario } from './scenario.ts'

export const cfg: readonly Scenario[] = []
