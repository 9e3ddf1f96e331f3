/*
 * The fast path for reading a trace. It validates a line and finds the offsets of its JSON fields without building their values, so that
 * `written.ts` can parse them on demand.
 */

/** The values of the first fields of an event, and the byte ranges of the other fields. Ends are exclusive. */
export interface Parts {
  readonly node: number
  readonly index: number
  readonly time: number
  readonly kind: 'message' | 'signal' | 'timer'
  /** The sender of a message, or 0 for other inputs. */
  readonly from: number
  readonly inputStart: number
  /** The range of the message, signal or timer within the input. */
  readonly valueStart: number
  readonly valueEnd: number
  readonly inputEnd: number
  readonly effectsStart: number
  readonly effectsEnd: number
  /** The offset of the 16 hexadecimal digits that hash the node's state after the step. */
  readonly digestStart: number
  /** 0 if the event has no field `changed`. */
  readonly changedStart: number
  readonly changedEnd: number
  /** 0 if the event has no field `seen`. That field ends with the line, and only its syntax is validated here. */
  readonly seenStart: number
}

/**
 * Scans an event in the recorder's exact format, with fields in order and no whitespace. If it succeeds, the line is valid JSON with
 * the structure of an event. Any other line gives `undefined`, and is left to `JSON.parse` and the validator in `envelope.ts`. The
 * bytes must be valid UTF-8.
 */
export function scanEvent(bytes: Uint8Array, start: number, end: number): Parts | undefined {
  let at = literal(bytes, start, literals.node)
  at = nodeId(bytes, at)
  const node = lastNumber
  at = unsigned(bytes, literal(bytes, at, literals.index))
  const index = lastNumber
  at = milliseconds(bytes, literal(bytes, at, literals.time))
  const time = lastNumber
  const inputStart = literal(bytes, at, literals.input)
  let kind: Parts['kind'] = 'message'
  let from = 0
  at = literal(bytes, inputStart, literals.message)
  if (at >= 0) {
    at = nodeId(bytes, at)
    from = lastNumber
    at = literal(bytes, at, literals.messageOf)
  } else {
    kind = 'signal'
    at = literal(bytes, inputStart, literals.signal)
    if (at < 0) {
      kind = 'timer'
      at = literal(bytes, text(bytes, literal(bytes, inputStart, literals.timer)), literals.timerOf)
    }
  }
  const valueStart = at
  const valueEnd = value(bytes, at, 0)
  const inputEnd = literal(bytes, valueEnd, literals.close)
  const effectsStart = literal(bytes, inputEnd, literals.effects)
  const effectsEnd = list(bytes, effectsStart, effect)
  const digestStart = literal(bytes, effectsEnd, literals.digest)
  at = literal(bytes, digest(bytes, digestStart), literals.quote)
  let changedStart = 0
  if (literal(bytes, at, literals.changed) >= 0) {
    changedStart = literal(bytes, at, literals.changed)
    at = bytes[changedStart] === openBrace ? value(bytes, changedStart, 0) : noMatch
  }
  const changedEnd = at
  const seenStart = Math.max(0, literal(bytes, at, literals.seen))
  if (seenStart > 0) at = value(bytes, seenStart, 0)
  if (literal(bytes, at, literals.close) !== end) return undefined
  return {
    node,
    index,
    time,
    kind,
    from,
    inputStart,
    valueStart,
    valueEnd,
    inputEnd,
    effectsStart,
    effectsEnd,
    digestStart,
    changedStart,
    changedEnd,
    seenStart,
  }
}

/** Each scanner below returns the offset after its match, or `noMatch`. Given `noMatch` as its start, it returns `noMatch`. */
const noMatch = -1
/** The value of the number that `unsigned` or `milliseconds` scanned last. */
let lastNumber = 0

/**
 * A line with deeper nesting is left to `JSON.parse`. The limit is less than half of the 100 levels that `decode` accepts, because
 * `decode` counts an optional value as an extra level.
 */
