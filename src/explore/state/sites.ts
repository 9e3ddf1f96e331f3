/** A coverage callback, called for each condition that a machine or monitor evaluates and each value that it assigns. */
export type Sites = (machine: string, site: number, held?: boolean, value?: unknown) => void
