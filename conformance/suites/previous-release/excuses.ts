/** The tests of the previous release that may fail. Each either expects a result that was wrong, or depends on nothing that users see. */
export const excuses: readonly (readonly [name: RegExp, reason: string])[] = []
