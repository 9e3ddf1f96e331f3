/** How the key of an encrypted text (`encrypted.ts`) is written: this prefix, then its bytes in base64url. */
export const keyPrefix = 'muster-key:'
export const keySize = 16

const blank = keyPrefix + '-'.repeat(22)
const keys = new RegExp(`${keyPrefix}[\\w-]{22}`, 'g')

/** Blanks the keys in a text, for traces and digests. The length is unchanged, so a replay fragments messages identically. */
export function withoutKeys(text: string): string {
  return text.includes(keyPrefix) ? text.replace(keys, blank) : text
}

/**
 * Moves the keys of a message to its front. A message that needs several packets begins a new one, so no key is cut in two, which
 * would hide it from `withoutKeys`.
 */
export function keysFirst(message: string): string {
  return (message.match(keys)?.join('') ?? '') + withoutKeys(message)
}

/** The inverse of `keysFirst`, for messages that do not begin with a key themselves. */
export function keysInPlace(message: string): string {
  let end = 0
  while (message.startsWith(keyPrefix, end)) end += blank.length
  const moved = message.slice(0, end).match(keys)?.values()
  return moved ? message.slice(end).replace(keys, () => moved.next().value ?? blank) : message
}
