/** Told of each condition that a machine or monitor asks, and of each value that it assigns. */
export type Sites = (machine: string, site: number, held?: boolean, value?: unknown) => void
