// Written by `npm run gen` from spec/cluster/models/pairwise/generated/part1.mu. Do not edit.

import { maker } from '../../../../../src/core/value.ts'
import type { Features } from '../../../../cluster/models/pairwise/features.ts'

/**
 * Some of the models that contain every pair of features. They are generated: `npx vitest run pairwise --update`.
 */

const Features$ = maker<Features>(
  'promotion',
  'migration',
  'notification',
  'group',
  'ticket',
  'unfencing',
  'quorumPolicy',
  'onFail',
  'failureTimeout',
  'change',
  'failing',
  'everywhere',
  'slowNode',
)

export const features1: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: true,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'demote',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'none',
  everywhere: false,
  slowNode: 1,
})

export const features2: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: true,
  group: false,
  ticket: 'stop',
  unfencing: true,
  quorumPolicy: 'stop',
  onFail: 'fence',
  failureTimeout: true,
  change: 'restart',
  failing: 'demote',
  everywhere: true,
  slowNode: 2,
})

export const features3: Features = Features$({
  promotion: 'location',
  migration: false,
  notification: false,
  group: false,
  ticket: 'freeze',
  unfencing: false,
  quorumPolicy: 'suicide',
  onFail: 'demote',
  failureTimeout: true,
  change: 'reload',
  failing: 'promote',
  everywhere: false,
  slowNode: 2,
})

export const features4: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: true,
  group: true,
  ticket: 'none',
  unfencing: true,
  quorumPolicy: 'ignore',
  onFail: 'standby',
  failureTimeout: true,
  change: 'reload',
  failing: 'monitor',
  everywhere: true,
  slowNode: 1,
})

export const features5: Features = Features$({
  promotion: 'location',
  migration: false,
  notification: true,
  group: false,
  ticket: 'fence',
  unfencing: true,
  quorumPolicy: 'freeze',
  onFail: 'block',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: true,
  slowNode: 2,
})

export const features6: Features = Features$({
  promotion: 'score',
  migration: true,
  notification: false,
  group: true,
  ticket: 'opposite',
  unfencing: false,
  quorumPolicy: 'ignore',
  onFail: 'ignore',
  failureTimeout: false,
  change: 'restart',
  failing: 'start',
  everywhere: false,
  slowNode: 1,
})

export const features7: Features = Features$({
  promotion: 'location',
  migration: false,
  notification: true,
  group: false,
  ticket: 'demote',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'stop',
  failureTimeout: false,
  change: 'restart',
  failing: 'monitor',
  everywhere: false,
  slowNode: 1,
})

export const features8: Features = Features$({
  promotion: 'location',
  migration: true,
  notification: false,
  group: true,
  ticket: 'stop',
  unfencing: false,
  quorumPolicy: 'freeze',
  onFail: 'fence',
  failureTimeout: false,
  change: 'reload',
  failing: 'stop',
  everywhere: true,
  slowNode: 1,
})

export const features9: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: true,
  quorumPolicy: 'stop',
  onFail: 'standby',
  failureTimeout: false,
  change: 'none',
  failing: 'migrate_from',
  everywhere: false,
  slowNode: 2,
})

export const features10: Features = Features$({
  promotion: 'location',
  migration: false,
  notification: true,
  group: false,
  ticket: 'demote',
  unfencing: true,
  quorumPolicy: 'demote',
  onFail: 'ignore',
  failureTimeout: true,
  change: 'none',
  failing: 'start',
  everywhere: true,
  slowNode: 2,
})

export const features11: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: true,
  group: true,
  ticket: 'fence',
  unfencing: false,
  quorumPolicy: 'suicide',
  onFail: 'default',
  failureTimeout: true,
  change: 'restart',
  failing: 'notify',
  everywhere: true,
  slowNode: 1,
})

export const features12: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: true,
  group: true,
  ticket: 'opposite',
  unfencing: false,
  quorumPolicy: 'ignore',
  onFail: 'block',
  failureTimeout: true,
  change: 'none',
  failing: 'stop',
  everywhere: false,
  slowNode: 2,
})

export const features13: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: true,
  group: true,
  ticket: 'freeze',
  unfencing: true,
  quorumPolicy: 'demote',
  onFail: 'stop',
  failureTimeout: false,
  change: 'restart',
  failing: 'promote',
  everywhere: true,
  slowNode: 1,
})

