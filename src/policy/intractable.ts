/** Thrown for a CIB that would take the scheduler impractically long. */
export class Intractable extends Error {}
