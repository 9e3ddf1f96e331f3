import { choice } from './names.ts'

/**
 * An idiom of TypeScript, Go, Python, Rust, TLA+, Promela or Quint, with a hint. The pattern is matched against the line, in which `▸` marks the
 * unexpected token. If `wanted` is given, the parser must have expected that token. The first matching row applies.
 */
type Idiom = readonly [pattern: RegExp, hint: string, wanted?: string]

const [inFile, inMachine, inModel, inWorld, afterValue] = ['machine', 'routine', 'monitors', 'partitions', 'and']

const quantifier = 'write `forall x in xs: …`, `exists x in xs: …` or `no x in xs: …`'
const lambda = 'there are no anonymous functions: write `{ x for x in xs where … }` or `exists x in xs: …`'
const conditional = 'as a value write `if a then b else c`'
const branch = 'as a statement write `if a { … } else { … }`'
const loop = 'write `for x in xs { … }`, or `for i in 0 .. n - 1 { … }`'
const arms = 'write `match x { Some(y) => …  _ => … }`, with nothing between the arms'
const types = 'types are written `list<T>`, `set<T>`, `map<K, V>` and `T?`'
const record = 'write `type Point = { x: int, y: int }`'
const cases = 'write `type Role = Follower | Leader(term: int)`'
const fn = 'write `fn name(x: int): int = …`; to change state, write `routine name() { … }`'
const sending = 'write `send Message(…) to peer`, or to a set of nodes'
const assigning = 'write the new value out: `x := x + 1`'

export const fairness = 'write `fair weak Step` or `fair strong Step` in the model, for a signal, message or timer'
const queue = 'an ordered link that loses messages is `links fifo, lossy` in the `world` of a model'

