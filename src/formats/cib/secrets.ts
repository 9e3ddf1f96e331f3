/** Recognises passwords and the like in a CIB by their names, so that messages can leave them out. */

const secretName =
  /passw|passphrase|secret|credential|community|cookie|(?:api|access|auth|private|account|app|client|consumer|license)[_-]?key|webhook|(?:token|pass|pwd|pw|psk)(?![a-z])/i
/** These name where a secret is, or whether there is one. */
const aboutSecret = /(?:file|path|script|dir|timeout|bypass)$/i
const noSecret = /^(?:true|false|yes|no|on|off|0|1|lrm:\/\/|\s*)$/i

export function isSecretName(name: string): boolean {
  return secretName.test(name) && !aboutSecret.test(name)
}

type Range = readonly [start: number, end: number]

/** Replaces each secret with asterisks, in XML, in the text of pcs or crm, or in a message. Lines and columns are preserved. */
export function masked(text: string): string {
  let result = ''
  for (const [start, end] of [...inPairs(text), ...embeddedIn(text)].sort((a, b) => a[0] - b[0])) {
    result += text.slice(result.length, start)
    result += text.slice(result.length, end).replace(/[^\r\n]/g, '*')
  }
  return result + text.slice(result.length)
}

/** Returns a function that removes the secrets among these parameters from an agent's output. */
export function concealing(parameters: Iterable<readonly [name: string, value: string]>): (output: string) => string {
  return output => {
    if (output === '') return output
    const secrets = [...parameters]
      .flatMap(([name, value]) => (isSecretName(name) ? [value] : [...embeddedIn(value)].map(at => value.slice(...at))))
      .flatMap(spellingsOf)
      .filter(one => !noSecret.test(one))
      .sort((a, b) => b.length - a.length)
    return masked(secrets.reduce((text, secret) => text.replaceAll(secret, '***'), output))
  }
}

/** The forms in which a secret may be printed: line by line, in a URL, in JSON, and quoted by `set -x`. */
function spellingsOf(secret: string): readonly string[] {
  const quoted = [JSON.stringify(secret).slice(1, -1), secret.replaceAll("'", "'\\''")]
  return [...secret.split('\n'), encodeURIComponent(secret.replace(/\p{Cs}/gu, '')), ...quoted]
}

/** Accepts malformed XML, since a diagnostic is likely to quote a password with a bare `&`, `<` or quote. */
function* inPairs(text: string): Iterable<Range> {
  const starts = Array.from(text.matchAll(/<(?:nvpair|recipient)\s/g), one => one.index)
  for (const [i, start] of starts.entries()) {
    const tag = text.slice(start, starts[i + 1])
    const value = /\svalue\s*=\s*(["']?)/.exec(tag)
    if (!value) continue
    const from = value.index + value[0].length
    const rest = tag.slice(from)
    const secret = tag.startsWith('<recipient')
      ? isWebhook(rest)
      : isSecretName(/\sname\s*=\s*["']?([\w.-]*)/.exec(tag)?.[1] ?? '')
    if (!secret) continue
    const end = value[1] ? rest.search(`${value[1]}(?:\\s*/>|>\\s*<|\\s+(?:id|name|description)\\s*=)`) : -1
    yield [start + from, start + from + (end < 0 ? rest.search(/$/m) : end)]
  }
}

/** The URL of an alert's recipient is a secret, since it suffices to post there. */
export function isWebhook(recipient: string): boolean {
  return /^https?:\/\//i.test(recipient)
}

/** `password=…` as in commands, connection strings and mount options; `--password …`; and `scheme://user:…@`. */
function* embeddedIn(text: string): Iterable<Range> {
  const names = /(?<![\w.-])(?:([\w.-]{1,80}) ?= ?|(--[\w-]{1,80}) )/g
  const value = /"((?:[^"\\\n]|\\.){0,9999})|'([^'\n]*)|(?:[^\s"\\]|\\.){1,9999}/y
  for (let name = names.exec(text); name; name = names.exec(text)) {
    if (!isSecretName(name[1] ?? name[2] ?? '')) continue
    value.lastIndex = names.lastIndex
    const found = value.exec(text)
    if (!found) continue
    const secret = found[1] ?? found[2] ?? found[0]
    const start = value.lastIndex - secret.length
    names.lastIndex = value.lastIndex
    if (noSecret.test(secret)) continue
    yield [start, value.lastIndex]
    // A separator may end the secret or be part of it.
    const separator = secret.search(/[,;&]\w+=/)
    if (separator > 0) yield [start, start + separator]
  }
  for (const pattern of unnamed)
    for (const { 0: all, 1: secret = '', index } of text.matchAll(pattern))
      yield [index + all.length - secret.length, index + all.length]
}

/** Each pattern ends with the secret: in a URL, or in a command with which setup scripts set hacluster's password. */
const unnamed: readonly RegExp[] = [
  /:\/\/[^\s:/@]{0,200}:([^\s/]{1,500})(?=@)/g,
  /\becho ([^\n]{1,200}?)(?= ?\| ?(?:sudo )?(?:ch)?passwd\b)/g,
  / auth [^\n]{0,200}?-p ("[^"\n]{0,200}"|'[^'\n]{0,200}'|\S+)/g,
]
