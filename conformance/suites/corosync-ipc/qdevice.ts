import type { Scenario } from './scenario.ts'

export const qdevice: readonly Scenario[] = []
