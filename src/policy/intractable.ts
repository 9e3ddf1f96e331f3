/** A CIB on which the engine would work for ever, or nearly. */
export class Intractable extends Error {}
