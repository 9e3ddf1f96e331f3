import { Help, type Option } from 'commander'
import { shellWord } from '../../core/shell.ts'
import { type Definition, leavesOf, Noun } from './noun.ts'
import type { Verb } from './verb.ts'

/* Completion scripts, generated from the definitions. They complete commands, actions, options, their choices, file names, and the
 * names that `muster names` lists. */

const help = new Help()
const optionsOf = (verb: Verb): readonly Option[] => help.visibleOptions(verb)
const takesValue = (option: Option): boolean => option.required || option.optional
const names = (commands: readonly Definition[]): string => commands.map(one => one.name()).join(' ')
const nounsIn = (commands: readonly Definition[]): Noun[] => commands.filter(one => one instanceof Noun)

/** The words that may follow a command directly: the values of its first argument, or the commands after `help`. */
function firstArguments(commands: readonly Definition[]): (readonly [string, string])[] {
  const listed = callsOf(commands).flatMap(([words, verb]) => {
    const choices = verb.registeredArguments[0]?.argChoices
    return choices && words === verb.name() ? [[words, choices.join(' ')] as const] : []
  })
  return [...listed, ['help', names(commands)]]
}

/** Each verb with the words that call it. A noun alone stands for its usual action. */
function callsOf(commands: readonly Definition[]): (readonly [string, Verb])[] {
  return [
    ...commands.flatMap(leavesOf),
    ...nounsIn(commands).flatMap(noun => (noun.usual ? [[noun.name(), noun.usual] as const] : [])),
  ]
}

/** The kind of name that an operand or the value of an option is, by its placeholder; `-` for any other. */
function kindOf(placeholder: string): string {
  return (
    /^(?:\w+-(?=resource))?(resource|group|node|device|constraint|agent|fence-agent)$/.exec(placeholder)?.[1] ?? '-'
  )
}

/** A function for both shells. Given the command and the words behind it, it prints the names that may come next. */
function namesFunction(commands: readonly Definition[]): string {
  const cases = commands.flatMap(leavesOf).flatMap(([words, verb]) => {
    const valued = optionsOf(verb).filter(one => one.required)
    const kinds = [
      ...verb.registeredArguments.flatMap((one, at) =>
        [at, ...(one.variadic ? ['rest'] : [])].map(key => `${key}=${kindOf(one.name())}`),
      ),
      ...valued.map(one => `${one.long}=${kindOf(/<(.*)>/.exec(one.flags)?.[1] ?? '')}`),
    ]
    const asksNode = valued.some(one => one.long === '--state') && kinds.some(one => !one.endsWith('-'))
    return asksNode ? `    '${words}') kinds=' ${kinds.join(' ')} ' ;;` : []
  })
  return `_muster_names() {
  local kinds= key= word= folder= count=0
  case $1 in
${cases.join('\n')}
  esac
  shift
  for word in "$@"; do
    if [[ -n $key ]]; then
      [[ $key != --state ]] || folder=$word
      key=
    elif [[ $word == --state=* ]]; then folder=\${word#*=}
    elif [[ $word != -* ]]; then count=$((count + 1))
    elif [[ $kinds == *" $word="* ]]; then key=$word
    fi
  done
  for key in "\${key:-$count}" rest; do
    [[ $kinds == *" $key="* ]] || continue
    kinds=\${kinds#*" $key="}
    [[ $kinds == -* ]] || timeout 10 muster names "\${kinds%% *}" \${folder:+"--state=$folder"} </dev/null 2>/dev/null
    return
  done
}`
}

export function bashCompletion(commands: readonly Definition[]): string {
  const actions = [
    ...nounsIn(commands).map(noun => [noun.name(), names(noun.actions)] as const),
    ...firstArguments(commands),
  ].map(([command, words]) => `    ${command}) actions='${words}' ;;`)
  const options = callsOf(commands).map(
    ([words, verb]) =>
      `    '${words}') words='${optionsOf(verb)
        .map(one => one.long)
        .join(' ')}' ;;`,
  )
  const choices = callsOf(commands).flatMap(([words, verb]) =>
    optionsOf(verb).flatMap(({ long, argChoices }) =>
      argChoices ? `    '${words} ${long}') words='${argChoices.join(' ')}' ;;` : [],
    ),
  )
  return `# Completion of muster for bash, from: muster completion bash
${namesFunction(commands)}
_muster() {
  local word=\${COMP_WORDS[COMP_CWORD]} command=\${COMP_WORDS[1]} actions= words=
  case $command in
${actions.join('\n')}
  esac
  if ((COMP_CWORD > 2)) && [[ " $actions " == *" \${COMP_WORDS[2]} "* ]]; then command+=" \${COMP_WORDS[2]}"; fi
  if ((COMP_CWORD == 1)); then
    words='${names(commands)}'
  elif [[ $word == -* ]]; then
    case $command in
${options.join('\n')}
    esac
  elif ((COMP_CWORD == 2)); then
    words=$actions
  else
    case "$command \${COMP_WORDS[COMP_CWORD - 1]}" in
${choices.join('\n')}
    *)
      # Bash breaks its own words at colons, which the names of agents contain.
      local line=\${COMP_LINE:0:COMP_POINT} typed
      word=\${line##* }
      read -ra typed <<<"\${line% *}"
      words=$(_muster_names "$command" "\${typed[@]:$(($(wc -w <<<"$command") + 1))}") ;;
    esac
  fi
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$word")
  [[ $word != *:* || $COMP_WORDBREAKS != *:* ]] || COMPREPLY=("\${COMPREPLY[@]#"\${word%:*}:"}")
}
complete -o default -F _muster muster
`
}

export function zshCompletion(commands: readonly Definition[]): string {
  const described = (all: readonly Definition[]): string =>
    all.map(one => shellWord(`${one.name()}:${one.description()}`)).join(' ')
  const actions = [
    ...nounsIn(commands).map(noun => [noun.name(), described(noun.actions)] as const),
    ...firstArguments(commands),
  ].map(([command, words]) => `    ${command}) actions=(${words}) ;;`)
  const options = callsOf(commands).map(
    ([words, verb]) => `    '${words}') _arguments ${optionsOf(verb).map(zshOption).join(' ')} '*:file:_files' ;;`,
  )
  return `#compdef muster
# Completion of muster for zsh, from: muster completion zsh
${namesFunction(commands)}
_muster() {
  local command=$words[2]
  local -a actions commands=(${described(commands)})
  if ((CURRENT == 2)); then _describe command commands; return; fi
  case $command in
${actions.join('\n')}
  esac
  if ((CURRENT == 3 && $#actions)) && [[ $PREFIX != -* ]]; then _describe action actions; return; fi
  if ((\${actions[(I)\${(b)words[3]}:*]})); then command+=" $words[3]"; fi
  if [[ $PREFIX != -* ]]; then
    local -a found=($(_muster_names $command \${words[\${(w)#command} + 2, CURRENT - 1]}))
    if (($#found)); then compadd -a found; return; fi
  fi
  case $command in
${options.join('\n')}
  esac
}
# zsh either loads this file as the body of the function, or reads it as a script.
if [[ $zsh_eval_context[-1] == loadautofunc ]]; then _muster "$@"; else compdef _muster muster; fi
`
}

function zshOption(option: Option): string {
  const value = option.argChoices ? `(${option.argChoices.join(' ')})` : '_files'
  const about = option.description.replace(/[[\]\\]/g, '\\$&')
  return shellWord(`*${option.long}[${about}]${takesValue(option) ? `:value:${value}` : ''}`)
}
