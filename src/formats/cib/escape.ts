const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }

/** Replaces with U+FFFD each character that XML 1.0 excludes. Not even a character reference can stand for one. */
export function xmlCharacters(text: string): string {
  return text.replace(/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '\ufffd')
}

/** The value of an attribute in well-formed XML. */
export function escapeAttribute(text: string): string {
  return escapeAsPacemaker(xmlCharacters(text))
}

/** The value of an attribute as Pacemaker writes it, which a digest has to match. It may not be well-formed. */
export function escapeAsPacemaker(text: string): string {
  return text.replace(/[&<>"\p{Cc}]/gu, one => {
    const code = one.charCodeAt(0)
    return entities[one] ?? (code < 128 ? `&#x${code.toString(16).toUpperCase().padStart(2, '0')};` : one)
  })
}
