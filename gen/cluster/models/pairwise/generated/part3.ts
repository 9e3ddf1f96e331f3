// Written by `npm run gen` from spec/cluster/models/pairwise/generated/part3.mu. Do not edit.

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

export const features61: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: true,
  ticket: 'demote',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'none',
  everywhere: false,
  slowNode: 1,
})

export const features62: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'block',
  failureTimeout: false,
  change: 'none',
  failing: 'monitor',
  everywhere: false,
  slowNode: 1,
})

export const features63: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: true,
  change: 'none',
  failing: 'start',
  everywhere: false,
  slowNode: 1,
})

export const features64: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: true,
  group: false,
  ticket: 'demote',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: true,
  change: 'none',
  failing: 'notify',
  everywhere: false,
  slowNode: 1,
})

export const features65: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: true,
  group: false,
  ticket: 'demote',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'block',
  failureTimeout: false,
  change: 'none',
  failing: 'start',
  everywhere: false,
  slowNode: 2,
})

export const features66: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: true,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'suicide',
  onFail: 'stop',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features67: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: true,
  ticket: 'demote',
  unfencing: false,
  quorumPolicy: 'suicide',
  onFail: 'standby',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features68: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: true,
  group: true,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'ignore',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'notify',
  everywhere: false,
  slowNode: 1,
})

export const features69: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'freeze',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'restart',
  failing: 'demote',
  everywhere: false,
  slowNode: 2,
})

export const features70: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'fence',
  unfencing: false,
  quorumPolicy: 'freeze',
  onFail: 'fence',
  failureTimeout: false,
  change: 'none',
  failing: 'promote',
  everywhere: false,
  slowNode: 1,
})

export const features71: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'demote',
  onFail: 'stop',
  failureTimeout: false,
  change: 'reload',
  failing: 'migrate_to',
  everywhere: false,
  slowNode: 1,
})

export const features72: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: true,
  group: true,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'freeze',
  onFail: 'standby',
  failureTimeout: false,
  change: 'none',
  failing: 'migrate_to',
  everywhere: false,
  slowNode: 1,
})

export const features73: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: true,
  group: false,
  ticket: 'none',
  unfencing: true,
  quorumPolicy: 'demote',
  onFail: 'fence',
  failureTimeout: false,
  change: 'none',
  failing: 'migrate_from',
  everywhere: false,
  slowNode: 1,
})

export const features74: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: true,
  quorumPolicy: 'freeze',
  onFail: 'standby',
  failureTimeout: true,
  change: 'none',
  failing: 'migrate_from',
  everywhere: true,
  slowNode: 1,
})

export const features75: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: true,
  group: true,
  ticket: 'none',
  unfencing: true,
  quorumPolicy: 'suicide',
  onFail: 'default',
  failureTimeout: true,
  change: 'reload',
  failing: 'none',
  everywhere: false,
  slowNode: 1,
})

export const features76: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features77: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'stop',
  unfencing: false,
  quorumPolicy: 'freeze',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features78: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'demote',
  unfencing: false,
  quorumPolicy: 'demote',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features79: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'fence',
  unfencing: false,
  quorumPolicy: 'ignore',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features80: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'freeze',
  unfencing: false,
  quorumPolicy: 'suicide',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features81: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'opposite',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features82: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'none',
  everywhere: false,
  slowNode: 1,
})

export const features83: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features84: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'start',
  everywhere: false,
  slowNode: 1,
})

export const features85: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'monitor',
  everywhere: false,
  slowNode: 1,
})

export const features86: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'promote',
  everywhere: false,
  slowNode: 1,
})

export const features87: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'demote',
  everywhere: false,
  slowNode: 1,
})

export const features88: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'stop',
  everywhere: false,
  slowNode: 1,
})
