import type { Scenario } from './scenario.ts'

export const replacements: readonly Scenario[] = []