const maxDepth = 40
/** A number with more digits may not be exactly representable. */
const maxDigits = 15

const [quote, comma, openBrace, closeBrace, openBracket, closeBracket] = [34, 44, 123, 125, 91, 93]
const [colon, backslash, minus, plus, dot, zero, nine] = [58, 92, 45, 43, 46, 48, 57]

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text)
const literals = {
  node: utf8('{"node":'),
  index: utf8(',"index":'),
  time: utf8(',"time":'),
  input: utf8(',"input":'),
  message: utf8('{"kind":"message","from":'),
  messageOf: utf8(',"message":'),
  signal: utf8('{"kind":"signal","signal":'),
  timer: utf8('{"kind":"timer","machine":'),
  timerOf: utf8(',"timer":'),
  effects: utf8(',"effects":'),
  digest: utf8(',"digest":"'),
  changed: utf8(',"changed":'),
  seen: utf8(',"seen":'),
  quote: utf8('"'),
  close: utf8('}'),
  send: utf8('{"kind":"send","machine":'),
  to: utf8(',"to":'),
  emit: utf8('{"kind":"emit","machine":'),
  emitted: utf8(',"signal":'),
  arm: utf8('{"kind":"arm","machine":'),
  least: utf8(',"least":'),
  most: utf8(',"most":'),
  cancel: utf8('{"kind":"cancel","machine":'),
  true: utf8('true'),
  false: utf8('false'),
  null: utf8('null'),
}

function literal(bytes: Uint8Array, at: number, expected: Uint8Array): number {
  if (at < 0) return noMatch
  for (let i = 0; i < expected.length; i++) if (bytes[at + i] !== expected[i]) return noMatch
  return at + expected.length
}

function isDigit(byte: number | undefined): boolean {
  return byte !== undefined && byte >= zero && byte <= nine
}

function unsigned(bytes: Uint8Array, start: number): number {
  if (start < 0) return noMatch
  let at = start
  lastNumber = 0
  while (isDigit(bytes[at])) lastNumber = lastNumber * 10 + (bytes[at++] as number) - zero
  const digits = at - start
  return digits === 0 || digits > maxDigits || (digits > 1 && bytes[start] === zero) ? noMatch : at
}

function nodeId(bytes: Uint8Array, start: number): number {
  const at = unsigned(bytes, start)
  return lastNumber >= 1 && lastNumber <= 0xffff_ffff ? at : noMatch
}

/** Accepts up to three decimals. The quotient of two exact integers is rounded just as `JSON.parse` rounds the decimal. */
function milliseconds(bytes: Uint8Array, start: number): number {
  let at = unsigned(bytes, start)
  if (at < 0 || bytes[at] !== dot) return at
  let [digits, scale] = [lastNumber, 1]
  for (at++; isDigit(bytes[at]); at++) {
    digits = digits * 10 + (bytes[at] as number) - zero
    scale *= 10
  }
  lastNumber = digits / scale
  return scale === 1 || scale > 1000 || digits > Number.MAX_SAFE_INTEGER ? noMatch : at
}

function digest(bytes: Uint8Array, start: number): number {
  if (start < 0) return noMatch
  for (let at = start; at < start + 16; at++) {
    const byte = bytes[at] as number
    if (!isDigit(byte) && !(byte >= 97 && byte <= 102)) return noMatch
  }
  return start + 16
}

function effect(bytes: Uint8Array, start: number): number {
  let at = literal(bytes, start, literals.send)
  if (at >= 0) {
    at = value(bytes, literal(bytes, text(bytes, at), literals.messageOf), 0)
    return literal(bytes, list(bytes, literal(bytes, at, literals.to), nodeId), literals.close)
  }
  at = literal(bytes, start, literals.arm)
  if (at >= 0) {
    at = value(bytes, literal(bytes, text(bytes, at), literals.timerOf), 0)
    at = unsigned(bytes, literal(bytes, at, literals.least))
    return literal(bytes, unsigned(bytes, literal(bytes, at, literals.most)), literals.close)
  }
  at = literal(bytes, start, literals.emit)
  if (at >= 0) return literal(bytes, value(bytes, literal(bytes, text(bytes, at), literals.emitted), 0), literals.close)
  at = literal(bytes, start, literals.cancel)
  return literal(bytes, value(bytes, literal(bytes, text(bytes, at), literals.timerOf), 0), literals.close)
}

