import type { CodeText } from './code-text.ts'

const lamp = `signal Press
machine Lamp {
  phases Dark, Bright
  timer out = 1s
  on Press in Dark {
    become Bright
    arm out
  }
  ignore Press in Bright because "it shines already"
  on out in Bright { become Dark }
  ignore out in Dark because "nothing shines"
}
stack Lamps = Lamp
model Two {
  nodes 2 of Lamps
  world { operator Press at any node }
  always lit: forall n in nodes: n.phase == Bright or n.phase == Dark
}
mutant Stays of Lamp on Two {
`

/** MU001 to MU019: lexical and syntax errors. */
export const syntaxCodes: Readonly<Record<string, CodeText>> = {
  MU001: {
    title: 'syntax error',
    explanation:
      'The message lists the tokens that are valid at this position. Statements, parts and declarations need no separator: each begins with its own keyword.',
    wrong: 'const most: int 5\n',
    right: 'const most: int = 5\n',
  },
  MU002: {
    title: 'unexpected end of file',
    explanation:
      'A declaration is not complete at the end of the file. Often a bracket was never closed; the hint names the innermost one that is open.',
    wrong: 'type Ring = { rep: Node, seq: int\n',
    right: 'type Ring = { rep: Node, seq: int }\n',
  },
  MU003: {
    title: 'invalid character',
    explanation:
      'The language uses ASCII outside of strings and comments, and no semicolons, single quotes or exclamation marks (except in `!=`).',
    wrong: 'const half: int = 4 % 2\n',
    right: 'const half: int = 4 mod 2\n',
  },
  MU004: {
    title: 'unterminated string',
    explanation:
      'A string begins and ends with a double quote on one line. A line break in it is written \\n, a quote \\".',
    wrong: 'const name: text = "ring\n',
    right: 'const name: text = "ring"\n',
  },
  MU005: {
    title: 'invalid escape sequence',
    explanation:
      'A backslash is followed by one of " \\ n t r, or u{…} with a code point in hexadecimal (not a surrogate).',
    wrong: 'const bell: text = "\\a"\n',
    right: 'const bell: text = "\\u{7}"\n',
  },
  MU006: {
    title: 'invalid number',
    explanation:
      'Numbers are decimal, with underscores between digits if you like. Durations are whole and have one of the units ms, s, min and h.',
    wrong: 'const wait: duration = 5sec\n',
    right: 'const wait: duration = 5s\n',
  },
  MU007: {
    title: 'number too large',
    explanation:
      'Integers are exact, and stay below 2^53 in magnitude; so do the milliseconds of a duration. A float has at most 40 characters.',
    wrong: 'const most: int = 9_007_199_254_740_992\n',
    right: 'const most: int = 9_007_199_254_740_991\n',
  },
  MU008: {
    title: 'reserved word used as a name',
    explanation:
      'Few words are reserved: let var if then else for in where by while limit when match return emit send to arm cancel become assert ignore and or not implies is with div mod subset meets forall exists no true false. All others (state, from, timer …) may be names.',
    wrong: 'fn later(t: int, by: int): int = t + 1\n',
    right: 'fn later(t: int, step: int): int = t + 1\n',
  },
  MU009: {
    title: 'too large, or nested too deeply',
    explanation:
      'A file may have 2,000,000 characters, and a declaration 50,000 tokens. Brackets may be nested 200 deep, and a syntax tree may be 400 nodes deep. Extract a part into a `const` or `fn`.',
    wrong: `const zero: int = ${'('.repeat(201)}0${')'.repeat(201)}\n`,
    right: 'const zero: int = (0)\n',
  },
  MU010: {
    title: 'an underscore inside a name',
    explanation:
      'Names are written in camel case; generated code reserves the underscore. `_` alone is the pattern that matches anything, and `_1`, `_2` are fields without a name.',
    wrong: 'const max_votes: int = 5\n',
    right: 'const maxVotes: int = 5\n',
  },
  MU011: {
    title: 'code without its closing backquote',
    explanation:
      'The changes of a mutant are written in backquotes: change `from` to `to`. They may span several lines.',
    wrong: `${lamp}  change \`arm\` to \`cancel\n  caught by lit\n}\n`,
    right: `${lamp}  change \`arm\` to \`cancel\`\n  caught by lit\n}\n`,
  },
  MU012: {
    title: '`use` after a declaration',
    explanation:
      'A file begins with what it uses from other modules, so that a reader sees at once what it depends on.',
    wrong: 'signal Press\nuse totem/types: Ring\n',
    right: 'signal Press\n',
  },
}