export const features14: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: true,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'freeze',
  onFail: 'stop',
  failureTimeout: true,
  change: 'reload',
  failing: 'migrate_to',
  everywhere: true,
  slowNode: 1,
})

export const features15: Features = Features$({
  promotion: 'score',
  migration: true,
  notification: false,
  group: true,
  ticket: 'demote',
  unfencing: false,
  quorumPolicy: 'suicide',
  onFail: 'block',
  failureTimeout: false,
  change: 'reload',
  failing: 'demote',
  everywhere: true,
  slowNode: 1,
})

export const features16: Features = Features$({
  promotion: 'score',
  migration: true,
  notification: true,
  group: false,
  ticket: 'opposite',
  unfencing: true,
  quorumPolicy: 'freeze',
  onFail: 'default',
  failureTimeout: false,
  change: 'reload',
  failing: 'notify',
  everywhere: true,
  slowNode: 2,
})

export const features17: Features = Features$({
  promotion: 'score',
  migration: true,
  notification: false,
  group: true,
  ticket: 'fence',
  unfencing: true,
  quorumPolicy: 'suicide',
  onFail: 'demote',
  failureTimeout: false,
  change: 'none',
  failing: 'monitor',
  everywhere: true,
  slowNode: 1,
})

export const features18: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: true,
  ticket: 'fence',
  unfencing: false,
  quorumPolicy: 'demote',
  onFail: 'fence',
  failureTimeout: true,
  change: 'reload',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features19: Features = Features$({
  promotion: 'location',
  migration: true,
  notification: true,
  group: false,
  ticket: 'fence',
  unfencing: true,
  quorumPolicy: 'ignore',
  onFail: 'default',
  failureTimeout: true,
  change: 'restart',
  failing: 'none',
  everywhere: false,
  slowNode: 2,
})

export const features20: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'freeze',
  unfencing: false,
  quorumPolicy: 'freeze',
  onFail: 'standby',
  failureTimeout: true,
  change: 'restart',
  failing: 'start',
  everywhere: false,
  slowNode: 1,
})

export const features21: Features = Features$({
  promotion: 'location',
  migration: false,
  notification: false,
  group: false,
  ticket: 'stop',
  unfencing: false,
  quorumPolicy: 'demote',
  onFail: 'standby',
  failureTimeout: true,
  change: 'none',
  failing: 'demote',
  everywhere: false,
  slowNode: 1,
})

export const features22: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: true,
  group: false,
  ticket: 'none',
  unfencing: true,
  quorumPolicy: 'suicide',
  onFail: 'fence',
  failureTimeout: false,
  change: 'none',
  failing: 'stop',
  everywhere: false,
  slowNode: 1,
})

export const features23: Features = Features$({
  promotion: 'score',
  migration: true,
  notification: true,
  group: true,
  ticket: 'freeze',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'reload',
  failing: 'none',
  everywhere: false,
  slowNode: 1,
})

export const features24: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: true,
  group: true,
  ticket: 'none',
  unfencing: true,
  quorumPolicy: 'demote',
  onFail: 'block',
  failureTimeout: false,
  change: 'reload',
  failing: 'migrate_from',
  everywhere: true,
  slowNode: 2,
})

export const features25: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'stop',
  unfencing: false,
  quorumPolicy: 'freeze',
  onFail: 'ignore',
  failureTimeout: false,
  change: 'reload',
  failing: 'monitor',
  everywhere: true,
  slowNode: 2,
})

export const features26: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: true,
  quorumPolicy: 'suicide',
  onFail: 'standby',
  failureTimeout: true,
  change: 'restart',
  failing: 'probe',
  everywhere: true,
  slowNode: 1,
})

export const features27: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: true,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: true,
  change: 'none',
  failing: 'migrate_to',
  everywhere: false,
  slowNode: 2,
})

export const features28: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: false,
  ticket: 'demote',
  unfencing: false,
  quorumPolicy: 'ignore',
  onFail: 'stop',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: true,
  slowNode: 2,
})

export const features29: Features = Features$({
  promotion: 'location',
  migration: true,
  notification: true,
  group: true,
  ticket: 'opposite',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'demote',
  failureTimeout: false,
  change: 'none',
  failing: 'promote',
  everywhere: true,
  slowNode: 1,
})

export const features30: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: true,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'suicide',
  onFail: 'ignore',
  failureTimeout: true,
  change: 'reload',
  failing: 'start',
  everywhere: false,
  slowNode: 1,
})
