import { flag, integer, optional, text, type Verbs } from './fields.ts'

const nodeid = integer(1, 0xffff_ffff)

/** Requests to a ring node or satellite that correspond to libcmap and libcfg. */
export const nodeVerbs = {
  nodes: {},
  cmap: { prefix: optional(text()) },
  shutdown: { mode: optional(text('vetoable, regardless or immediate', /^(vetoable|regardless|immediate)$/)) },
  'shutdown-track': {},
  'shutdown-reply': { agrees: flag },
} satisfies Verbs

/** An operator's requests to a ring node that has satellites. */
export const satelliteVerbs = {
  satellites: {},
  'satellites-move': { satellite: nodeid, parent: nodeid },
  'satellites-drain': { parent: nodeid, on: flag },
  'satellites-rebalance': {},
} satisfies Verbs
