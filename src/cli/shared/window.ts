import type { Window } from '../../trace/segments.ts'

export const onlyTraces = '--since and --until apply only to traces'

export const hasWindow = ({ since, until }: Window): boolean => since !== undefined || until !== undefined

export const isReversed = ({ since = -Infinity, until = Infinity }: Window): boolean => since > until