function list(bytes: Uint8Array, start: number, item: (bytes: Uint8Array, at: number) => number): number {
  if (start < 0 || bytes[start] !== openBracket) return noMatch
  if (bytes[start + 1] === closeBracket) return start + 2
  let at = start
  do at = item(bytes, at + 1)
  while (at >= 0 && bytes[at] === comma)
  return at >= 0 && bytes[at] === closeBracket ? at + 1 : noMatch
}

// ------------------------------------------------------------------ any JSON

function value(bytes: Uint8Array, start: number, depth: number): number {
  if (start < 0 || depth > maxDepth) return noMatch
  switch (bytes[start]) {
    case quote:
      return text(bytes, start)
    case openBrace:
      return object(bytes, start, depth)
    case openBracket: {
      if (bytes[start + 1] === closeBracket) return start + 2
      let at = start
      do at = value(bytes, at + 1, depth + 1)
      while (at >= 0 && bytes[at] === comma)
      return at >= 0 && bytes[at] === closeBracket ? at + 1 : noMatch
    }
    case 116:
      return literal(bytes, start, literals.true)
    case 102:
      return literal(bytes, start, literals.false)
    case 110:
      return literal(bytes, start, literals.null)
    default:
      return number(bytes, start)
  }
}

function object(bytes: Uint8Array, start: number, depth: number): number {
  if (bytes[start + 1] === closeBrace) return start + 2
  let at = start
  do {
    at = text(bytes, at + 1)
    if (at < 0 || bytes[at] !== colon) return noMatch
    at = value(bytes, at + 1, depth + 1)
  } while (at >= 0 && bytes[at] === comma)
  return at >= 0 && bytes[at] === closeBrace ? at + 1 : noMatch
}

function number(bytes: Uint8Array, start: number): number {
  let at = bytes[start] === minus ? start + 1 : start
  const first = at
  while (isDigit(bytes[at])) at++
  if (at === first || (at > first + 1 && bytes[first] === zero)) return noMatch
  if (bytes[at] === dot) {
    const fraction = ++at
    while (isDigit(bytes[at])) at++
    if (at === fraction) return noMatch
  }
  if (bytes[at] !== 101 && bytes[at] !== 69) return at
  at++
  if (bytes[at] === minus || bytes[at] === plus) at++
  const exponent = at
  while (isDigit(bytes[at])) at++
  return at === exponent ? noMatch : at
}

function text(bytes: Uint8Array, start: number): number {
  if (start < 0 || bytes[start] !== quote) return noMatch
  let at = start + 1
  for (;;) {
    const byte = bytes[at] as number
    if (byte === quote) return at + 1
    if (byte !== backslash) {
      // This also catches the end of the buffer, where `byte` is undefined.
      if (!(byte >= 32)) return noMatch
      at++
    } else if (bytes[at + 1] === 117) {
      for (let i = 2; i < 6; i++) if (hexadecimal[bytes[at + i] as number] !== 1) return noMatch
      at += 6
    } else {
      if (!simpleEscapes.has(bytes[at + 1] as number)) return noMatch
      at += 2
    }
  }
}

/** The characters that may follow a backslash, apart from `u`: `"`, `\`, `/`, `b`, `f`, `n`, `r`, `t`. */
const simpleEscapes: ReadonlySet<number> = new Set([quote, backslash, 47, 98, 102, 110, 114, 116])
const hexadecimal = new Uint8Array(256)
for (const byte of utf8('0123456789abcdefABCDEF')) hexadecimal[byte] = 1
