/** Recognises passwords and the like in a CIB by their names, so that messages can leave them out. */

const secretName =
  /passw|passphrase|secret|credential|community|cookie|(?:api|access|auth|private|account|app|client|consumer|license)[_-]?key|webhook|hexadecimal_kg|(?:token|pass|pwd|pw|psk)(?![a-z])/i
/** These name where a secret is, or whether there is one. */
const aboutSecret = /(?:file|path|script|dir|timeout|bypass)$/i
/** The cluster names these counts and scores after a resource, whose name may resemble that of a secret. */
const ofResource = /^(?:fail-count|last-failure|master)-/
const noSecret = /^(?:true|false|yes|no|on|off|0|1|lrm:\/\/|\s*)$/i

export function isSecretName(name: string): boolean {
  return secretName.test(name) && !aboutSecret.test(name) && !ofResource.test(name)
}

/** Where the secret begins in the value of this parameter, if it has one. A script that prints a secret may be given it as an argument. */
export function secretStart(name: string, value: string): number | undefined {
  if (isSecretName(name)) return 0
  const isScript = /script$/i.test(name) && secretName.test(name)
  return isScript ? /^[^\s"']+ +(?=[^\s"'])/.exec(value)?.[0].length : undefined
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

/** The value of an attribute, as a status shows it. */
export function maskedValue(name: string, value: string): string {
  return isSecretName(name) ? '***' : masked(value)
}

type Parameters = Iterable<readonly [name: string, value: string]>

/** Returns a function that removes the secrets among these parameters from an agent's output. */
export function concealing(parameters: Parameters): (output: string) => string {
  return output =>
    output && masked(secretsAmong(parameters).reduce((text, secret) => text.replaceAll(secret, '***'), output))
}

/** The secrets in the values of these parameters, in each spelling, and the longest first. */
export function secretsAmong(parameters: Parameters): string[] {
  return [...parameters]
    .flatMap(([name, value]) => {
      const start = secretStart(name, value)
      return start === undefined ? [...embeddedIn(value)].map(at => value.slice(...at)) : [value.slice(start)]
    })
    .flatMap(spellingsOf)
    .filter(one => !noSecret.test(one))
    .sort((a, b) => b.length - a.length)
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
    const name = tag.startsWith('<recipient') ? undefined : (/\sname\s*=\s*["']?([\w.-]*)/.exec(tag)?.[1] ?? '')
    const secret = name === undefined ? (isWebhook(rest) ? 0 : undefined) : secretStart(name, rest)
    if (secret === undefined) continue
    const end = value[1] ? rest.search(`${value[1]}(?:\\s*/>|>\\s*<|\\s+(?:id|name|description)\\s*=)`) : -1
    yield [start + from + secret, start + from + (end < 0 ? rest.search(/$/m) : end)]
  }
}

/** The URL of an alert's recipient is a secret, since it suffices to post there. */
export function isWebhook(recipient: string): boolean {
  return /^https?:\/\//i.test(recipient)
}

/** `password=…` as in commands, connection strings and mount options; `--password …`; `"password": …`; and the `unnamed`. */
function* embeddedIn(text: string): Iterable<Range> {
  const names = /(?<![\w.-])(?:([\w.-]{1,80}) ?= ?|(--[\w-]{1,80}) |"([\w.-]{1,80})" ?: ?(?="))/g
  const value = /"((?:[^"\\\n]|\\.){0,9999})|'([^'\n]*)|(?:[^\s"\\]|\\.){1,9999}/y
  for (let name = names.exec(text); name; name = names.exec(text)) {
    const key = name[1] ?? name[2] ?? name[3] ?? ''
    if (!secretName.test(key)) continue
    value.lastIndex = names.lastIndex
    const found = value.exec(text)
    if (!found) continue
    const whole = found[1] ?? found[2] ?? found[0]
    const from = secretStart(key, whole)
    if (from === undefined) continue
    const secret = whole.slice(from)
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

const snmpOption = String.raw`(?:-l ?auth|-a ?(?:MD5|SHA)|-x ?(?:DES|AES)|-v ?3\b|trap_options)`

/** Each pattern ends with the secret: in a URL, in a header, or in the options of a well-known program. */
const unnamed: readonly RegExp[] = [
  /:\/\/[^\s:/@]{0,200}:(?!\d{1,5}\/)([^\s"<>]{1,500})(?=@)/g,
  /\bhttps?:\/\/(?=[^\s"'<>]{0,200}hook)[^\s/"'<>]{1,200}\/([^\s"'<>]{8,500})/gi,
  /\b(?:Bearer|Authorization: Basic) ([\w.~+/=-]{6,4000})/g,
  /\buser(?:name)?=[^\s,%"']{1,200}%([^\s,"']{1,200})/g,
  /(?<![^\s"'=])(?:-u ?|--user[ =])["']?(?!\d+:)[^\s:"']{1,200}:(?!\/\/)([^\s"']{1,200})/g,
  /(?<![^\s"'])-p(?<=(?:\b(?:mysql|mariadb|sshpass)|(?<![^\s"'])-u)[^\n]{0,200})(?!\d+\b)([^\s"']{1,200})/g,
  new RegExp(
    String.raw`(?<![^\s"'=])-[AX] ?(?:(?<=${snmpOption}[^\n]{0,200})|(?=[^\n]{0,200}${snmpOption}))([^\s"']{1,200})`,
    'g',
  ),
  /\becho ([^\n]{1,200}?)(?= ?\| ?(?:sudo )?(?:ch)?passwd\b)/g,
  / auth [^\n]{0,200}?-p ("[^"\n]{0,200}"|'[^'\n]{0,200}'|\S+)/g,
]
