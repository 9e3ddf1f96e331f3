// Written by `npm run gen` from spec/cluster/models/pairwise/generated/part2.mu. Do not edit.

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

export const features31: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: true,
  group: false,
  ticket: 'fence',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'block',
  failureTimeout: true,
  change: 'restart',
  failing: 'stop',
  everywhere: false,
  slowNode: 2,
})

export const features32: Features = Features$({
  promotion: 'location',
  migration: true,
  notification: true,
  group: true,
  ticket: 'freeze',
  unfencing: true,
  quorumPolicy: 'ignore',
  onFail: 'default',
  failureTimeout: true,
  change: 'none',
  failing: 'notify',
  everywhere: false,
  slowNode: 1,
})

export const features33: Features = Features$({
  promotion: 'location',
  migration: false,
  notification: true,
  group: false,
  ticket: 'none',
  unfencing: true,
  quorumPolicy: 'ignore',
  onFail: 'demote',
  failureTimeout: true,
  change: 'restart',
  failing: 'promote',
  everywhere: true,
  slowNode: 1,
})

export const features34: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'ignore',
  onFail: 'stop',
  failureTimeout: true,
  change: 'none',
  failing: 'migrate_from',
  everywhere: true,
  slowNode: 1,
})

export const features35: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'opposite',
  unfencing: false,
  quorumPolicy: 'demote',
  onFail: 'fence',
  failureTimeout: true,
  change: 'reload',
  failing: 'monitor',
  everywhere: false,
  slowNode: 2,
})

export const features36: Features = Features$({
  promotion: 'score',
  migration: true,
  notification: false,
  group: true,
  ticket: 'demote',
  unfencing: true,
  quorumPolicy: 'freeze',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'promote',
  everywhere: false,
  slowNode: 1,
})

export const features37: Features = Features$({
  promotion: 'location',
  migration: false,
  notification: false,
  group: false,
  ticket: 'stop',
  unfencing: false,
  quorumPolicy: 'suicide',
  onFail: 'stop',
  failureTimeout: true,
  change: 'none',
  failing: 'start',
  everywhere: false,
  slowNode: 2,
})

export const features38: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'stop',
  unfencing: true,
  quorumPolicy: 'ignore',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features39: Features = Features$({
  promotion: 'location',
  migration: true,
  notification: false,
  group: false,
  ticket: 'opposite',
  unfencing: false,
  quorumPolicy: 'ignore',
  onFail: 'stop',
  failureTimeout: false,
  change: 'none',
  failing: 'demote',
  everywhere: false,
  slowNode: 1,
})

export const features40: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'fence',
  unfencing: true,
  quorumPolicy: 'stop',
  onFail: 'ignore',
  failureTimeout: true,
  change: 'none',
  failing: 'start',
  everywhere: false,
  slowNode: 2,
})

export const features41: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'opposite',
  unfencing: false,
  quorumPolicy: 'suicide',
  onFail: 'default',
  failureTimeout: true,
  change: 'none',
  failing: 'none',
  everywhere: false,
  slowNode: 1,
})

export const features42: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: false,
  ticket: 'freeze',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'block',
  failureTimeout: false,
  change: 'none',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features43: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'freeze',
  unfencing: false,
  quorumPolicy: 'demote',
  onFail: 'default',
  failureTimeout: true,
  change: 'none',
  failing: 'stop',
  everywhere: false,
  slowNode: 1,
})

export const features44: Features = Features$({
  promotion: 'location',
  migration: true,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'freeze',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'demote',
  everywhere: false,
  slowNode: 2,
})

export const features45: Features = Features$({
  promotion: 'location',
  migration: true,
  notification: false,
  group: false,
  ticket: 'fence',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'standby',
  failureTimeout: false,
  change: 'none',
  failing: 'promote',
  everywhere: false,
  slowNode: 1,
})

export const features46: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'suicide',
  onFail: 'fence',
  failureTimeout: false,
  change: 'reload',
  failing: 'migrate_to',
  everywhere: true,
  slowNode: 1,
})

export const features47: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'demote',
  unfencing: false,
  quorumPolicy: 'ignore',
  onFail: 'fence',
  failureTimeout: false,
  change: 'restart',
  failing: 'stop',
  everywhere: true,
  slowNode: 1,
})

export const features48: Features = Features$({
  promotion: 'location',
  migration: true,
  notification: false,
  group: false,
  ticket: 'stop',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'block',
  failureTimeout: true,
  change: 'none',
  failing: 'promote',
  everywhere: false,
  slowNode: 1,
})

export const features49: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: true,
  group: false,
  ticket: 'none',
  unfencing: true,
  quorumPolicy: 'ignore',
  onFail: 'block',
  failureTimeout: true,
  change: 'reload',
  failing: 'migrate_to',
  everywhere: true,
  slowNode: 2,
})

export const features50: Features = Features$({
  promotion: 'location',
  migration: false,
  notification: true,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: true,
  change: 'none',
  failing: 'notify',
  everywhere: false,
  slowNode: 1,
})

export const features51: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'suicide',
  onFail: 'default',
  failureTimeout: false,
  change: 'reload',
  failing: 'migrate_from',
  everywhere: false,
  slowNode: 1,
})

export const features52: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'stop',
  unfencing: true,
  quorumPolicy: 'freeze',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'none',
  everywhere: false,
  slowNode: 2,
})

export const features53: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: false,
  ticket: 'freeze',
  unfencing: false,
  quorumPolicy: 'freeze',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'monitor',
  everywhere: false,
  slowNode: 1,
})

export const features54: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: false,
  ticket: 'freeze',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'fence',
  failureTimeout: true,
  change: 'none',
  failing: 'start',
  everywhere: false,
  slowNode: 1,
})

export const features55: Features = Features$({
  promotion: 'location',
  migration: false,
  notification: true,
  group: false,
  ticket: 'freeze',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'ignore',
  failureTimeout: false,
  change: 'restart',
  failing: 'promote',
  everywhere: false,
  slowNode: 1,
})

export const features56: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'opposite',
  unfencing: true,
  quorumPolicy: 'stop',
  onFail: 'standby',
  failureTimeout: true,
  change: 'restart',
  failing: 'probe',
  everywhere: false,
  slowNode: 1,
})

export const features57: Features = Features$({
  promotion: 'location',
  migration: false,
  notification: false,
  group: false,
  ticket: 'fence',
  unfencing: true,
  quorumPolicy: 'demote',
  onFail: 'stop',
  failureTimeout: false,
  change: 'none',
  failing: 'demote',
  everywhere: false,
  slowNode: 1,
})

export const features58: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'demote',
  unfencing: false,
  quorumPolicy: 'demote',
  onFail: 'demote',
  failureTimeout: true,
  change: 'none',
  failing: 'promote',
  everywhere: false,
  slowNode: 1,
})

export const features59: Features = Features$({
  promotion: 'location',
  migration: false,
  notification: false,
  group: false,
  ticket: 'stop',
  unfencing: false,
  quorumPolicy: 'freeze',
  onFail: 'demote',
  failureTimeout: false,
  change: 'restart',
  failing: 'promote',
  everywhere: true,
  slowNode: 1,
})

export const features60: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: true,
  group: false,
  ticket: 'stop',
  unfencing: true,
  quorumPolicy: 'demote',
  onFail: 'default',
  failureTimeout: true,
  change: 'restart',
  failing: 'notify',
  everywhere: false,
  slowNode: 1,
})
