import { decrypted, encryptedLike } from '../../../trace/encrypted.ts'
import type { Call } from '../actions/calls.ts'

/** The data that a parent adds to a job, since a satellite has no CIB. */
interface Supply extends Pick<Call, 'ofResource' | 'attributes'> {
  /** Why the resource must not start. */
  readonly refusal?: string | undefined
}

/** Serialises a supply. It contains parameters and is recorded in traces, so it is encrypted if the CIB's text `source` is. */
export function supplyText(source: string, { ofResource, attributes, refusal }: Supply): string {
  const { parameters, meta } = attributes
  return encryptedLike(source, JSON.stringify({ own: Object.fromEntries(ofResource), parameters, meta, refusal }))
}

/** Returns undefined if the text is malformed. */
export function readSupply(text: string): Supply | undefined {
  try {
    const { own, parameters, meta, refusal } = JSON.parse(decrypted(text)) as Record<string, unknown>
    if (!isTexts(own) || !isTexts(parameters) || !isTexts(meta)) return undefined
    if (refusal !== undefined && typeof refusal !== 'string') return undefined
    return {
      ofResource: new Map(Object.entries(own)),
      attributes: { parameters, meta },
      refusal,
    }
  } catch {
    return undefined
  }
}

function isTexts(json: unknown): json is Record<string, string> {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return false
  return Object.values(json).every(one => typeof one === 'string')
}
