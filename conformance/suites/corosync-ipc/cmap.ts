import type { Scenario } from './scenario.ts'

export const cmap: readonly Scenario[] = []
