import type { Scenario } from './scenario.ts'

export const quorum: readonly Scenario[] = []