/** Nondeterminism, fairness and channels as TLA+, PlusCal, Promela and Quint write them. The whole line is examined. */
const modelling: readonly Idiom[] = [
  [/^▸?\\E \w+ ?\\in\b|^\w+▸?' ?\\in\b|^▸?with ?▸?\(?\w+ ?▸?\\in\b/, choice],
  [/^▸?(either|nondet)\b ?▸?[\w{]|^▸?select ?\(.*▸|= ?▸?(choose|any|pick) ▸?\w|\bCHOOSE .*▸/, choice],
  [/^(if|do) ?▸?:▸?:|^▸?:▸?: /, `${choice}; then branch on it with \`if\` or \`match\``],
  [
    /\b[WS]F(_\w*)? ?(▸|\()|\bfair\+? ?▸(?!weak|strong)|▸?\b(weak|strong)(ly)? ▸?fair|▸(fairness|FAIRNESS)\b|▸fair\+? process\b/,
    fairness,
  ],
  [/▸?\bchan ▸?\w+|\blinks ▸(lossy|ordered|FIFO|queue|channel)\b|\blinks .*▸(fifo|ordered)\b/, queue],
]

const operators: readonly Idiom[] = [
  [/▸#/, 'a comment begins with `//`, and "not equal" is `!=`'],
  [/▸(\/\*|\\\*)|[/(]▸\*|^-?▸-+ /, 'a comment begins with `//`'],
  [/&▸&|▸&&|\/▸\\|▸\/\\|▸∧/, 'write `and`'],
  [/▸(\|\||\\\/|∨)/, 'write `or`'],
  [/[=!]=▸=/, '`==` and `!=` compare by value; there is no third `=`'],
  [/==▸>/, 'write `implies`'],
  [/<=▸>|▸iff\b|\biff ▸/, 'between conditions `==` means "if and only if"'],
  [/▸\\[AE]\b|▸[∀∃]/, quantifier],
  [/▸\\(not)?in\b/, 'write `in` or `not in`'],
  [/▸\\(cup|union|o)\b/, '`+` joins sets and lists'],
  [/▸\\(cap|intersect)\b/, 'write `&`'],
  [/▸\\subseteq\b/, 'write `subset`'],
  [/▸\\ /, '`-` is the difference of sets'],
  [/[\w\]]▸' ?=/, 'write `x := …`; unassigned variables are unchanged'],
  [/▸[~¬](?!>)/, 'write `not`'],
  [/▸≠|[\w)] ?\/▸=|[\w)] ?<▸>/, '"not equal" is `!=`'],
  [/▸<>|: ?\[\] ?(▸|<)/, 'the kind of a property comes first: `always name: …`, `eventually name: …`'],
  [/▸<</, 'a list is `[a, b]`, a record `Point(x: 1, y: 2)`'],
  [/▸\|->/, 'a map is `{ k: v for k in ks }`, a record `Point(x: 1, y: 2)`'],
  [/▸(\+\+|--|[-+*/|&]=)/, assigning, ':='],
  [/▸::|:▸:/, 'a case is written without its type: `Leader`'],
  [/▸\?\./, 'unwrap an option with `match`, or give it a default with `??`'],
  [/▸\?/, conditional, afterValue],
  [/▸\.\.\./, '`+` joins collections, and `r with { x: 1 }` changes a record'],
  [/\.\.▸[=.<]/, '`a .. b` includes both ends'],
  [/▸(=>|->|leadsTo\b)|-▸>/, 'write `leadsTo name: condition ~> goal`', '~>'],
  [/^leadsTo .*-▸>/, 'write `leadsTo name: condition ~> goal`'],
  [/\) ?▸->/, 'the result follows a colon: `fn f(x: int): int`', ':'],
  [/▸->/, types, '?'],
  [/▸(->|:|\|)/, arms, '=>'],
  [/\blambda ▸|[(,=] ?▸\||(\w\(|, ?| = )\(?\w+\)? ?▸=>/, lambda],
  [/\b(forall|exists|no) [^:]*▸(\{|where|\||,|=>)/, quantifier],
  [/▸=>|-▸>/, 'write `implies`; `=>` belongs to the arms of a `match`'],
  [/▸<-/, sending],
  [/▸\|/, '`+` is the union of sets, `or` that of conditions', afterValue],
]

const statements: readonly Idiom[] = [
  [/▸then\b/, branch, '{'],
  [/▸(IF|THEN|ELSE)\b|\bIF ▸/, `${conditional}; ${branch}`],
  [/\b(elif|elsif|elseif)\b.*▸|▸elif\b/, 'write `else if`'],
  [/\bif ▸let\b/, arms],
  [/\b(switch|case|default) ?(\(.*\) ?)?▸|\bCASE ▸/, arms],
  [/=>.*▸,|^\} ?▸,$/, arms],
  [/▸:(?!=)/, 'a body goes in braces: `{ … }`', '{'],
  [/\bfor ▸\(|\bfor [\w, ]+▸(:=|=|of\b)/, loop],
  [/\bfor .* in .*▸if\b/, 'a comprehension filters with `where`'],
  [/\S if .*▸else\b/, conditional],
  [/▸(?![=<>!])/, conditional, 'then'],
  [/\bthen\b.*▸/, conditional, 'else'],
  [/▸\{/, 'a loop needs a bound: `while a limit 100 { … }`', 'limit'],
  [/\b(if .*|else )▸\w/, branch, '{'],
  [/\b(const|val) ▸/, '`let x = …` names a value, `var x = …` a mutable local', ':='],
  [/\blet mut ▸/, 'write `var x = …`'],
  [/\b(let|var) \w+ ▸[\w[]/, 'write `var x: int = 0`'],
  [/\b(break|continue) ?▸/, 'there is no `break` or `continue`: use `if`, or `where` in a comprehension'],
  [/\b(pass|skip) ?▸|▸UNCHANGED\b/, 'remove it: unassigned variables are unchanged'],
  [/\b(del|delete) ▸/, 'write `m := m - { key }`'],
  [/\b(require|guard|await|assume) ▸/, 'a guard is `when condition else "reason"`', ':='],
  [/\b(goto|enter) ▸/, 'write `become Phase`'],
  [/\bassert( \w+)? ?▸/, 'a monitor has `assert name: condition`; a machine has guards, `when condition`'],
  [/\bEXCEPT\b/, 'write `m[key] := value`, or `r with { x: 1 }`'],
  [/\b(broadcast|reply) ▸|\bsend\(.*▸/, sending],
  [/= ?▸(let|val)\b|\bLET ▸/, '`let` is a statement: write `fn f(): int { let x = …  return x }`'],
  [
    /\bwhen .*▸(\{$|\{ \w+ ?:=|return\b|then\b)/,
    'a guard has no body: `when a else "reason"` leaves the handler unless `a` holds',
  ],
  [/\bsend .* to [^(]*▸,/, 'several receivers are a set: `to { a, b }`'],
  [/▸([-+*<>}]|(and|or|div|mod)\b)/, 'a value alone is not a statement: write `return …`, or `fn f(): int = …`', ':='],
  [/\bis ▸not\b/, 'write `x != None`, or `not x is Case`'],
  [/(\bnew ▸|[A-Z]\w* ?▸\{ ?\w+ ?[:,}])/, 'fields go in parentheses: `Vote(term: 1)`', '('],
  [/[A-Z]\w*\((.*, ?)?\w+ ?▸=/, 'a named argument has a colon: `Vote(term: 1)`'],
  [/\b(Set|Map|List)\(▸\)/, 'an empty set or map is `{}`, an empty list `[]`'],
  [/[A-Z]\w*\(▸\)|\bon \w+\(▸\)/, 'without fields, omit the parentheses'],
  [/\bemit .*▸to\b/, '`emit` stays on this node; `send` takes a message to another'],
  [/\bsend .*▸/, sending, 'to'],
  [/\barm \w+ (after )?▸/, 'write `arm timer for 5s`'],
  [/\b(forall|exists) ?(\w+ ?)?▸/, quantifier],
  [/[^\w\])] ?\([^()]*▸,/, `there are no tuples: ${record}`],
  [/\w\[[^\]]*▸\.\./, 'parts of a list are `take(l, n)` and `drop(l, n)`', ']'],
  [/\[[^\]]*▸:/, 'parts of a list are `take(l, n)` and `drop(l, n)`', ']'],
]

const declarations: readonly Idiom[] = [
  [
    /^▸fn\b/,
    'declare it outside the model, with a machine as the type of a node: `fn isReady(n: Server): bool = …`',
    'monitors',
  ],
  [/\bphases ▸[{=:]/, 'write `phases Idle, Busy`'],
  [/\bon (timer|timeout|message|signal|receive) ▸/, 'write only the name: `on retry { … }`'],
  [/\bon \w+ ?▸,/, 'a handler takes one input; put shared code in a `routine`'],
  [/▸(import|from|EXTENDS|INSTANCE)\b/, 'write `use module: Name, other` at the head of the file', inFile],
  [/▸(module|package|MODULE)\b/, 'a file is a module, and has no header', inFile],
  [/^▸(export|pub|public|private|async)\b/, 'remove this word'],
  [/▸(struct|interface|record) |\btype \w+ ▸(struct|\{)/, record],
  [/▸enum |\btype \w+ = ▸"/, cases],
  [/▸(function|func|def|pure) /, fn],
  [/\bfn \w+(\(.*\))? ?▸/, fn],
  [/▸(class|actor|process|impl) /, 'write `machine Name { … }`', inFile],
  [
    /▸(var|let|VARIABLES?) /,
    'variables belong to a machine: `state { x: int = 0 }`; a constant is `const n: int = 3`',
    inFile,
  ],
  [/▸(var|let|\w+:) /, 'variables are declared in `state { x: int = 0 }`', inMachine],
  [/▸(CONSTANTS?|val) |\bconst (\w+ ?)?▸/, 'a constant has a name in lower case and a type: `const n: int = 3`'],
  [
    /▸(init|Init|constructor|action init)\b/,
    'initial values go in `state { x: int = 0 }`; `on start { … }` runs first',
  ],
  [/▸(action|upon|receive|handle) /, 'a step begins with an input: `on Message from peer { when … }`'],
  [/\bon .*▸(when|if|where)\b/, 'the guard belongs in the body: `{ when condition … }`', 'in'],
  [/\bon \w+\(.*: ?▸[A-Z]/, 'a handler names fields without their types: `on Vote(term)`'],
  [/\bon .*▸(from|as|at)\b/, 'the order is `on Vote(term) as m from peer in Phase`'],
  [
    /▸(invariant|INVARIANT|assert|property|temporal|never)\b/,
    'a model declares `always name: …`, `sometimes name: …` or `eventually name: …`',
  ],
  [/\b(always|sometimes) \w+ ▸for\b/, 'write `forall n in nodes: …` after the colon'],
  [
    /\b(always|sometimes|eventually|leadsTo|within|begins) ?(\w+ ?)?▸(?![A-Z]\w*:)/,
    'it needs a name, as in `always name: condition`',
  ],
  [/▸~>/, 'write `leadsTo name: condition ~> goal`'],
  [/▸(links|crashes|restarts|partitions|operator|clocks)\b/, 'this belongs in `world { … }`', inModel],
  [/▸(always|sometimes|eventually|leadsTo|world|nodes)\b/, 'this belongs in a `model`', inFile],
  [/▸(fair|always|sometimes|expect)\b/, 'this belongs in the model, outside `world { … }`', inWorld],
  [/^(?!links)\w.* ?▸(\d|:|=|<(?!=))/, 'a budget is written `crashes <= 1`', inWorld],
  [/\bnodes ?(\w+ ?)?▸(?!\w+ [A-Z])/, 'write `nodes 3 of Stack`, or `nodes clients: 3 of Stack`'],
  [/\btimer \w+ ?▸/, 'write `timer retry = 1s`'],
  [/\bstack \w+ ?▸/, 'write `stack Name = Lower, Upper`'],
  [/▸[[<]|▸\| ?(null|None|undefined)/, types, '?'],
  [/: ?▸[[*(]/, types],
  [
    /(^|[({,] ?)\w+ ?▸(=|[a-zN]\w*|[,)])/,
    'a colon follows the name: `count: int = 0` declares, `count: 3` configures',
    ':',
  ],
]

const idioms = [...modelling, ...operators, ...statements, ...declarations]
/** Characters on each side of the mark that are looked at: a line may be as long as a file. */
const reach = 120

/** The hint for a syntax error between these two parts of a line. */
export function idiomHintAt(before: string, after: string, wants: (sign: string) => boolean): string | undefined {
  const line = `${before.slice(-reach).trimStart()}▸${after.slice(0, reach).trimEnd()}`
  return idioms.find(([pattern, , wanted]) => pattern.test(line) && (wanted === undefined || wants(wanted)))?.[1]
}

/** The hint for an invalid character. */
export function characterHint(text: string, at: number): string | undefined {
  const [after] = text.slice(at, at + reach).split('\n')
  const before =
    text
      .slice(Math.max(0, at - reach), at)
      .split('\n')
      .at(-1) ?? ''
  const whole = `${before.trimStart()}▸${after}`
  const line = `${before.slice(-2)}▸${after}`
  return (
    modelling.find(([pattern]) => pattern.test(whole))?.[1] ??
    operators.find(([pattern, , wanted]) => wanted === undefined && pattern.test(line))?.[1]
  )
}
