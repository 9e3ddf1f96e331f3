/** Escapes text for XML content and attributes. Characters that XML cannot represent are written as `\uXXXX`. */
export function xml(text: string): string {
  return plain(text).replace(/[&<>"'\n\t\r]/g, one => `&${entities[one] ?? `#${one.codePointAt(0)}`};`)
}
const entities: Readonly<Record<string, string>> = { '&': 'amp', '<': 'lt', '>': 'gt', '"': 'quot', "'": 'apos' }

/** Replaces control characters (except line breaks and tabs), lone surrogates, U+FFFE and U+FFFF with `\uXXXX`. */
export function plain(text: string): string {
  return text.replace(
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern is meant to match them
    /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u009f\ufffe\uffff]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g,
    one => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/** JSON that is safe inside a `<script>` element. */
export function scriptJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[<>&\u2028\u2029]/g,
    one => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}
